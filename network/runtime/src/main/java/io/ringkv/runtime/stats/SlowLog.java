package io.ringkv.runtime.stats;

import io.ringkv.model.settings.Setting;
import io.ringkv.model.settings.Settings;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;

/**
 * The most recent requests of one process that took longer than a threshold. The log is bounded and in memory only, so
 * it can always be on. For the event loop thread only.
 */
public final class SlowLog {
    public static final Duration SLOW_AFTER = Duration.ofMillis(100);

    /** The reply field with {@code slowlog-max-len}. */
    public static final String LENGTH_MAX_FIELD = "length-max";

    private static final int COMMAND_BYTES_MAX = 4 << 20;

    /** The newest is first. */
    private final Deque<SlowRequest> requests = new ArrayDeque<>();

    private final long defaultNanos;
    private long slowAfterNanos;
    private long lengthMax;
    private long commandBytes;

    /** @param slowAfter applies unless the cluster has a setting; zero keeps every request */
    public SlowLog(Duration slowAfter) {
        defaultNanos = slowAfter.toNanos();
        use(Settings.NONE);
    }

    /** Returns the settings with this log's default. */
    public Settings withDefaults(Settings settings) {
        return settings.orElse(Setting.SLOWLOG_LOG_SLOWER_THAN, defaultNanos / 1_000);
    }

    public void use(Settings settings) {
        long micros = withDefaults(settings).number(Setting.SLOWLOG_LOG_SLOWER_THAN);
        slowAfterNanos = micros < 0 ? -1 : TimeUnit.MICROSECONDS.toNanos(micros);
        lengthMax = settings.number(Setting.SLOWLOG_MAX_LEN);
        trim();
    }

    boolean isSlow(long tookNanos) {
        return tookNanos >= slowAfterNanos && slowAfterNanos >= 0;
    }

    void add(SlowRequest request) {
        requests.addFirst(request);
        commandBytes += request.commandBytes();
        trim();
    }

    private void trim() {
        while (requests.size() > lengthMax || commandBytes > COMMAND_BYTES_MAX) {
            commandBytes -= requests.removeLast().commandBytes();
        }
    }

    public static boolean isReset(Request request) {
        return request.argumentCount() == 1 && request.argument(0).equalsIgnoreCase("RESET");
    }

    /** Serves {@code SLOWLOG}. */
    public Reply reply(Request request) {
        if (isReset(request)) {
            requests.clear();
            commandBytes = 0;
            return Reply.ok();
        }
        String count =
                request.argumentCount() == 0 ? Long.toString(lengthMax) : request.argument(0);
        if (!count.matches("[0-9]{1,9}")) {
            return Reply.error(
                    ErrorCode.BAD_ARGUMENT,
                    "SLOWLOG needs a whole number: how many requests to list");
        }
        boolean packed = request.has(Option.PACKED);
        return Reply.ok()
                .withItems(requests.stream()
                        .filter(each -> !packed || !each.forwarded())
                        .limit(Long.parseLong(count))
                        .map(each -> packed ? each.packedItem() : each.item())
                        .toList())
                .with("slow-after-ms", Math.floorDiv(slowAfterNanos, 1_000_000))
                .with(LENGTH_MAX_FIELD, lengthMax);
    }
}
