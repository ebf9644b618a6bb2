package io.trefoil;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Parts of files that are made from the code. `-Dtrefoil.settings=rewrite` writes them again.
public final class DerivedText {

  private DerivedText() {}

  /// The first group of the pattern is the part of the file that is derived.
  public static void assertPart(String file, String pattern, String derived) throws IOException {
    String text = Files.readString(Path.of(file));
    Matcher part = Pattern.compile(pattern).matcher(text);
    assertTrue(part.find(), file + " lacks the derived part");
    if ("rewrite".equals(System.getProperty("trefoil.settings"))) {
      Files.writeString(
          Path.of(file), text.substring(0, part.start(1)) + derived + text.substring(part.end(1)));
    } else {
      assertEquals(derived, part.group(1), file + "; -Dtrefoil.settings=rewrite rewrites it");
    }
  }
}
