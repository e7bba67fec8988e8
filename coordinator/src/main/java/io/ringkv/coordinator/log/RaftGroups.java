package io.ringkv.coordinator.log;

import io.ringkv.coordinator.port.LogMember;
import io.ringkv.protocol.view.Address;
import io.ringkv.protocol.view.Coordinator;
import io.ringkv.runtime.process.Lookups;

import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Finds or creates the log of a directory. The id of a log is made from its first members and never changes. It keeps
 * the members of different logs apart.
 */
final class RaftGroups {
    /** This file belongs to Ratis. */
    private static final Path MEMBERS_FILE = Path.of("current", "raft-meta.conf");

    private RaftGroups() {}

    static RaftGroup of(RatisLogConfig config) throws IOException {
        UUID known = known(config.directory());
        RaftGroupId id = RaftGroupId.valueOf(known == null ? newGroupId(config) : known);
        return RaftGroup.valueOf(
                id, config.initialMembers().stream().map(RaftGroups::peer).toList());
    }

    /** Returns the id of the log in this directory; null if there is none. */
    static @Nullable UUID known(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            return null;
        }
        try (Stream<Path> entries = Files.list(directory)) {
            List<String> logs = entries.filter(Files::isDirectory)
                    .map(entry -> entry.getFileName().toString())
                    .filter(name -> name.matches("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}"))
                    .toList();
            if (logs.size() > 1) {
                throw new IOException("the directory " + directory + " holds " + logs.size()
                        + " logs, and only one can belong to this coordinator; move those away"
                        + " that are not its own");
            }
            return logs.isEmpty() ? null : UUID.fromString(logs.get(0));
        }
    }

    /**
     * Checks that this member is at the address in its log. The others look for it only there. A second process with a
     * copy of the directory would cast votes that the first one does not know of.
     *
     * @throws IOException if the address differs
     */
    static void requireSameAddress(RatisLogConfig config) throws IOException {
        List<RaftPeerProto> members = members(config.directory());
        for (RaftPeerProto member : members) {
            boolean isSelf = member.getId().toStringUtf8().equals(config.self().memberId());
            if (isSelf && members.size() > 1 && !isAt(config.self(), member)) {
                throw new IOException("the others know coordinator "
                        + config.self().id() + " at "
                        + member.getClientAddress() + ", its log at " + member.getAddress()
                        + ", but it is configured at "
                        + config.self().coordinator().address() + ", its log at "
                        + config.self().logAddress()
                        + ". Start it at its previous address. To move it, "
                        + Coordinator.RELOCATION_ADVICE);
            }
        }
    }

    private static boolean isAt(LogMember self, RaftPeerProto known) {
        return isSame(known.getAddress(), self.logAddress())
                && isSame(known.getClientAddress(), self.coordinator().address());
    }

    /** Whether two addresses are the same. Port 0 stands for a port chosen by the system, so it is compared as text. */
    private static boolean isSame(String known, String configured) {
        return known.equals(configured)
                || !known.endsWith(":0")
                        && Lookups.isSame(Address.parse(known), Address.parse(configured));
    }

    /** Returns the members in the log of this directory; none if there is no log or it has no members yet. */
    static List<RaftPeerProto> members(Path directory) throws IOException {
        UUID log = known(directory);
        Path file = directory.resolve(String.valueOf(log)).resolve(MEMBERS_FILE);
        if (log == null || !Files.exists(file)) {
            return List.of();
        }
        return LogEntryProto.parseFrom(Files.readAllBytes(file))
                .getConfigurationEntry()
                .getPeersList();
    }

    private static UUID newGroupId(RatisLogConfig config) {
        String given = config.groupId();
        return given != null
                ? UUID.fromString(given)
                : UUID.nameUUIDFromBytes(("ringkv metadata of " + config.initialMembers())
                        .getBytes(StandardCharsets.UTF_8));
    }

    static RaftPeer peer(LogMember member) {
        return RaftPeer.newBuilder()
                .setId(member.memberId())
                .setAddress(member.logAddress())
                .setClientAddress(member.coordinator().address())
                .build();
    }
}
