package io.trefoil.cli.lock;

/// An outcome of `trefoil lock` itself. Its exit codes are those of `sysexits.h` and of shells,
/// because commands use the low ones.
final class LockFailure extends Exception {

  static final int UNAVAILABLE = 69;
  static final int TAKEN = 75;
  static final int LOST = 76;
  static final int DENIED = 77;
  static final int CANNOT_RUN = 126;
  static final int NOT_FOUND = 127;

  private static final long serialVersionUID = 1;

  private final int exitCode;

  LockFailure(int exitCode, String message) {
    super(message, null, false, false);
    this.exitCode = exitCode;
  }

  int exitCode() {
    return exitCode;
  }
}
