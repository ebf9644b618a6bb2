package io.trefoil.runtime.observe;

/// The audit log, which records every admin command and its outcome. `application.properties` gives
/// it a console handler of its own, so the levels of the ordinary log do not apply to it.
public final class AuditLog {

  /// The log category. It has its own [LogQueue], so a flood of other lines cannot crowd it out.
  public static final String CATEGORY = "io.trefoil.audit";

  private AuditLog() {}
}
