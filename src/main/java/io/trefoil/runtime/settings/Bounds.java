package io.trefoil.runtime.settings;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/// The values that a number or a duration in [TrefoilSettings] may have. A bound is written like a
/// value of the setting.
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface Bounds {

  /// The lowest value that is allowed.
  String min();

  /// The highest value that is allowed; empty if there is none.
  String max() default "";
}
