package io.ringkv.integration.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.lettuce.core.RedisCommandExecutionException;
import io.ringkv.integration.harness.RespRounds;

import org.springframework.core.NestedExceptionUtils;
import org.springframework.dao.DataAccessException;
import org.springframework.data.redis.connection.RedisStandaloneConfiguration;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.data.redis.core.RedisTemplate;
import org.springframework.data.redis.serializer.RedisSerializer;
import org.springframework.session.FindByIndexNameSessionRepository;
import org.springframework.session.Session;
import org.springframework.session.SessionRepository;
import org.springframework.session.data.redis.RedisIndexedSessionRepository;

import java.util.HashMap;
import java.util.Map;

/** Logs users in with Spring Session: each round saves a session, indexes it by its user, and gives it a new id. */
final class SessionRounds implements RespRounds.Program {
    private record Login(String formerId, String id) {}

    private final int database;
    private final Map<String, Login> logins = new HashMap<>();

    SessionRounds(int database) {
        this.database = database;
    }

    static LettuceConnectionFactory factory(int port, int database) {
        RedisStandaloneConfiguration where = new RedisStandaloneConfiguration("127.0.0.1", port);
        where.setDatabase(database);
        return RedisProgramsTest.connect(where);
    }

    static RedisIndexedSessionRepository repository(LettuceConnectionFactory factory) {
        RedisTemplate<String, Object> template = new RedisTemplate<>();
        template.setConnectionFactory(factory);
        template.setKeySerializer(RedisSerializer.string());
        template.setHashKeySerializer(RedisSerializer.string());
        template.afterPropertiesSet();
        RedisIndexedSessionRepository sessions = new RedisIndexedSessionRepository(template);
        sessions.setDatabase(factory.getDatabase());
        return sessions;
    }

    @Override
    public RespRounds.Client connect(int port) {
        LettuceConnectionFactory factory = factory(port, database);
        SessionRepository<?> sessions = repository(factory);
        return new RespRounds.Client() {
            @Override
            public void round(String user) throws RespRounds.Interrupted {
                try {
                    logins.put(user, logIn(sessions, user));
                } catch (DataAccessException e) {
                    throw NestedExceptionUtils.getMostSpecificCause(e)
                                    instanceof RedisCommandExecutionException reply
                            ? RespRounds.Interrupted.ofErrorReply(reply)
                            : new RespRounds.Interrupted(e);
                }
            }

            @Override
            public void close() {
                factory.destroy();
            }
        };
    }

    private static <S extends Session> Login logIn(SessionRepository<S> sessions, String user) {
        S created = sessions.createSession();
        created.setAttribute("cart", "cart of " + user);
        sessions.save(created);
        S found = sessions.findById(created.getId());
        found.setAttribute(FindByIndexNameSessionRepository.PRINCIPAL_NAME_INDEX_NAME, user);
        found.changeSessionId();
        sessions.save(found);
        return new Login(created.getId(), found.getId());
    }

    @Override
    public void check(int port) {
        LettuceConnectionFactory factory = factory(port, database);
        try {
            RedisIndexedSessionRepository sessions = repository(factory);
            logins.forEach((user, login) -> {
                Session session = sessions.findById(login.id);
                assertThat(session).as("the session of %s", user).isNotNull();
                assertThat(sessions.findByPrincipalName(user)).containsOnlyKeys(login.id);
                assertThat(session.<String>getAttribute("cart")).isEqualTo("cart of " + user);
                assertThat(sessions.findById(login.formerId)).isNull();
            });
        } finally {
            factory.destroy();
        }
    }
}
