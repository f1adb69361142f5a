package dev.quorate.deploy.wiring;

import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.pattern.CompositeConverter;
import dev.quorate.core.redaction.Redactor;
import org.slf4j.LoggerFactory;

/// Implements `%hidden(...)` in our log pattern, which redacts secrets in our messages, those of libraries and
/// exceptions. Hashes are kept, because a checkpoint in the log serves as a witness.
public final class LogRedactor extends CompositeConverter<ILoggingEvent> {
    private static final String CONTEXT_KEY = Redactor.class.getName();

    private final Redactor defaultRedactor = new Redactor();

    /// Makes the log of this process hide what this redaction hides, our own secrets included.
    public static void install(Redactor redaction) {
        if (LoggerFactory.getILoggerFactory() instanceof LoggerContext context) {
            context.putObject(CONTEXT_KEY, redaction);
        }
    }

    @Override
    protected String transform(ILoggingEvent event, String text) {
        var redaction = getContext().getObject(CONTEXT_KEY) instanceof Redactor known ? known : defaultRedactor;
        return redaction.mask(text);
    }
}
