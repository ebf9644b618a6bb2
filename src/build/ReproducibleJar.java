import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.MethodTransform;
import java.lang.classfile.Opcode;
import java.lang.classfile.constantpool.ConstantPoolBuilder;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

/// A step of the build: gives the jar of the classes that Quarkus generates the same bytes in every
/// build (decision 0038). In Quarkus 3.34, two things in them depend on chance:
/// - The steps of a start pass objects to each other under numbered keys. The numbers depend on the
///   order of the build's threads. They are given again, in the order of their first use.
/// - The classes of settings are loaded and registered in the order of a hash set. They are sorted.
final class ReproducibleJar {

  private static final String START_STEPS = "io/quarkus/runner/recorded/.*\\.class";
  private static final String KEY = "proxykey";
  private static final String LOADS_SETTINGS = "io/quarkus/runtime/generated/SharedConfig.class";
  private static final String USES_SETTINGS =
      "io/quarkus/runtime/generated/(SharedConfig|.*ConfigCustomizer)\\.class";
  private static final String SETTINGS_FIELD = "configClass$";

  /// With a new pool of constants, so that neither old keys nor the old order are left in it.
  private static final ClassFile CLASSES =
      ClassFile.of(ClassFile.ConstantPoolSharingOption.NEW_POOL);

  private final ConstantPoolBuilder constants = ConstantPoolBuilder.of();
  private final Map<String, byte[]> files = new TreeMap<>();

  /// The new keys and the new names of fields, by the old ones.
  private final Map<String, String> keys = new HashMap<>();

  private final Map<String, String> fields = new HashMap<>();

  /// @param arguments the path of the jar, which is replaced
  void main(String[] arguments) throws IOException {
    Path jar = Path.of(arguments[0]);
    Path next = Path.of(jar + ".new");
    try (var in = new ZipFile(jar.toFile());
        var out = new ZipOutputStream(Files.newOutputStream(next))) {
      List<? extends ZipEntry> entries = in.stream().toList();
      for (ZipEntry entry : entries) {
        files.put(entry.getName(), in.getInputStream(entry).readAllBytes());
      }
      rewriteAll();
      for (ZipEntry entry : entries) {
        var copy = new ZipEntry(entry.getName());
        copy.setTimeLocal(entry.getTimeLocal());
        out.putNextEntry(copy);
        out.write(files.get(entry.getName()));
      }
    }
    Files.move(next, jar, StandardCopyOption.ATOMIC_MOVE);
  }

  private void rewriteAll() {
    rewrite(START_STEPS, code -> code.replaceAll(this::withNewKey));
    rewrite(LOADS_SETTINGS, this::sortLoading);
    expect(!keys.isEmpty() && !fields.isEmpty());
    rewrite(USES_SETTINGS, code -> code.replaceAll(this::withNewField));
    rewrite(USES_SETTINGS, code -> sortRegistering(code, "withMapping"));
    rewrite(USES_SETTINGS, code -> sortRegistering(code, "withMappingInstance"));
  }

  private static void expect(boolean isAsKnown) {
    if (!isAsKnown) {
      throw new IllegalStateException(
          "This Quarkus generates other classes than 3.34. See decision 0038.");
    }
  }

  /// Changes the code of each method in the files whose names match a regular expression.
  private void rewrite(String names, Consumer<List<CodeElement>> change) {
    MethodTransform method =
        (builder, part) -> {
          if (part instanceof CodeModel old) {
            List<CodeElement> code = new ArrayList<>(old.elementList());
            change.accept(code);
            builder.withCode(code::forEach);
          } else {
            builder.with(part);
          }
        };
    ClassTransform all = ClassTransform.transformingMethods(method);
    files.replaceAll(
        (name, bytes) ->
            name.matches(names) ? CLASSES.transformClass(CLASSES.parse(bytes), all) : bytes);
  }

  private CodeElement withNewKey(CodeElement element) {
    if (!textOf(element).matches(KEY + "\\d+")) {
      return element;
    }
    String key = keys.computeIfAbsent(textOf(element), _ -> KEY + keys.size());
    return ConstantInstruction.ofLoad(Opcode.LDC, constants.stringEntry(key));
  }

  /// Each class of settings has one block: `field = configClass(name, prefix)` in four
  /// instructions, then `ensureLoaded(name)` in two, for itself and for each nested class.
  private void sortLoading(List<CodeElement> code) {
    Map<String, List<CodeElement>> blocks = new TreeMap<>();
    List<Integer> calls = callsOf(code, "configClass", 2);
    List<Integer> nested = callsOf(code, "ensureLoaded", 1);
    for (int call : calls) {
      int end = call + 2;
      while (nested.contains(end + 1)) {
        end += 2;
      }
      expect(call == calls.getLast() || calls.contains(end + 2));
      String name = textOf(code.get(call - 2)) + " " + textOf(code.get(call - 1));
      expect(blocks.put(name, List.copyOf(code.subList(call - 2, end))) == null);
    }
    int at = calls.isEmpty() ? 0 : calls.getFirst() - 2;
    for (List<CodeElement> block : blocks.values()) {
      fields.put(fieldOf(block.get(3)), SETTINGS_FIELD + fields.size());
      for (CodeElement element : block) {
        code.set(at++, element);
      }
    }
  }

  private CodeElement withNewField(CodeElement element) {
    if (element instanceof FieldInstruction use && fields.containsKey(fieldOf(use))) {
      var name = constants.utf8Entry(fields.get(fieldOf(use)));
      return FieldInstruction.of(use.opcode(), use.owner(), name, use.type());
    }
    return element;
  }

  /// Sorts the fields among all calls `method(builder, field)`. Each reads its field four
  /// instructions before the call.
  private static void sortRegistering(List<CodeElement> code, String method) {
    List<Integer> reads = callsOf(code, method, 2).stream().map(call -> call - 4).toList();
    var sorted =
        reads.stream().map(code::get).sorted(Comparator.comparing(ReproducibleJar::fieldOf));
    var next = sorted.toList().iterator();
    reads.forEach(read -> code.set(read, next.next()));
  }

  /// The places at which a method with this name and this number of parameters is called.
  private static List<Integer> callsOf(List<CodeElement> code, String method, int parameters) {
    return IntStream.range(0, code.size())
        .filter(
            at ->
                code.get(at) instanceof InvokeInstruction call
                    && call.name().equalsString(method)
                    && call.typeSymbol().parameterCount() == parameters)
        .boxed()
        .toList();
  }

  private static String fieldOf(CodeElement element) {
    return ((FieldInstruction) element).name().stringValue();
  }

  /// The text that an instruction loads; empty if it loads none.
  private static String textOf(CodeElement element) {
    return element instanceof ConstantInstruction load
            && load.constantValue() instanceof String text
        ? text
        : "";
  }
}
