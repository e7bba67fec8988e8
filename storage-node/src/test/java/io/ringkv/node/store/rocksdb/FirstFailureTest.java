package io.ringkv.node.store.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ringkv.node.port.StoreException;
import io.ringkv.node.port.StoreException.Kind;

import org.junit.jupiter.api.Test;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

class FirstFailureTest {
    private final FirstFailure failure = new FirstFailure();

    private static StoreException cause() {
        return new StoreException(Kind.IO, "cannot sync: Input/output error");
    }

    private static StoreException followUpError() {
        return new StoreException(Kind.IO, "cannot write: Writer has previous error.");
    }

    /** Uses a dedicated thread, because the common pool may have only one. */
    private CompletableFuture<StoreException> failWithFollowUpError() {
        return CompletableFuture.supplyAsync(
                () -> failure.of(followUpError()), task -> new Thread(task).start());
    }

    private static void assertWaits(CompletableFuture<StoreException> reported) {
        assertThatThrownBy(() -> reported.get(100, TimeUnit.MILLISECONDS))
                .isInstanceOf(TimeoutException.class);
    }

    @Test
    void a_follow_up_error_waits_for_the_root_cause_and_reports_it()
            throws InterruptedException, ExecutionException {
        failure.enter();
        failure.enter();
        CompletableFuture<StoreException> reported = failWithFollowUpError();
        assertWaits(reported);
        StoreException cause = cause();
        assertThat(failure.of(cause)).isSameAs(cause);
        assertThat(reported.get()).hasMessageContaining("Input/output error").hasCause(cause);
        assertThatThrownBy(failure::enter)
                .isInstanceOf(StoreException.class)
                .hasMessageContaining("Input/output error")
                .hasCause(cause);
    }

    @Test
    void a_call_that_succeeds_is_no_longer_waited_for()
            throws InterruptedException, ExecutionException {
        failure.enter();
        failure.enter();
        CompletableFuture<StoreException> reported = failWithFollowUpError();
        assertWaits(reported);
        failure.leave();
        assertThat(reported.get()).hasMessageContaining("previous error");
    }

    @Test
    void two_follow_up_errors_do_not_wait_for_each_other()
            throws InterruptedException, ExecutionException {
        failure.enter();
        failure.enter();
        CompletableFuture<StoreException> one = failWithFollowUpError();
        CompletableFuture<StoreException> other = failWithFollowUpError();
        assertThat(one.get()).hasMessageContaining("previous error");
        assertThat(other.get()).hasMessageContaining("previous error");
    }

    @Test
    void the_first_cause_is_kept() {
        failure.enter();
        failure.enter();
        StoreException cause = cause();
        failure.of(cause);
        assertThat(failure.of(new StoreException(Kind.FULL, "another"))).hasCause(cause);
    }
}
