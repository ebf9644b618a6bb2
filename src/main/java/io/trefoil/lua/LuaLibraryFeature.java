package io.trefoil.lua;

import java.lang.invoke.MethodHandle;
import java.util.List;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.Method;
import org.graalvm.nativeimage.hosted.RuntimeReflection;
import org.graalvm.nativeimage.hosted.Feature;
import org.graalvm.nativeimage.hosted.RuntimeForeignAccess;
import org.graalvm.nativeimage.hosted.RuntimeResourceAccess;

/// Puts Lua into the native executable: the library for its platform, and the sandbox's source.
/// `reachability-metadata.json` names the functions that Lua calls back.
public final class LuaLibraryFeature implements Feature {

  @Override
  public void beforeAnalysis(BeforeAnalysisAccess access) {
    for (String name : List.of(LuaLibrary.fileName(), LuaLibrary.SANDBOX)) {
      RuntimeResourceAccess.addResource(getClass().getModule(), name, LuaLibrary.packaged(name));
    }
  }
}
