package io.trefoil.lua;

import java.util.List;
import org.graalvm.nativeimage.hosted.Feature;
import org.graalvm.nativeimage.hosted.RuntimeResourceAccess;

/// Puts Lua into the native executable: the library for its platform, and the sandbox's source.
/// `reachability-metadata.json` names the functions that Lua calls back.
public final class LuaLibraryFeature implements Feature {

  @Override
  public void duringSetup(DuringSetupAccess access) {
    CFunctions.isExecutable = true;
  }

  @Override
  public void beforeAnalysis(BeforeAnalysisAccess access) {
    for (String name : List.of(LuaLibrary.fileName(), LuaLibrary.SANDBOX)) {
      RuntimeResourceAccess.addResource(getClass().getModule(), name, LuaLibrary.packaged(name));
    }
  }
}
