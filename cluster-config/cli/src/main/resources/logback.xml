<!-- Nodes log to standard error, one line an event. ZITI_PEKKO_LOG sets the level of our own lines. -->
<configuration>
  <import class="ch.qos.logback.classic.encoder.PatternLayoutEncoder"/>
  <import class="ch.qos.logback.core.ConsoleAppender"/>
  <appender name="STDERR" class="ConsoleAppender">
    <target>System.err</target>
    <encoder class="PatternLayoutEncoder"><pattern>%d{yyyy-MM-dd'T'HH:mm:ss.SSSXXX} %-5level %logger{24} %msg%n</pattern></encoder>
  </appender>
  <logger name="io.zitipekko" level="${ZITI_PEKKO_LOG:-INFO}"/>
  <!-- Its INFO is every setting and every role change. -->
  <logger name="org.apache.ratis" level="WARN"/>
  <!-- A member that is down is a warning with a stack trace each second. We say it once. -->
  <logger name="org.apache.ratis.server.leader" level="ERROR"/>
  <logger name="org.apache.ratis.server.impl.TransferLeadership" level="ERROR"/>
  <logger name="org.apache.ratis.util.JvmPauseMonitor" level="ERROR"/>
  <logger name="org.apache.pekko" level="WARN"/>
  <!-- It recommends Pekko's cluster to everybody. -->
  <logger name="org.apache.pekko.remote.RemoteActorRefProvider" level="ERROR"/>
  <!-- A controller that is down is a warning each few seconds. We say it once. -->
  <logger name="org.apache.pekko.stream.Materializer" level="ERROR"/>
  <!-- A port that is taken is told by us, in one line; Pekko would add a stack trace. -->
  <logger name="org.apache.pekko.io.TcpListener" level="OFF"/>
  <logger name="org.apache.pekko.io.UdpListener" level="OFF"/>
  <root level="WARN"><appender-ref ref="STDERR"/></root>
</configuration>
