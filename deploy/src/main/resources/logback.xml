<!-- One line per event on stderr, where systemd's journal takes it. QUORATE_LOG=debug says more about ourselves;
     of other people's code only warnings are of interest. -->
<configuration>
  <!-- Secrets are hidden first, while a key still has its lines. -->
  <conversionRule conversionWord="hidden" class="dev.quorate.deploy.wiring.LogRedactor"/>
  <appender name="stderr" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder>
      <!-- A line break inside a message would begin a line that nobody logged. -->
      <pattern>%d{yyyy-MM-dd'T'HH:mm:ss.SSS'Z',UTC} %-5level %logger{0} - %replace(%hidden(%msg)){'[\r\n]+',' / '}%replace(%replace(%hidden(%ex{5})){'\s+$',''}){'^(?=.)|[\r\n]+\s*',' | '}%n</pattern>
    </encoder>
  </appender>
  <logger name="dev.quorate" level="${QUORATE_LOG:-info}"/>
  <!-- It warns on every machine without a network card of its own, as in a container. -->
  <logger name="io.netty.util.internal.MacAddressUtil" level="error"/>
  <logger name="io.netty.util.NetUtilInitializations" level="error"/>
  <!-- It warns of each connection to a frozen member, which a finding reports once. -->
  <logger name="io.netty.handler.ssl.SslHandler" level="error"/>
  <!-- A test write asks for many leases and hangs up at the first answer. It warns twice for each of the others. -->
  <logger name="io.etcd.jetcd.impl.LeaseImpl" level="error"/>
  <root level="warn">
    <appender-ref ref="stderr"/>
  </root>
</configuration>
