/// Checks on the JVM what the native executable must be told. If a test fails:
///
/// - [RocksMetadataTest]: add the classes that it names to `reachability-metadata.json`.
/// - [CommandReflectionTest]: make picocli's annotation processor run in `default-compile`.
/// - `JsonAnswersTest`: return the type from a resource, or give it `@RegisterForReflection`.
/// - [ByNameTest]: avoid access by name, or register the class and list the place with its reason.
/// - [AtBuildTimeTest]: compute the value when it is needed, not in a static field.
/// - [MessageTextTest]: print the fields that matter, not the protobuf message.
package io.trefoil.nativeimage;
