package io.ringkv.protocol.resp;

import io.ringkv.hashing.Slots;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.value.WholeNumber;

/** Commands about the connection: its version, its name and its user. */
final class ConnectionCommands {
    /** Each of ten thousand connections keeps three names. */
    private static final int NAME_BYTES_MAX = 512;

    private static final String HELLO_NEEDS_LOGIN =
            "NOAUTH HELLO must be called with the client already authenticated, otherwise the HELLO"
                    + " AUTH <user> <pass> option can be used to authenticate the client and select the"
                    + " RESP protocol version at the same time";

    private ConnectionCommands() {}

    static void hello(Call call) throws RespException {
        RespClient client = call.client();
        boolean resp3 = client.resp3();
        if (call.count() > 1) {
            if (!WholeNumber.isNumber(call.bytes(1))) {
                throw new RespException("ERR Protocol version is not an integer or out of range");
            }
            long version = call.number(1);
            if (version != 2 && version != 3) {
                throw new RespException("NOPROTO unsupported protocol version");
            }
            resp3 = version == 3;
        }
        String name = client.name();
        Request.Builder auth = null;
        for (int i = 2; i < call.count(); i++) {
            if (call.word(i).equals("auth") && i + 2 < call.count()) {
                auth = Request.builder(Verb.AUTH)
                        .argument(call.bytes(i + 1))
                        .argument(call.bytes(i + 2));
                i += 2;
            } else if (call.word(i).equals("setname") && i + 1 < call.count()) {
                name = checkedName(call.text(++i));
            } else {
                throw new RespException("ERR Syntax error in HELLO option '" + call.text(i) + "'");
            }
        }
        if (auth == null && !call.login().isKnown()) {
            throw new RespException(HELLO_NEEDS_LOGIN);
        }
        String mode = call.ofClusterNode() ? "cluster" : "standalone";
        boolean version3 = resp3;
        boolean version3Before = client.resp3();
        // The answer comes in the version that it agrees on. No further command is read before it.
        client.resp3(resp3);
        if (auth == null) {
            client.name(name);
            call.answer(to -> greet(client.id(), version3, mode, to));
            return;
        }
        String newName = name;
        call.ask(auth, (reply, to) -> {
            if (reply.isError()) {
                client.resp3(version3Before);
                to.error(Answers.error(reply));
            } else {
                client.name(newName);
                greet(client.id(), version3, mode, to);
            }
            return true;
        });
    }

    private static void greet(long id, boolean version3, String mode, RespWriter to) {
        to.map(7);
        to.bulk("server");
        to.bulk("redis");
        to.bulk("version");
        to.bulk(ServerCommands.REDIS_VERSION);
        to.bulk("proto");
        to.number(version3 ? 3 : 2);
        to.bulk("id");
        to.number(id);
        to.bulk("mode");
        to.bulk(mode);
        to.bulk("role");
        to.bulk("master");
        to.bulk("modules");
        to.array(0);
    }

    private static String checkedName(String name) throws RespException {
        if (name.length() > NAME_BYTES_MAX) {
            throw new RespException("ERR a client name has up to " + NAME_BYTES_MAX + " bytes");
        }
        if (name.chars().anyMatch(c -> c < '!' || c > '~')) {
            throw new RespException(
                    "ERR Client names cannot contain spaces, newlines or special characters.");
        }
        return name;
    }

    static void auth(Call call) throws RespException {
        if (call.count() > 3) {
            throw RespException.syntax();
        }
        if (call.count() == 2 && call.login().users().first().nopass()) {
            throw new RespException("ERR AUTH <password> called without any password configured for"
                    + " the default user. Are you sure your configuration is correct?");
        }
        Request.Builder auth = Request.builder(Verb.AUTH);
        for (int i = 1; i < call.count(); i++) {
            auth.argument(call.bytes(i));
        }
        call.ask(auth, Answers.OK);
    }

    static void ping(Call call) throws RespException {
        if (call.count() > 2) {
            throw RespCommand.wrongNumber("ping");
        }
        if (call.count() == 2) {
            echo(call);
        } else {
            call.answer(to -> to.simple("PONG"));
        }
    }

    static void echo(Call call) {
        byte[] text = call.bytes(1);
        call.answer(to -> to.bulk(text));
    }

    static void select(Call call) throws RespException {
        int database = database(call, 1);
        if (database != 0 && call.ofClusterNode()) {
            throw new RespException("ERR SELECT is not allowed in cluster mode");
        }
        call.client().database(database);
        call.ok();
    }

    /** Returns the argument as the number of a database. */
    static int database(Call call, int i) throws RespException {
        long number = call.number(i);
        if (number < 0 || number >= Slots.DATABASES) {
            throw new RespException("ERR DB index is out of range");
        }
        return (int) number;
    }

    static void client(Call call) throws RespException {
        RespClient client = call.client();
        String what = call.word(1);
        int count = switch (what) {
            case "id", "getname", "info" -> 2;
            case "setname" -> 3;
            case "setinfo" -> 4;
            default -> throw RespCommand.unknownSubcommand(call);
        };
        if (call.count() != count) {
            throw RespCommand.wrongNumber("client|" + what);
        }
        switch (what) {
            case "id" -> call.answer(to -> to.number(client.id()));
            case "getname" -> {
                String name = client.name();
                call.answer(to -> {
                    if (name.isEmpty()) {
                        to.nothing();
                    } else {
                        to.bulk(name);
                    }
                });
            }
            case "info" -> {
                String line = client.line(call.login().user().name());
                call.answer(to -> to.text(line));
            }
            case "setname" -> {
                client.name(checkedName(call.text(2)));
                call.ok();
            }
            default -> setInfo(call);
        }
    }

    private static void setInfo(Call call) throws RespException {
        switch (call.word(2)) {
            case "lib-name" -> call.client().library(checkedName(call.text(3)));
            case "lib-ver" -> call.client().libraryVersion(checkedName(call.text(3)));
            default -> throw new RespException("ERR Unrecognized option '" + call.text(2) + "'");
        }
        call.ok();
    }

    static void reset(Call call) {
        call.client().reset();
        call.login().reset();
        call.transaction().end();
        call.answer(to -> to.simple("RESET"));
    }

    static void quit(Call call) throws RespException {
        call.ask(Request.builder(Verb.QUIT), Answers.OK);
    }

    /** The answer comes at once: a write is answered only after enough replicas have it. */
    static void await(Call call) throws RespException {
        long unused = call.number(1);
        if (call.number(2) < 0) {
            throw new RespException("ERR timeout is negative");
        }
        RespClient client = call.client();
        call.answer(to -> to.number(client.replicas()));
    }
}
