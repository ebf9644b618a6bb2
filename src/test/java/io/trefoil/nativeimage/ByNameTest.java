package io.trefoil.nativeimage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import io.trefoil.house.MainClasses;
import java.nio.charset.Charset;
import java.util.ServiceLoader;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Every place that reaches something by name or by reflection is known, and why it works in a
/// native executable. A new one belongs here only after what it reaches has been registered.
@Tag("slow")
class ByNameTest {

  private static final Set<String> KNOWN =
      Set.of(
          // In a static initializer, so the builder reads it.
          "runtime.settings.Setting.declaredIn -> Class.getMethods",
          "runtime.settings.Setting.declaredIn -> Method.getAnnotation",
          "runtime.settings.Setting.declaredIn -> Method.getName",
          "runtime.settings.Setting.declaredIn -> Method.getReturnType",
          // A view of an array, which names no member.
          "storage.rocks.RegisterKey.<clinit> -> MethodHandles.byteArrayViewVarHandle",
          "wire.codec.ProtoWriter.<clinit> -> MethodHandles.byteArrayViewVarHandle",
          // Registered in reachability-metadata.json.
          "cli.lock.CaughtSignals.install -> Class.forName",
          "cli.lock.CaughtSignals.install -> Class.getConstructor",
          "cli.lock.CaughtSignals.install -> Class.getMethod",
          "cli.lock.CaughtSignals.install -> Constructor.newInstance",
          "cli.lock.CaughtSignals.install -> Method.invoke",
          "cli.lock.CaughtSignals.install -> Proxy.newProxyInstance",
          "lua.Sandbox.callbacks -> MethodHandles.lookup",
          "lua.Sandbox.callbacks -> Lookup.findStatic",
          // Registered by LuaLibraryFeature.
          "lua.LuaLibrary.packaged -> Class.getResourceAsStream",
          // An application registers its own classes. The command line stores no objects.
          "client.Trefoil.hasVariable -> GenericArrayType.getGenericComponentType",
          "client.Trefoil.hasVariable -> ParameterizedType.getActualTypeArguments",
          "client.Trefoil.hasVariable -> WildcardType.getUpperBounds",
          "client.ValueCodec.read -> ObjectReader.readValue",
          "client.ValueCodec.trace -> ObjectMapper.writeValue",
          "client.ValueCodec.typeOf -> ParameterizedType.getActualTypeArguments",
          "client.ValueCodec.viewOf -> ObjectMapper.writeValueAsBytes",
          // Only for a message.
          "client.MalformedValueException.<init> -> Type.getTypeName",
          "client.Trefoil.typeOf -> Type.getTypeName",
          "client.ValueCodec.decode -> Type.getTypeName",
          "client.ValueCodec.encode -> ObjectMapper.writeValueAsBytes",
          // UTF-8 or UTF-16, which every native executable has.
          "files.TextFile.append -> Charset.forName",
          // No body.
          "api.HeadRequests.filter -> Response.ok",
          // A part of what a resource returns (JsonAnswersTest).
          "api.cluster.OperatorResource.member -> Response.accepted",
          // A map of a text and a number.
          "api.cluster.OperatorResource.member -> Response.ok",
          // Annotated (JsonAnswersTest).
          "api.cluster.ClusterResource.bodyOf -> ObjectMapper.writeValueAsBytes",
          // Bytes.
          "api.http.SharedBody.response -> Response.ok",
          "api.http.ProblemAnswers.of -> ResponseBuilder.entity",
          "api.snapshot.IngestResource.answer -> Response.ok",
          "api.snapshot.SnapshotResource.binary -> Response.ok",
          "api.snapshot.SnapshotResource.json -> Response.ok",
          "api.snapshot.SnapshotResource.taken -> Response.ok",
          // Maps and lists.
          "api.http.BoundedJson.parse -> ObjectMapper.readValue",
          // JsonNodes, which write themselves.
          "cli.access.KubernetesSecrets.send -> ObjectMapper.readValue",
          "cli.access.KubernetesSecrets.send -> ObjectMapper.writeValue",
          "cli.backup.file.Manifest.encode -> ObjectWriter.writeValueAsBytes",
          "cli.load.LoadState.save -> ObjectMapper.writeValueAsBytes",
          "client.http.Json.bytes -> ObjectMapper.writeValueAsBytes",
          "client.http.Json.lines -> ObjectWriter.writeValues",
          // Registered by Quarkus (PackagedIT) and in reachability-metadata.json (ConsoleIT).
          "api.http.PackagedFiles.read -> Class.getResourceAsStream",
          // Registered in reachability-metadata.json (InitIT).
          "cli.access.ClusterFolder.fill -> Class.getResourceAsStream",
          // The builder runs the feature, which registers the library (RocksMetadataTest).
          "storage.rocks.RocksLibraryFeature.beforeAnalysis -> ClassLoader.getResourceAsStream",
          "storage.rocks.RocksLibrary.packaged -> ClassLoader.getResource");

  private static final JavaClasses SINNER = new ClassFileImporter().importClasses(Sinner.class);

  @Test
  void everyPlaceIsKnown() {
    assertEquals(KNOWN, ByName.places(MainClasses.ALL));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Class.forName",
        "Class.getRecordComponents",
        "Class.getResource",
        "Constructor.newInstance",
        "Charset.forName",
        "String.getBytes",
        "ServiceLoader.load",
        "ObjectMapper.readValue",
        "ObjectMapper.valueToTree"
      })
  void aPlaceIsFound(String target) {
    Set<String> found = ByName.places(SINNER);
    assertTrue(found.stream().anyMatch(place -> place.endsWith("-> " + target)), found.toString());
  }

  @SuppressWarnings({"unused", "rawtypes"})
  private static final class Sinner {
    Object sin(String name) throws Exception {
      Class.forName(name).getDeclaredConstructor().newInstance();
      ServiceLoader.load(Runnable.class);
      ObjectMapper json = new ObjectMapper();
      json.valueToTree(json.readValue(name.getBytes(name), Sinner.class));
      return Charset.forName(name).name()
          + Sinner.class.getResource(name)
          + Sinner.class.getRecordComponents().length;
    }
  }
}
