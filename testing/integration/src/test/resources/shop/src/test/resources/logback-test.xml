<configuration>
  <appender name="shop" class="ch.qos.logback.core.ConsoleAppender">
    <encoder><pattern>shop-log %level %logger %message%n</pattern></encoder>
  </appender>
  <root level="info"><appender-ref ref="shop"/></root>
</configuration>
