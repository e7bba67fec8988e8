package io.ringkv.integration.clients;

import io.ringkv.integration.harness.Await;
import io.ringkv.integration.harness.Tool;

import org.springframework.data.redis.connection.RedisConnection;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.data.redis.listener.ChannelTopic;
import org.springframework.data.redis.listener.PatternTopic;
import org.springframework.data.redis.listener.RedisMessageListenerContainer;
import org.springframework.session.data.redis.RedisIndexedSessionRepository;
import org.springframework.session.data.redis.RedisIndexedSessionRepository.RedisSession;
import org.springframework.session.data.redis.config.ConfigureNotifyKeyspaceEventsAction;
import org.springframework.session.events.AbstractSessionEvent;
import org.springframework.session.events.SessionCreatedEvent;
import org.springframework.session.events.SessionDeletedEvent;
import org.springframework.session.events.SessionExpiredEvent;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** An application that listens to the events of Spring Session, wired as {@code @EnableRedisIndexedHttpSession} does. */
final class SessionEvents implements AutoCloseable {

    private record Event(Class<?> type, String session) {}

    private final int database;
    private final LettuceConnectionFactory factory;
    private final RedisMessageListenerContainer listeners = new RedisMessageListenerContainer();
    private final Set<Event> heard = ConcurrentHashMap.newKeySet();

    SessionEvents(int port, int database) {
        this.database = database;
        factory = SessionRounds.factory(port, database);
        Await.until("keyspace events are enabled", Tool.TIMEOUT, () -> {
            try (RedisConnection connection = factory.getConnection()) {
                new ConfigureNotifyKeyspaceEventsAction().configure(connection);
                return true;
            }
        });
        RedisIndexedSessionRepository sessions = SessionRounds.repository(factory);
        sessions.setApplicationEventPublisher(event -> heard.add(
                new Event(event.getClass(), ((AbstractSessionEvent) event).getSessionId())));
        listeners.setConnectionFactory(factory);
        listeners.setMaxSubscriptionRegistrationWaitingTime(Tool.TIMEOUT.toMillis());
        listeners.addMessageListener(
                sessions,
                List.of(
                        new PatternTopic(sessions.getSessionCreatedChannelPrefix() + "*"),
                        new ChannelTopic(sessions.getSessionDeletedChannel()),
                        new ChannelTopic(sessions.getSessionExpiredChannel())));
        listeners.afterPropertiesSet();
        Await.until("the application has subscribed", Tool.TIMEOUT, () -> {
            listeners.stop();
            listeners.start();
            return listeners.isListening();
        });
    }

    /**
     * Creates two sessions through that port, deletes one, lets the other expire, and waits for all four events.
     */
    void awaitEventsOfSessionsAt(int port) {
        LettuceConnectionFactory other = SessionRounds.factory(port, database);
        try {
            RedisIndexedSessionRepository sessions = SessionRounds.repository(other);

            String deleted = create(sessions).getId();
            RedisSession expired = create(sessions);
            sessions.deleteById(deleted);
            expired.setMaxInactiveInterval(Duration.ofSeconds(1));
            sessions.save(expired);
            await(new Event(SessionDeletedEvent.class, deleted));
            await(new Event(SessionExpiredEvent.class, expired.getId()));
        } finally {
            other.destroy();
        }
    }

    private RedisSession create(RedisIndexedSessionRepository sessions) {
        RedisSession session = sessions.createSession();
        sessions.save(session);
        await(new Event(SessionCreatedEvent.class, session.getId()));
        return session;
    }

    private void await(Event event) {
        Await.until(event.toString(), Tool.TIMEOUT, () -> heard.contains(event));
    }

    @Override
    public void close() {
        listeners.stop();
        factory.destroy();
    }
}
