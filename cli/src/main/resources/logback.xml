<!-- Nodes log to standard error, one line an event. ZITI_PEKKO_LOG sets the level of our own lines. -->
<configuration>
  <appender name="STDERR" class="io.zitipekko.command.logging.StandardErrorAppender"/>
  <logger name="io.zitipekko" level="${ZITI_PEKKO_LOG:-INFO}"/>
  <!-- Pekko names an actor's log after its first user. That is this class if a timer fires before the actor's first line. -->
  <logger name="org.apache.pekko.actor.ActorCell" level="${ZITI_PEKKO_LOG:-INFO}"/>
  <!-- What is printed to standard error, such as the failure of a command. No level may hide it. -->
  <logger name="stderr" level="WARN"/>
  <!-- A member that is down is a warning with a stack trace each second. We say it once. -->
  <logger name="org.apache.ratis.server.leader" level="ERROR"/>
  <logger name="org.apache.ratis.server.impl.TransferLeadership" level="ERROR"/>
  <logger name="org.apache.ratis.util.JvmPauseMonitor" level="ERROR"/>
  <!-- It recommends Pekko's cluster to everybody. -->
  <logger name="org.apache.pekko.remote.RemoteActorRefProvider" level="ERROR"/>
  <!-- A controller that is down is a warning each few seconds. We say it once. -->
  <logger name="org.apache.pekko.stream.Materializer" level="ERROR"/>
  <!-- A port that is taken is told by us, in one line; Pekko would add a stack trace. -->
  <logger name="org.apache.pekko.io.TcpListener" level="OFF"/>
  <!-- At INFO, Ratis would log every setting and every role change. -->
  <root level="WARN"><appender-ref ref="STDERR"/></root>
</configuration>
