package io.trefoil.runtime.settings;

import io.smallrye.config.AbstractLocationConfigSourceLoader;
import io.smallrye.config.PropertiesConfigSource;
import io.smallrye.config.PropertiesConfigSourceLoader;
import io.smallrye.config.SmallRyeConfigBuilder;
import io.smallrye.config.SmallRyeConfigBuilderCustomizer;
import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import org.eclipse.microprofile.config.spi.ConfigSource;

/// Makes Quarkus read `config/application.properties` as a [SettingsFile]. It also makes Quarkus
/// refuse a switch that is neither true nor false, wherever it is set: by default, `ture` is false.
public final class SettingsSource extends AbstractLocationConfigSourceLoader
    implements SmallRyeConfigBuilderCustomizer {

  private static final int ABOVE_OTHER_CONVERTERS = 300;

  /// The sources of files keep the ordinals that SmallRye Config gives them.
  @Override
  public void configBuilder(SmallRyeConfigBuilder builder) {
    builder.withConverter(Boolean.class, ABOVE_OTHER_CONVERTERS, SettingsSource::toBoolean);
    if (Files.isRegularFile(file())) {
      ClassLoader loader = builder.getClassLoader();
      builder
          .setAddDefaultSources(false)
          .setAddPropertiesSources(false)
          .addSystemSources()
          .withSources(loadConfigSources(file().toUri().toString(), 260, loader))
          .withSources(
              PropertiesConfigSourceLoader.inClassPath("application.properties", 250, loader))
          .withSources(
              PropertiesConfigSourceLoader.inClassPath(
                  "META-INF/microprofile-config.properties", 100, loader));
    }
  }

  /// Checks the file, if there is one.
  ///
  /// @throws InvalidSettingException if it is wrong
  public static void check() {
    if (Files.exists(file())) {
      var _ = new SettingsFile(file());
    }
  }

  /// Adds the line to a message that begins with the name of a setting, if the setting's value
  /// comes from the file. The file must have passed the [#check].
  public static String withLine(String message) {
    String name = message.split("[ :]", 2)[0];
    boolean isOverridden =
        name.isEmpty()
            || System.getProperty(name) != null
            || System.getenv(Setting.variableOf(name)) != null;
    return isOverridden || !Files.isRegularFile(file())
        ? message
        : new SettingsFile(file()).withLine(name, message);
  }

  private static Path file() {
    return Path.of(System.getProperty("user.dir"), "config", "application.properties");
  }

  /// Null stands for no value.
  static Boolean toBoolean(String text) {
    return switch (text.strip().toLowerCase(Locale.ROOT)) {
      case "" -> null;
      case "true", "yes", "on", "1" -> true;
      case "false", "no", "off", "0" -> false;
      default -> throw new IllegalArgumentException("it must be true or false");
    };
  }

  @Override
  protected String[] getFileExtensions() {
    return new String[] {"properties"};
  }

  /// This is also asked for the files of profiles, which need not exist.
  @Override
  protected ConfigSource loadConfigSource(URL url, int ordinal) throws IOException {
    Path path = Path.of(URI.create(url.toString())).toRealPath();
    return new PropertiesConfigSource(new SettingsFile(path).values(), url.toString(), ordinal);
  }
}
