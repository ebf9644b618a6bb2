package io.trefoil.runtime.settings;

import io.smallrye.config.WithParentName;
import io.smallrye.config.common.utils.StringUtil;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import org.eclipse.microprofile.config.Config;

/// One setting, as [TrefoilSettings] declares it.
///
/// @param key its full name, such as `trefoil.peer.port`
/// @param isDuration whether its value is a duration
/// @param min as in [Bounds]; empty if it has no bounds
/// @param max as in [Bounds]
public record Setting(String key, boolean isDuration, String min, String max) {

  /// All settings, in order of key. The builder of a native executable makes this list, so the
  /// native executable needs no reflection.
  static final List<Setting> ALL = declaredIn(TrefoilSettings.class, "trefoil");

  /// Whether there is a setting with this full name.
  public static boolean exists(String key) {
    return ALL.stream().map(Setting::key).anyMatch(key::equals);
  }

  /// Its name as an environment variable.
  String variable() {
    return variableOf(key);
  }

  /// The environment variable for any name.
  static String variableOf(String key) {
    return StringUtil.replaceNonAlphanumericByUnderscores(key).toUpperCase(Locale.ROOT);
  }

  /// Checks the value that it has in a configuration.
  ///
  /// @throws InvalidSettingException if the value is out of bounds
  void check(Config config) {
    String value = min.isEmpty() ? "" : config.getOptionalValue(key, String.class).orElse("");
    if (value.isBlank()) {
      return;
    }
    if (!(isDuration
        ? allows(value, config, Duration.class)
        : allows(value, config, Double.class))) {
      String allowed = max.isEmpty() ? min + " or more" : "between " + min + " and " + max;
      throw new InvalidSettingException(key, "is " + value + "; it must be " + allowed);
    }
  }

  private <T extends Comparable<T>> boolean allows(String text, Config config, Class<T> type) {
    var converter = config.getConverter(type).orElseThrow();
    T value = converter.convert(text);
    return value.compareTo(converter.convert(min)) >= 0
        && (max.isEmpty() || value.compareTo(converter.convert(max)) <= 0);
  }

  private static List<Setting> declaredIn(Class<?> group, String prefix) {
    List<Setting> all = new ArrayList<>();
    for (Method method : group.getMethods()) {
      boolean hasName = method.getAnnotation(WithParentName.class) == null;
      String key = hasName ? prefix + "." + StringUtil.skewer(method.getName()) : prefix;
      Class<?> type = method.getReturnType();
      Bounds bounds = method.getAnnotation(Bounds.class);
      if (type.isInterface() && type.getPackageName().equals(group.getPackageName())) {
        all.addAll(declaredIn(type, key));
      } else if (bounds == null) {
        all.add(new Setting(key, type == Duration.class, "", ""));
      } else {
        all.add(new Setting(key, type == Duration.class, bounds.min(), bounds.max()));
      }
    }
    return all.stream().sorted(Comparator.comparing(Setting::key)).toList();
  }
}
