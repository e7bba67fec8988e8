package io.ringkv.model.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.ringkv.model.access.Catalog;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;

import org.junit.jupiter.api.Test;

import java.util.List;

class BackupScheduleTest {
    private static final long HOUR_MS = 3_600_000;

    private Settings settings = Settings.NONE
            .with(Setting.BACKUP_DESTINATION, "s3://bucket/shop/")
            .with(Setting.BACKUP_INTERVAL, "3600");

    private BackupSchedule after(Request change) {
        settings = Catalog.decode(Catalog.NONE.with(settings.with(change)).encode())
                .settings();
        return settings.backups();
    }

    @Test
    void a_backup_is_due_once_in_each_interval_until_it_has_succeeded() {
        assertThat(after(settings.backups().outcome(0, HOUR_MS, 0, "no space\nleft"))
                        .isDue(HOUR_MS + 1))
                .isTrue();
        assertThat(settings.backups().error()).isEqualTo("no space\nleft");
        BackupSchedule saved = after(settings.backups().outcome(0, HOUR_MS + 5, HOUR_MS + 9, ""));
        assertThat(saved.isDue(2 * HOUR_MS - 1)).isFalse();
        assertThat(saved.isDue(2 * HOUR_MS)).isTrue();
        assertThat(saved.addedTo(Reply.ok(), HOUR_MS + 600_009).toString())
                .contains("backup-age-s=600", "10 min old");
    }

    @Test
    void a_late_report_neither_ages_the_last_backup_nor_answers_a_newer_request() {
        Request late = settings.backups().outcome(0, 1, 1, "");
        assertThat(after(settings.backups().request().build()).isPending(1)).isTrue();
        assertThat(after(settings.backups().outcome(1, 9, 9, "")).isPending(1)).isFalse();
        assertThat(after(settings.backups().request().build()).requested()).isEqualTo(2);
        assertThat(after(late).savedAtMs()).isEqualTo(9);
        assertThat(settings.backups().isPending(1)).isFalse();
        assertThat(settings.backups().isPending(2)).isTrue();
    }

    @Test
    void a_request_is_pending_also_after_its_counter_was_reset() {
        settings = settings.with(Setting.BACKUP_ANSWERED, "7");
        BackupSchedule schedule = after(settings.backups().request().build());
        assertThat(schedule.hasPendingRequest()).isTrue();
    }

    @Test
    void only_an_allowed_destination_and_those_below_it_are_accepted() {
        List<BackupDestination> allowed =
                List.of(new BackupDestination("/backups/"), new BackupDestination("s3://bucket"));
        assertThat(List.of("/backups", "/backups/shop", "s3://bucket/a/b"))
                .allMatch(text -> new BackupDestination(text).refusal(allowed) == null);
        assertThat(List.of("/backups2", "/etc", "s3://bucket2"))
                .allMatch(text -> new BackupDestination(text).refusal(allowed) != null);
        for (String text : List.of(
                "",
                "/",
                "backups",
                "/backups/../etc",
                "/backups/..",
                "/backups//a",
                "/backups/..\\a",
                "/a b",
                "s3://id:secret@bucket")) {
            assertThatIllegalArgumentException()
                    .as(text)
                    .isThrownBy(() -> new BackupDestination(text));
        }
    }
}
