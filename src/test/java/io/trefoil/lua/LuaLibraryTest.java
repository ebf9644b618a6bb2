package io.trefoil.lua;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LuaLibraryTest {

  @TempDir Path folder;

  @Test
  void theNextFolderIsTriedAndNoCopyStays() {
    assertTrue(
        LuaLibrary.loadFrom(List.of(folder.resolve("missing"), folder))
            .find("lua_pcall")
            .isPresent());
    assertEquals(0, folder.toFile().list().length);
  }

  @Test
  void withoutAFolderTheErrorSaysWhatIsNeeded() {
    List<Path> missing = List.of(folder.resolve("missing"));
    String error =
        assertThrows(ScriptStopped.class, () -> LuaLibrary.loadFrom(missing)).getMessage();
    assertTrue(error.contains("write and execute") && error.contains("missing"), error);
  }
}
