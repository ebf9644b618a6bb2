package io.trefoil.runtime.settings;

import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Optional;

/// The machine that the node runs on: its name and addresses, for settings without a value.
public class LocalHost {

  private static final Path KERNELS_NAME = Path.of("/proc/sys/kernel/hostname");

  /// The machine's name.
  String name() {
    String variable = System.getenv("HOSTNAME");
    if (variable != null && !variable.isBlank()) {
      return variable;
    }
    try {
      // Java tells the name only if it can be resolved.
      return Files.exists(KERNELS_NAME)
          ? Files.readString(KERNELS_NAME).strip()
          : InetAddress.getLocalHost().getHostName();
    } catch (IOException _) {
      return "localhost";
    }
  }

  /// The literal address under which other machines reach this one: the first that is not loopback,
  /// IPv4 before IPv6. Loopback if there is no other.
  String address() {
    return firstAddress().orElse("127.0.0.1");
  }

  /// The literal address of a host; empty if its name cannot be resolved.
  Optional<String> resolve(String host) {
    try {
      return Optional.of(InetAddress.getByName(host).getHostAddress());
    } catch (UnknownHostException _) {
      return Optional.empty();
    }
  }

  /// Whether only this machine reaches a host. An unknown name counts as another machine.
  boolean isLoopback(String host) {
    return resolve(host)
        .filter(literal -> InetAddress.ofLiteral(literal).isLoopbackAddress())
        .isPresent();
  }

  /// Whether a literal address is one of the machine's own, loopback included.
  boolean isOwn(String literal) {
    try {
      InetAddress address = InetAddress.getByName(literal);
      return address.isLoopbackAddress() || NetworkInterface.getByInetAddress(address) != null;
    } catch (UnknownHostException | SocketException _) {
      return false;
    }
  }

  private static Optional<String> firstAddress() {
    try {
      return Collections.list(NetworkInterface.getNetworkInterfaces()).stream()
          .filter(LocalHost::isUp)
          .flatMap(NetworkInterface::inetAddresses)
          .filter(a -> !a.isLoopbackAddress() && !a.isLinkLocalAddress())
          .min((a, b) -> Integer.compare(a.getAddress().length, b.getAddress().length))
          .map(InetAddress::getHostAddress);
    } catch (SocketException _) {
      return Optional.empty();
    }
  }

  private static boolean isUp(NetworkInterface device) {
    try {
      return device.isUp();
    } catch (SocketException _) {
      return false;
    }
  }
}
