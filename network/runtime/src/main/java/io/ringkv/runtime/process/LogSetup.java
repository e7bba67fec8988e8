package io.ringkv.runtime.process;

import ch.qos.logback.classic.AsyncAppender;
import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.encoder.JsonEncoder;
import ch.qos.logback.classic.encoder.PatternLayoutEncoder;
import ch.qos.logback.classic.spi.Configurator;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.Appender;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.encoder.Encoder;
import ch.qos.logback.core.spi.ContextAwareBase;

import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Logs one line per event on standard error; libraries log only problems. Configured in code, because parsing a
 * configuration file would dominate the startup time. {@code -Dlogback.configurationFile} replaces this setup.
 */
public final class LogSetup extends ContextAwareBase implements Configurator {
    private static final String FILE = "logback.configurationFile";
    private static final String ROOT = "ROOT";
    private static final String APPENDER = "stderr";
    private static final int EVENTS_MAX = 4_096;
    private static final int FLUSH_MILLIS_MAX = 500;
    private static final String PATTERN =
            "%d{yyyy-MM-dd'T'HH:mm:ss.SSSZZZZZ} %-5level %logger{0} %msg%replace( %ex){'\\R\\s*', ' | '}%nopex%n";

    @Override
    public ExecutionStatus configure(LoggerContext context) {
        if (System.getProperty(FILE) != null) {
            return ExecutionStatus.INVOKE_NEXT_IF_ANY;
        }
        context.getLogger(ROOT).addAppender(stderr(context, LogFormat.TEXT));
        context.getLogger(ROOT).setLevel(Level.WARN);
        context.getLogger("io.ringkv").setLevel(Level.INFO);
        context.getLogger("org.apache.ratis").setLevel(Level.ERROR);
        context.getLogger("org.apache.ratis.util.JmxRegister").setLevel(Level.OFF);
        return ExecutionStatus.DO_NOT_INVOKE_NEXT_IF_ANY;
    }

    /**
     * Switches a server to asynchronous logging in this format. Otherwise a busy disk or a paused terminal would block
     * each thread that logs. If the queue is full, events are dropped. A Logback configuration file takes precedence.
     */
    public static void startAsync(LogFormat format) {
        // A coordinator and its node may run in one process, and both call this.
        flush();
        LoggerContext context = context();
        if (context != null) {
            AsyncAppender async = new AsyncAppender();
            async.setContext(context);
            async.setName(APPENDER);
            async.setQueueSize(EVENTS_MAX);
            async.setDiscardingThreshold(0);
            async.setNeverBlock(true);
            async.setMaxFlushTime(FLUSH_MILLIS_MAX);
            async.addAppender(stderr(context, format));
            async.start();
            replace(context, async);
        }
    }

    /** Before a server exits: writes the queued events, with a timeout, and switches back to synchronous logging. */
    public static void flush() {
        LoggerContext context = context();
        if (context != null
                && context.getLogger(ROOT).getAppender(APPENDER) instanceof AsyncAppender async) {
            Appender<ILoggingEvent> written = async.getAppender(APPENDER);
            async.stop();
            if (written instanceof ConsoleAppender<ILoggingEvent> before) {
                replace(context, stderr(context, before.getEncoder()));
            }
        }
    }

    /** Returns null if a file configures the logging. */
    private static @Nullable LoggerContext context() {
        return System.getProperty(FILE) == null
                        && LoggerFactory.getILoggerFactory() instanceof LoggerContext context
                ? context
                : null;
    }

    private static void replace(LoggerContext context, Appender<ILoggingEvent> appender) {
        context.getLogger(ROOT).detachAppender(APPENDER);
        context.getLogger(ROOT).addAppender(appender);
    }

    private static ConsoleAppender<ILoggingEvent> stderr(LoggerContext context, LogFormat format) {
        Encoder<ILoggingEvent> encoder = format == LogFormat.JSON ? json() : text();
        encoder.setContext(context);
        encoder.start();
        return stderr(context, encoder);
    }

    private static ConsoleAppender<ILoggingEvent> stderr(
            LoggerContext context, Encoder<ILoggingEvent> encoder) {
        ConsoleAppender<ILoggingEvent> stderr = new ConsoleAppender<>();
        stderr.setContext(context);
        stderr.setName(APPENDER);
        stderr.setTarget("System.err");
        stderr.setEncoder(encoder);
        stderr.start();
        return stderr;
    }

    private static Encoder<ILoggingEvent> text() {
        PatternLayoutEncoder encoder = new PatternLayoutEncoder();
        encoder.setPattern(PATTERN);
        return encoder;
    }

    /**
     * Writes the time in milliseconds since 1970, level, thread, logger, the formatted message, and any exception as
     * structured fields.
     */
    private static Encoder<ILoggingEvent> json() {
        JsonEncoder encoder = new JsonEncoder();
        encoder.setWithSequenceNumber(false);
        encoder.setWithNanoseconds(false);
        encoder.setWithContext(false);
        encoder.setWithMDC(false);
        encoder.setWithKVPList(false);
        encoder.setWithMarkers(false);
        encoder.setWithMessage(false);
        encoder.setWithArguments(false);
        encoder.setWithFormattedMessage(true);
        return encoder;
    }
}
