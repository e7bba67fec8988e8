package io.ringkv.protocol.legacy;

import io.ringkv.protocol.Formats;
import io.ringkv.protocol.view.View;

/** What differs in the saved views and metadata logs of earlier releases. No server serves requests in these formats. */
public final class OldFormats {
    /** The format of data that names none. */
    public static final int FIRST = 1;

    private static final String PREVIOUS_RELEASE = "0.5.0";
    private static final int FIRST_WITH_USERS_FILE = 3;
    private static final int FIRST_WITH_GROUPS = 5;

    /** What an operator can do about a server or a cluster that is too old for a rolling upgrade. */
    public static final String ADVICE = "Either upgrade all servers to " + PREVIOUS_RELEASE
            + " first, or stop all servers and then start the new release on each";

    private OldFormats() {}

    /** Whether the view is of a cluster that must raise its format before it serves. */
    public static boolean isTooOld(View view) {
        return !view.isNone() && view.format() < Formats.PREVIOUS;
    }

    /** Whether a node with this saved view has no users file as long as its cluster has no users. */
    public static boolean mayLackCatalogFile(View saved) {
        return !saved.isNone() && saved.format() < FIRST_WITH_USERS_FILE;
    }

    /** Earlier formats replicated colocated slots one by one, so a replay of their log must not form a group. */
    public static boolean hasConsistencyGroups(View view) {
        return view.format() >= FIRST_WITH_GROUPS;
    }
}
