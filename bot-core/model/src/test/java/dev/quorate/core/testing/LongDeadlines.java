package dev.quorate.core.testing;

import dev.quorate.core.port.NetworkDeadline;
import java.util.Collections;
import java.util.Set;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestInstanceFactoryContext;
import org.junit.jupiter.api.extension.TestInstancePreConstructCallback;
import org.junit.platform.commons.support.AnnotationSupport;

/// Makes each [NetworkDeadline] as long as [Await#DEADLINE]. JUnit applies it to the tests of every module.
public final class LongDeadlines
        implements BeforeAllCallback, TestInstancePreConstructCallback, BeforeEachCallback, AfterEachCallback {

    /// The long tests of these suites cut connections, freeze processes or measure. Like all tests on real hosts, they
    /// need the deadlines that users have.
    private static final Set<String> FAULT_SUITES = Set.of("adapters", "chats", "crashes", "store", "benchmarks");

    public interface Call<T, E extends Exception> {
        T run() throws E;
    }

    /// Makes one call with the real deadlines. They hold for all threads until it returns.
    public static <T, E extends Exception> T except(Call<T, E> call) throws E {
        var before = minimumSeconds();
        setMinimumSeconds(0);
        try {
            return call.run();
        } finally {
            setMinimumSeconds(before);
        }
    }

    /// Hands this test's deadlines to a JVM that it starts.
    public static String jvmOption() {
        return "-D" + NetworkDeadline.MINIMUM_PROPERTY + "=" + minimumSeconds();
    }

    @Override
    public void beforeAll(ExtensionContext context) {
        applyTo(context);
    }

    /// A field of the test may build a client, which keeps its deadlines.
    @Override
    public ExtensionContextScope getTestInstantiationExtensionContextScope(ExtensionContext root) {
        return ExtensionContextScope.TEST_METHOD;
    }

    @Override
    public void preConstructTestInstance(TestInstanceFactoryContext factory, ExtensionContext context) {
        applyTo(context);
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        applyTo(context);
    }

    @Override
    public void afterEach(ExtensionContext context) {
        context.getParent().ifPresent(LongDeadlines::applyTo);
    }

    private static void applyTo(ExtensionContext context) {
        setMinimumSeconds(keepsRealDeadlines(context) ? 0 : Await.DEADLINE.toSeconds());
    }

    private static boolean keepsRealDeadlines(ExtensionContext context) {
        var tags = context.getTags();
        return tags.contains("lab")
                || (tags.contains("long") && !Collections.disjoint(tags, FAULT_SUITES))
                || AnnotationSupport.isAnnotated(context.getElement(), RealDeadlines.class)
                || context.getParent().filter(LongDeadlines::keepsRealDeadlines).isPresent();
    }

    private static long minimumSeconds() {
        return Long.getLong(NetworkDeadline.MINIMUM_PROPERTY, 0);
    }

    private static void setMinimumSeconds(long seconds) {
        System.setProperty(NetworkDeadline.MINIMUM_PROPERTY, Long.toString(seconds));
    }
}
