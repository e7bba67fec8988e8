package io.ringkv.http;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.core.JsonGenerator;

import io.ringkv.protocol.Item;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.view.MemberState;
import io.ringkv.protocol.view.View;
import io.ringkv.protocol.view.ViewCodec;
import io.ringkv.runtime.MemberClient;
import io.ringkv.runtime.ServerLoop;
import io.ringkv.runtime.stats.ProcessInfo;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/**
 * {@code /v1/members}: what every node and coordinator reports about itself. This process asks them as a server, so it
 * checks the user's permissions itself.
 */
public final class MembersEndpoint implements Endpoint {
    private static final Duration MEMBER_TIMEOUT = Duration.ofSeconds(3);
    private static final String SECONDS = "seconds";
    private static final String PROCESS = "process";
    private static final String MOVES = "moves";
    private static final int SLOW_REQUESTS = 10;

    /** @param showsKeys whether the user may see the lists that can contain keys */
    private record Access(boolean showsInfo, boolean showsKeys) {}

    private record Member(
            String id,
            String role,
            String address,
            Map<String, CompletableFuture<Reply>> replies) {}

    private final ServerLoop own;
    private final MemberClient client;

    /** @param client is closed with this endpoint */
    public MembersEndpoint(ServerLoop own, MemberClient client) {
        this.own = own;
        this.client = client;
    }

    @Override
    public boolean serves(String path) {
        return path.equals("/v1/members");
    }

    @Override
    public CompletionStage<HttpReply> handle(HttpCall httpRequest) {
        if (!httpRequest.method().equals("GET")) {
            return CompletableFuture.completedStage(HttpReply.methodNotAllowed());
        }
        String given = httpRequest.parameter(SECONDS);
        String seconds = given == null ? "86400" : given;
        Parameters.check(httpRequest, SECONDS);
        if (!seconds.matches("[0-9]{1,9}")) {
            throw new IllegalArgumentException(
                    SECONDS + " is not a whole number: '" + seconds + "'");
        }
        return ask(Request.of(Verb.GET_VIEW), httpRequest)
                .thenCompose(view -> view.isError()
                        ? CompletableFuture.completedFuture(Problem.of(view))
                        : access(httpRequest)
                                .thenComposeAsync(access -> report(
                                        ViewCodec.decode(requireNonNull(view.block())),
                                        seconds,
                                        access)));
    }

    private CompletableFuture<Access> access(HttpCall httpRequest) {
        return ask(request(Verb.INFO, ProcessInfo.SECTION), httpRequest)
                .thenCombine(
                        ask(request(Verb.SLOWLOG, "0"), httpRequest),
                        (info, slowLog) -> new Access(!info.isError(), !slowLog.isError()));
    }

    private CompletableFuture<Reply> ask(Request request, HttpCall httpRequest) {
        return BasicLogin.executeAsUser(own, request, httpRequest)
                .completeOnTimeout(
                        ClusterEndpoint.timeoutReply(),
                        ClusterEndpoint.TIMEOUT_SECONDS,
                        TimeUnit.SECONDS);
    }

    private static Request request(Verb verb, String argument) {
        return Request.builder(verb).argument(argument).build();
    }

    private CompletableFuture<HttpReply> report(View view, String seconds, Access access) {
        boolean showsKeys = access.showsKeys;
        Map<String, Request> ofNodes = new LinkedHashMap<>();
        if (access.showsInfo) {
            ofNodes.put(PROCESS, request(Verb.INFO, ProcessInfo.SECTION));
        }
        if (showsKeys) {
            ofNodes.put("events", request(Verb.EVENTS, seconds));
        }
        Map<String, Request> ofCoordinators = new LinkedHashMap<>(ofNodes);
        ofCoordinators.put(MOVES, request(Verb.REBALANCE, "STATUS"));
        if (access.showsInfo) {
            ofNodes.put("history", request(Verb.HISTORY, seconds));
        }
        if (showsKeys) {
            ofNodes.put("hot-keys", Request.of(Verb.HOT_KEYS));
            ofNodes.put("slow", request(Verb.SLOWLOG, Integer.toString(SLOW_REQUESTS)));
        }
        List<Member> members = new ArrayList<>();
        view.byNode().members().stream()
                .filter(node -> node.state() != MemberState.REMOVED)
                .forEach(node -> members.add(
                        ask(node.id(), "node", target(view, node.host(), node.port()), ofNodes)));
        view.coordinators()
                .forEach(each -> members.add(ask(
                        each.id(),
                        "coordinator",
                        target(view, each.host(), each.port()),
                        ofCoordinators)));
        return CompletableFuture.allOf(members.stream()
                        .flatMap(member -> member.replies.values().stream())
                        .toArray(CompletableFuture<?>[]::new))
                .orTimeout(ClusterEndpoint.TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .thenApplyAsync(done -> JsonText.response(json -> {
                    json.writeBooleanField("shows-keys", showsKeys);
                    json.writeArrayFieldStart("members");
                    for (Member member : members) {
                        write(json, member);
                    }
                    json.writeEndArray();
                }));
    }

    private static MemberClient.Target target(View view, String host, int port) {
        return new MemberClient.Target(view.clusterId(), host, port, MEMBER_TIMEOUT);
    }

    private Member ask(
            String id, String role, MemberClient.Target target, Map<String, Request> requests) {
        Map<String, CompletableFuture<Reply>> replies = new LinkedHashMap<>();
        requests.forEach((name, request) -> replies.put(name, client.send(target, request)));
        return new Member(id, role, target.host() + ":" + target.port(), replies);
    }

    /** Leaves out what a member does not report, for example because its version is older. */
    private static void write(JsonGenerator json, Member member) throws IOException {
        json.writeStartObject();
        json.writeStringField("id", member.id);
        json.writeStringField("role", member.role);
        json.writeStringField("address", member.address);
        for (Map.Entry<String, CompletableFuture<Reply>> entry : member.replies.entrySet()) {
            String name = entry.getKey();
            Reply reply = entry.getValue().join();
            if (!reply.isError()) {
                json.writeFieldName(name);
                write(json, name, reply);
            } else if (name.equals(PROCESS)) {
                json.writeStringField("error", reply.text());
            }
        }
        json.writeEndObject();
    }

    private static void write(JsonGenerator json, String name, Reply reply) throws IOException {
        if (name.equals(PROCESS) || name.equals(MOVES)) {
            json.writeStartObject();
            if (name.equals(MOVES)) {
                ReplyJson.writeFields(json, reply.fields());
            } else {
                for (Item item : reply.items()) {
                    ReplyJson.writeField(json, item.word(0), item.word(1));
                }
            }
            json.writeEndObject();
        } else {
            ReplyJson.writeItems(json, reply);
        }
    }

    @Override
    public void close() {
        client.close();
    }
}
