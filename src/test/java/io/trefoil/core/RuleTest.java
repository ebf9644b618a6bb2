package io.trefoil.core;

import static org.junit.jupiter.api.Assertions.assertThrows;

import io.trefoil.core.machine.Rule;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.TestTemplate;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContextProvider;
import org.opentest4j.AssertionFailedError;

/// A scripted case that shows what a rule is needed for. It must pass with all rules. Then it runs
/// again without the rule, and one of its assertions must fail.
///
/// The test, or a method that runs before it, takes the rules in force as a `Set<Rule>`.
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@TestTemplate
@ExtendWith(RuleTest.Runs.class)
public @interface RuleTest {

  /// The rules that the case needs. They are switched off one at a time.
  Rule[] value();

  /// One run with all rules, and one without each rule of the case.
  final class Runs implements TestTemplateInvocationContextProvider {

    @Override
    public boolean supportsTestTemplate(ExtensionContext context) {
      return true;
    }

    @Override
    public Stream<TestTemplateInvocationContext> provideTestTemplateInvocationContexts(
        ExtensionContext context) {
      Rule[] needed = context.getRequiredTestMethod().getAnnotation(RuleTest.class).value();
      return Stream.concat(
          Stream.of(new Run("passes with all rules", Rule.ALL)),
          Arrays.stream(needed).map(Run::without));
    }
  }

  /// One run of a case.
  record Run(String claim, Set<Rule> rules)
      implements TestTemplateInvocationContext, ParameterResolver, InvocationInterceptor {

    static Run without(Rule rule) {
      return new Run("fails without " + rule, EnumSet.complementOf(EnumSet.of(rule)));
    }

    @Override
    public String getDisplayName(int index) {
      return claim;
    }

    @Override
    public List<Extension> getAdditionalExtensions() {
      return List.of(this);
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
      return parameter.getParameter().getType() == Set.class;
    }

    @Override
    public Set<Rule> resolveParameter(ParameterContext parameter, ExtensionContext context) {
      return rules;
    }

    @Override
    public void interceptTestTemplateMethod(
        Invocation<Void> test, ReflectiveInvocationContext<Method> method, ExtensionContext context)
        throws Throwable {
      if (rules.equals(Rule.ALL)) {
        test.proceed();
      } else {
        var harm = assertThrows(AssertionFailedError.class, test::proceed, "the case " + claim);
        System.out.printf("The case %s, as it must: %.200s%n", claim, harm.getMessage());
      }
    }
  }
}
