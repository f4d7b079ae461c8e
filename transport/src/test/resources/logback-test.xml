<configuration>
  <appender name="STDOUT" class="ch.qos.logback.core.ConsoleAppender">
    <encoder><pattern>%d{HH:mm:ss.SSS} %-5level %logger{30} - %msg%n%ex{6}</pattern></encoder>
  </appender>
  <appender name="UNCAUGHT" class="io.zitipekko.transport.UncaughtInPekko"/>
  <logger name="org.apache.pekko.actor.ActorSystemImpl"><appender-ref ref="UNCAUGHT"/></logger>
  <logger name="org.apache.ratis" level="WARN"/>
  <!-- A member that is down is a warning every 100 ms for as long as it is. -->
  <logger name="org.apache.ratis.server.leader" level="ERROR"/>
  <logger name="org.apache.pekko" level="WARN"/>
  <!-- It recommends Pekko's cluster to everybody. -->
  <logger name="org.apache.pekko.remote.RemoteActorRefProvider" level="ERROR"/>
  <logger name="org.apache.pekko.stream.Materializer" level="ERROR"/>
  <!-- The test kit is a patch release behind (design/decisions/0002-versions.md). -->
  <logger name="org.apache.pekko.util.ManifestInfo" level="ERROR"/>
  <root level="WARN"><appender-ref ref="STDOUT"/></root>
</configuration>
