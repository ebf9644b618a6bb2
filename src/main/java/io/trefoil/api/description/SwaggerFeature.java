package io.trefoil.api.description;

import io.trefoil.files.CompressionFeature;
import java.util.List;
import java.util.stream.Stream;

/// Puts the large files of the [SwaggerPage] into the native executable. native-image.properties
/// leaves out their uncompressed form.
public final class SwaggerFeature extends CompressionFeature {

  @Override
  protected List<String> files() {
    return Stream.of("swagger-ui-bundle.js", "swagger-ui-standalone-preset.js", "swagger-ui.css")
        .map(name -> SwaggerPage.FOLDER + name)
        .toList();
  }
}
