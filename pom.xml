<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd" child.project.url.inherit.append.path="false">
  <modelVersion>4.0.0</modelVersion>
  <groupId>io.zitipekko</groupId>
  <artifactId>ziti-pekko</artifactId>
  <version>${revision}</version>
  <packaging>pom</packaging>
  <name>ziti-pekko</name>
  <description>A zero-trust overlay network, wire-compatible with OpenZiti, on Apache Pekko</description>
  <url>${repository.url}</url>
  <licenses>
    <license><name>Apache-2.0</name><url>https://www.apache.org/licenses/LICENSE-2.0.txt</url><distribution>repo</distribution></license>
  </licenses>
  <developers><developer><name>The ziti-pekko maintainers</name></developer></developers>
  <!-- The same for every module. -->
  <scm child.scm.connection.inherit.append.path="false" child.scm.developerConnection.inherit.append.path="false" child.scm.url.inherit.append.path="false">
    <connection>scm:git:${repository.url}</connection>
    <developerConnection>scm:git:${repository.url}</developerConnection>
    <url>${repository.url}</url>
    <tag>${repository.commit}</tag>
  </scm>

  <modules>
    <module>bom</module>
    <module>transport/messages</module>
    <module>transport</module>
    <module>transport/bodies</module>
    <module>actors</module>
    <module>api</module>
    <module>api/client</module>
    <module>sdk</module>
    <module>sdk/netty</module>
    <module>sdk/pekko-http</module>
    <module>sdk/micrometer</module>
    <module>sdk/junit</module>
    <module>gateway</module>
    <module>cluster-config</module>
    <module>cli</module>
    <module>spring-boot-starter</module>
    <module>bench</module>
    <module>tests</module>
  </modules>

  <properties>
    <!-- The version of everything that is built here. -->
    <revision>0.8.0</revision>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.build.outputTimestamp>2026-11-22T00:00:00Z</project.build.outputTimestamp>
    <!-- Every version in one place. Why these: design/decisions/0002-versions.md -->
    <scala.binary>2.13</scala.binary>
    <pekko.version>1.7.1</pekko.version>
    <!-- Why it differs: design/decisions/0002-versions.md -->
    <pekko.testkit.version>1.7.0</pekko.testkit.version>
    <pekko.http.version>1.4.2</pekko.http.version>
    <ratis.version>3.3.1</ratis.version>
    <ratis.thirdparty.version>1.1.2</ratis.thirdparty.version>
    <bouncycastle.version>1.87</bouncycastle.version>
    <corretto.crypto.version>2.5.0</corretto.crypto.version>
    <!-- Of the machine that builds; where its native part does not load, the JDK's own cryptography is used. -->
    <corretto.crypto.platform>linux-x86_64</corretto.crypto.platform>
    <!-- ConscryptHooks uses members that are not public. The TLS tests show whether another version still has them. -->
    <conscrypt.version>2.10.0</conscrypt.version>
    <lazysodium.version>5.2.0</lazysodium.version>
    <jna.version>5.19.1</jna.version>
    <protobuf.version>4.37.1</protobuf.version>
    <jackson.version>2.23.1</jackson.version>
    <slf4j.version>2.0.20</slf4j.version>
    <logback.version>1.6.10</logback.version>
    <vavr.version>1.1.0</vavr.version>
    <json.schema.version>2.0.8</json.schema.version>
    <re2j.version>1.9</re2j.version>
    <jspecify.version>1.0.1</jspecify.version>
    <record.builder.version>53</record.builder.version>
    <roaringbitmap.version>2.0.0</roaringbitmap.version>
    <nimbus.jwt.version>10.11.2</nimbus.jwt.version>
    <zxing.version>3.6.0</zxing.version>
    <nimbus.oidc.version>11.39.1</nimbus.oidc.version>
    <antlr.version>4.13.2</antlr.version>
    <dnsjava.version>3.7.1</dnsjava.version>
    <acme4j.version>5.1.0</acme4j.version>
    <snakeyaml.version>2.7</snakeyaml.version>
    <spring.boot.version>4.2.1</spring.boot.version>
    <netty.version>4.2.22.Final</netty.version>
    <reactor.netty.version>1.4.1</reactor.netty.version>
    <lettuce.version>7.9.0.RELEASE</lettuce.version>
    <vertx.version>5.2.5</vertx.version>
    <opentelemetry.version>1.69.1</opentelemetry.version>
    <opentelemetry.proto.version>1.11.0-alpha</opentelemetry.proto.version>
    <okhttp.version>5.5.1</okhttp.version>
    <sqlite.version>3.55.0.0</sqlite.version>
    <okio.version>3.19.0</okio.version>
    <micrometer.version>1.18.1</micrometer.version>
    <jagged.version>1.0.0</jagged.version>
    <picocli.version>4.7.7</picocli.version>
    <asm.version>9.11.1</asm.version>
    <jmh.version>1.37</jmh.version>
    <xchart.version>4.0.4</xchart.version>
    <junit.version>5.14.5</junit.version>
    <assertj.version>3.27.7</assertj.version>
    <awaitility.version>4.4.1</awaitility.version>
    <jqwik.version>1.9.3</jqwik.version>
    <jazzer.version>0.30.0</jazzer.version>
    <archunit.version>1.5.1</archunit.version>
    <jimfs.version>1.3.2</jimfs.version>
    <standardwebhooks.version>1.3.0</standardwebhooks.version>
    <errorprone.version>2.54.0</errorprone.version>
    <nullaway.version>0.14.4</nullaway.version>
    <formatter.version>2.103.0</formatter.version>
    <japicmp.version>1.1.0</japicmp.version>
    <license.plugin.version>2.11.1</license.plugin.version>
    <spotless.version>3.12.0</spotless.version>
    <surefire.version>3.7.0</surefire.version>
    <!-- Where the published sources can be fetched. './ziti-pekko package maven' sets both. -->
    <repository.url>.</repository.url>
    <repository.commit>HEAD</repository.commit>
    <module.name>${project.groupId}</module.name>
    <!-- Only the modules for applications are published; they say so. -->
    <maven.deploy.skip>true</maven.deploy.skip>
    <maven.source.skip>true</maven.source.skip>
    <maven.javadoc.skip>true</maven.javadoc.skip>
    <flatten.version>1.10.2</flatten.version>
    <!-- Matters of taste, and warnings about what is meant so here. -->
    <error.prone.off>-Xep:AddressSelection:OFF -Xep:ArrayRecordComponent:OFF -Xep:AssignmentExpression:OFF -Xep:BadImport:OFF -Xep:EnumOrdinal:OFF -Xep:EqualsGetClass:OFF -Xep:IdentityHashMapUsage:OFF -Xep:JavaLangClash:OFF -Xep:JavaUtilDate:OFF -Xep:LoopOverCharArray:OFF -Xep:MissingSummary:OFF -Xep:OperatorPrecedence:OFF -Xep:ReferenceEquality:OFF -Xep:StatementSwitchToExpressionSwitch:OFF -Xep:StringConcatToTextBlock:OFF -Xep:StringSplitter:OFF -Xep:SystemConsoleNull:OFF -Xep:ThreadPriorityCheck:OFF -Xep:TimeInStaticInitializer:OFF -Xep:UnnecessaryLambda:OFF -Xep:UnnecessaryMethodReference:OFF -Xep:VoidUsed:OFF</error.prone.off>
    <!-- Warnings fail no build, and take two fifths of Error Prone's time. To see them: -Derror.prone.warnings= -->
    <error.prone.warnings>-XepDisableAllWarnings</error.prone.warnings>
    <error.prone>-Xplugin:ErrorProne ${error.prone.warnings} -XepDisableWarningsInGeneratedCode -XepExcludedPaths:.*/target/generated-.* -Xep:FutureReturnValueIgnored:ERROR -Xep:CatchAndPrintStackTrace:ERROR -Xep:EmptyCatch:ERROR -Xep:DefaultCharset:ERROR -Xep:DefaultLocale:ERROR -Xep:StringCaseLocaleUsage:ERROR ${error.prone.off}</error.prone>
    <!-- Seconds that a test waits for a condition. -->
    <test.patience>25</test.patience>
    <test.jvms>1</test.jvms>
    <skipTests>false</skipTests>
    <!-- Code that runs for seconds costs least with the first compiler alone, and with bytecode that is not verified again. The packages' checks verify it.
         Without MetaspaceSize and SweeperThreshold, loading and compiling classes causes full GCs, which pause whole networks for seconds on a busy machine. -->
    <test.jvm.options>-Xms1g -Xmx1g -XX:MetaspaceSize=512m -XX:SweeperThreshold=100  -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=160m -XX:+UseTransparentHugePages -XX:-PrintWarnings -Xlog:pagesize=off -XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote -Djna.nosys=true --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow</test.jvm.options>
    <test.excluded>nightly,full,slow</test.excluded>
    <!-- Whether the console gets the tests' output too, besides target/test-logs. -->
    <test.echo>false</test.echo>
    <!-- The order of classes and methods, as parameters of JUnit. The profile 'shuffled' sets it. -->
    <test.order/>
    <!-- Each machine uses the same order. In this order the longest classes begin early. -->
    <failsafe.runOrder>reversealphabetical</failsafe.runOrder>
    <!-- True unless -Pfull is given. A module whose ITs all belong to that profile sets skipITs to it. -->
    <full.skipped>true</full.skipped>
    <!-- The phase 'none' turns steps off: the static analysis of -Pfull, and what only distributions need. -->
    <analysis.phase>none</analysis.phase>
    <checked.phase>none</checked.phase>
    <distribution.phase>none</distribution.phase><distribution.cleanup.phase>none</distribution.cleanup.phase>
    <enforcer.phase>validate</enforcer.phase><flatten.phase>process-resources</flatten.phase><licenses.phase>package</licenses.phase>
    <!-- The program, the SDK and the starter set this. Between them they have the libraries of all other modules. -->
    <convergence.phase>none</convergence.phase>
    <!-- A module with fixtures for the tests of others sets this to 'package'. -->
    <fixtures.phase>none</fixtures.phase>
    <surefire.jvm.extra/>
    <argLine/>
    <!-- With -am, most modules lack the test that -Dtest names. -->
    <surefire.failIfNoSpecifiedTests>false</surefire.failIfNoSpecifiedTests>
    <failsafe.failIfNoSpecifiedTests>false</failsafe.failIfNoSpecifiedTests>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency><groupId>io.zitipekko</groupId><artifactId>ziti-pekko-transport</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.zitipekko</groupId><artifactId>ziti-pekko-messages</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.zitipekko</groupId><artifactId>ziti-pekko-model</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.zitipekko</groupId><artifactId>ziti-pekko-fleet</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.zitipekko</groupId><artifactId>ziti-pekko-controller</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.zitipekko</groupId><artifactId>ziti-pekko-tunneler</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.zitipekko</groupId><artifactId>ziti-pekko-router</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.zitipekko</groupId><artifactId>ziti-pekko-api</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.zitipekko</groupId><artifactId>ziti-pekko-bodies</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.zitipekko</groupId><artifactId>ziti-pekko-management-client</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.zitipekko</groupId><artifactId>ziti-pekko-sdk</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.zitipekko</groupId><artifactId>ziti-pekko-netty</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.zitipekko</groupId><artifactId>ziti-pekko-http</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.zitipekko</groupId><artifactId>ziti-pekko-micrometer</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.zitipekko</groupId><artifactId>ziti-pekko-junit</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.zitipekko</groupId><artifactId>ziti-pekko-gateway</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.zitipekko</groupId><artifactId>ziti-pekko-node</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.zitipekko</groupId><artifactId>ziti-pekko-tunneler-service</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.zitipekko</groupId><artifactId>ziti-pekko-cli</artifactId><version>${project.version}</version></dependency>
      <!-- Fixtures that tests of other modules use. -->
      <dependency><groupId>io.zitipekko</groupId><artifactId>ziti-pekko-transport</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>io.zitipekko</groupId><artifactId>ziti-pekko-model</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>io.zitipekko</groupId><artifactId>ziti-pekko-fleet</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>io.zitipekko</groupId><artifactId>ziti-pekko-controller</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>io.zitipekko</groupId><artifactId>ziti-pekko-tunneler</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>io.zitipekko</groupId><artifactId>ziti-pekko-router</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>io.zitipekko</groupId><artifactId>ziti-pekko-node</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>io.zitipekko</groupId><artifactId>ziti-pekko-sdk</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>io.zitipekko</groupId><artifactId>ziti-pekko-tests-provider</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>io.zitipekko</groupId><artifactId>ziti-pekko-tests-support</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>org.apache.pekko</groupId><artifactId>pekko-actor_${scala.binary}</artifactId><version>${pekko.version}</version></dependency>
      <dependency><groupId>org.apache.pekko</groupId><artifactId>pekko-actor-typed_${scala.binary}</artifactId><version>${pekko.version}</version></dependency>
      <dependency><groupId>org.apache.pekko</groupId><artifactId>pekko-actor-testkit-typed_${scala.binary}</artifactId><version>${pekko.testkit.version}</version></dependency>
      <dependency><groupId>org.apache.pekko</groupId><artifactId>pekko-stream_${scala.binary}</artifactId><version>${pekko.version}</version></dependency>
      <dependency><groupId>org.apache.pekko</groupId><artifactId>pekko-remote_${scala.binary}</artifactId><version>${pekko.version}</version></dependency>
      <dependency><groupId>org.apache.pekko</groupId><artifactId>pekko-cluster-typed_${scala.binary}</artifactId><version>${pekko.version}</version></dependency>
      <dependency><groupId>org.apache.pekko</groupId><artifactId>pekko-serialization-jackson_${scala.binary}</artifactId><version>${pekko.version}</version></dependency>
      <dependency><groupId>org.apache.pekko</groupId><artifactId>pekko-slf4j_${scala.binary}</artifactId><version>${pekko.version}</version></dependency>
      <dependency><groupId>com.fasterxml.jackson</groupId><artifactId>jackson-bom</artifactId><version>${jackson.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>io.netty</groupId><artifactId>netty-bom</artifactId><version>${netty.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>io.projectreactor.netty</groupId><artifactId>reactor-netty-http</artifactId><version>${reactor.netty.version}</version></dependency>
      <dependency><groupId>io.lettuce</groupId><artifactId>lettuce-core</artifactId><version>${lettuce.version}</version></dependency>
      <dependency><groupId>io.vertx</groupId><artifactId>vertx-core</artifactId><version>${vertx.version}</version></dependency>
      <dependency><groupId>io.opentelemetry</groupId><artifactId>opentelemetry-bom</artifactId><version>${opentelemetry.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>io.opentelemetry.proto</groupId><artifactId>opentelemetry-proto</artifactId><version>${opentelemetry.proto.version}</version></dependency>
      <dependency><groupId>org.junit</groupId><artifactId>junit-bom</artifactId><version>${junit.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>org.apache.pekko</groupId><artifactId>pekko-http_${scala.binary}</artifactId><version>${pekko.http.version}</version></dependency>
      <dependency><groupId>org.apache.pekko</groupId><artifactId>pekko-http-core_${scala.binary}</artifactId><version>${pekko.http.version}</version></dependency>
      <dependency><groupId>org.apache.pekko</groupId><artifactId>pekko-parsing_${scala.binary}</artifactId><version>${pekko.http.version}</version></dependency>
      <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-server</artifactId><version>${ratis.version}</version></dependency>
      <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-server-api</artifactId><version>${ratis.version}</version></dependency>
      <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-common</artifactId><version>${ratis.version}</version></dependency>
      <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-client</artifactId><version>${ratis.version}</version></dependency>
      <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-proto</artifactId><version>${ratis.version}</version></dependency>
      <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-metrics-api</artifactId><version>${ratis.version}</version></dependency>
      <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-metrics-default</artifactId><version>3.3.0</version></dependency>
      <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-thirdparty-misc</artifactId><version>${ratis.thirdparty.version}</version></dependency>
      <dependency><groupId>org.bouncycastle</groupId><artifactId>bcprov-jdk18on</artifactId><version>${bouncycastle.version}</version></dependency>
      <dependency><groupId>org.bouncycastle</groupId><artifactId>bcpkix-jdk18on</artifactId><version>${bouncycastle.version}</version></dependency>
      <dependency><groupId>org.bouncycastle</groupId><artifactId>bcutil-jdk18on</artifactId><version>${bouncycastle.version}</version></dependency>
      <dependency><groupId>software.amazon.cryptools</groupId><artifactId>AmazonCorrettoCryptoProvider</artifactId><version>${corretto.crypto.version}</version><classifier>${corretto.crypto.platform}</classifier></dependency>
      <dependency><groupId>org.bouncycastle</groupId><artifactId>bctls-jdk18on</artifactId><version>${bouncycastle.version}</version></dependency>
      <dependency><groupId>org.conscrypt</groupId><artifactId>conscrypt-openjdk-uber</artifactId><version>${conscrypt.version}</version></dependency>
      <dependency><groupId>com.goterl</groupId><artifactId>lazysodium-java</artifactId><version>${lazysodium.version}</version></dependency>
      <dependency><groupId>net.java.dev.jna</groupId><artifactId>jna</artifactId><version>${jna.version}</version></dependency>
      <dependency><groupId>com.google.protobuf</groupId><artifactId>protobuf-java</artifactId><version>${protobuf.version}</version></dependency>
      <dependency><groupId>org.slf4j</groupId><artifactId>jul-to-slf4j</artifactId><version>${slf4j.version}</version></dependency>
      <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId><version>${slf4j.version}</version></dependency>
      <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><version>${logback.version}</version></dependency>
      <dependency><groupId>io.soabase.record-builder</groupId><artifactId>record-builder-core</artifactId><version>${record.builder.version}</version></dependency>
      <dependency><groupId>org.roaringbitmap</groupId><artifactId>RoaringBitmap</artifactId><version>${roaringbitmap.version}</version></dependency>
      <dependency><groupId>io.vavr</groupId><artifactId>vavr</artifactId><version>${vavr.version}</version></dependency>
      <dependency><groupId>com.nimbusds</groupId><artifactId>nimbus-jose-jwt</artifactId><version>${nimbus.jwt.version}</version></dependency>
      <dependency><groupId>com.nimbusds</groupId><artifactId>oauth2-oidc-sdk</artifactId><version>${nimbus.oidc.version}</version></dependency>
      <dependency><groupId>com.networknt</groupId><artifactId>json-schema-validator</artifactId><version>${json.schema.version}</version></dependency>
      <dependency><groupId>com.google.re2j</groupId><artifactId>re2j</artifactId><version>${re2j.version}</version></dependency>
      <dependency><groupId>com.google.zxing</groupId><artifactId>core</artifactId><version>${zxing.version}</version></dependency>
      <dependency><groupId>org.antlr</groupId><artifactId>antlr4-runtime</artifactId><version>${antlr.version}</version></dependency>
      <dependency><groupId>com.squareup.okhttp3</groupId><artifactId>okhttp-jvm</artifactId><version>${okhttp.version}</version></dependency>
      <dependency><groupId>org.xerial</groupId><artifactId>sqlite-jdbc</artifactId><version>${sqlite.version}</version></dependency>
      <dependency><groupId>com.squareup.okio</groupId><artifactId>okio-jvm</artifactId><version>${okio.version}</version></dependency>
      <dependency><groupId>com.exceptionfactory.jagged</groupId><artifactId>jagged-framework</artifactId><version>${jagged.version}</version></dependency>
      <dependency><groupId>com.exceptionfactory.jagged</groupId><artifactId>jagged-x25519</artifactId><version>${jagged.version}</version></dependency>
      <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId><version>${picocli.version}</version></dependency>
      <dependency><groupId>io.micrometer</groupId><artifactId>micrometer-core</artifactId><version>${micrometer.version}</version></dependency>
      <dependency><groupId>io.micrometer</groupId><artifactId>micrometer-registry-prometheus</artifactId><version>${micrometer.version}</version></dependency>
      <dependency>
        <!-- Charts as SVG only: what it has for PDF and GIF stays away. -->
        <groupId>org.knowm.xchart</groupId><artifactId>xchart</artifactId><version>${xchart.version}</version>
        <exclusions>
          <exclusion><groupId>de.rototor.pdfbox</groupId><artifactId>graphics2d</artifactId></exclusion>
          <exclusion><groupId>com.madgag</groupId><artifactId>animated-gif-lib</artifactId></exclusion>
        </exclusions>
      </dependency>
      <dependency><groupId>org.openjdk.jmh</groupId><artifactId>jmh-core</artifactId><version>${jmh.version}</version></dependency>
      <dependency><groupId>org.openjdk.jmh</groupId><artifactId>jmh-generator-annprocess</artifactId><version>${jmh.version}</version></dependency>
      <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><version>${assertj.version}</version></dependency>
      <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><version>${awaitility.version}</version></dependency>
      <dependency><groupId>net.jqwik</groupId><artifactId>jqwik</artifactId><version>${jqwik.version}</version></dependency>
      <dependency><groupId>com.code-intelligence</groupId><artifactId>jazzer-junit</artifactId><version>${jazzer.version}</version></dependency>
      <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit-junit5</artifactId><version>${archunit.version}</version></dependency>
      <dependency><groupId>com.google.jimfs</groupId><artifactId>jimfs</artifactId><version>${jimfs.version}</version></dependency>
      <dependency><groupId>com.standardwebhooks</groupId><artifactId>standardwebhooks</artifactId><version>${standardwebhooks.version}</version></dependency>
      <dependency><groupId>dnsjava</groupId><artifactId>dnsjava</artifactId><version>${dnsjava.version}</version></dependency>
      <dependency><groupId>org.shredzone.acme4j</groupId><artifactId>acme4j-client</artifactId><version>${acme4j.version}</version></dependency>
      <dependency><groupId>org.yaml</groupId><artifactId>snakeyaml</artifactId><version>${snakeyaml.version}</version></dependency>
      <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId><version>${jspecify.version}</version></dependency>
      <!-- Pins that make the dependencies converge. -->
      <dependency><groupId>org.scala-lang</groupId><artifactId>scala-library</artifactId><version>2.13.18</version></dependency>
      <dependency><groupId>org.scala-lang</groupId><artifactId>scala-reflect</artifactId><version>2.13.18</version></dependency>
      <dependency><groupId>com.typesafe</groupId><artifactId>config</artifactId><version>1.4.10</version></dependency>
      <dependency><groupId>com.typesafe</groupId><artifactId>ssl-config-core_2.13</artifactId><version>0.7.2</version></dependency>
      <dependency><groupId>org.reactivestreams</groupId><artifactId>reactive-streams</artifactId><version>1.0.4</version></dependency>
      <dependency><groupId>org.jetbrains.kotlin</groupId><artifactId>kotlin-stdlib</artifactId><version>2.5.0</version></dependency>
    </dependencies>
  </dependencyManagement>

  <build>
    <resources>
      <resource><directory>src/main/resources</directory></resource>
      <resource>
        <!-- Each jar carries the license. -->
        <directory>${maven.multiModuleProjectDirectory}</directory>
        <targetPath>META-INF</targetPath>
        <includes><include>LICENSE</include><include>NOTICE</include></includes>
      </resource>
    </resources>
    <pluginManagement>
      <plugins>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-clean-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-resources-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-jar-plugin</artifactId><version>3.5.1</version>
          <configuration>
            <archive>
              <!-- The program reads its version there. -->
              <manifest><addDefaultImplementationEntries>true</addDefaultImplementationEntries></manifest>
              <manifestEntries><Automatic-Module-Name>${module.name}</Automatic-Module-Name></manifestEntries>
            </archive>
          </configuration>
        </plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-install-plugin</artifactId><version>3.2.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-deploy-plugin</artifactId><version>3.2.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-dependency-plugin</artifactId><version>3.11.0</version></plugin>
        <plugin>
          <!-- Of a signed library the JVM keeps no class in its archive, and checks thousands of digests at each start of each process. Maven has
               checked what it got. Of a JCA provider only Oracle's own JDK wants the signature; it uses its own ciphers then. -->
          <groupId>org.apache.maven.plugins</groupId><artifactId>maven-antrun-plugin</artifactId><version>3.2.0</version>
          <dependencies>
            <dependency><groupId>org.ow2.asm</groupId><artifactId>asm</artifactId><version>${asm.version}</version></dependency>
          </dependencies>
          <executions>
            <execution>
              <!-- A library of an earlier build would be used beside its new version. -->
              <id>no-former-libraries</id>
              <phase>${distribution.cleanup.phase}</phase>
              <goals><goal>run</goal></goals>
              <configuration><target><delete dir="${project.build.directory}/dist/lib"/></target></configuration>
            </execution>
            <execution>
              <id>libraries-without-signatures</id>
              <phase>${distribution.phase}</phase>
              <goals><goal>run</goal></goals>
              <configuration>
                <target>
                  <macrodef name="without-signature">
                    <attribute name="library"/>
                    <sequential>
                      <move file="${project.build.directory}/dist/lib/@{library}.jar"
                            tofile="${project.build.directory}/signed/@{library}.jar"/>
                      <jar destfile="${project.build.directory}/dist/lib/@{library}.jar" modificationtime="${project.build.outputTimestamp}">
                        <manifest><attribute name="Multi-Release" value="true"/></manifest>
                        <zipfileset src="${project.build.directory}/signed/@{library}.jar" excludes="META-INF/*.SF,META-INF/*.RSA,META-INF/*.DSA,META-INF/*.EC"/>
                      </jar>
                    </sequential>
                  </macrodef>
                  <without-signature library="bcprov-jdk18on-${bouncycastle.version}"/>
                  <without-signature library="bcpkix-jdk18on-${bouncycastle.version}"/>
                  <without-signature library="bcutil-jdk18on-${bouncycastle.version}"/>
                  <without-signature library="AmazonCorrettoCryptoProvider-${corretto.crypto.version}-${corretto.crypto.platform}"/>
                </target>
              </configuration>
            </execution>
            <execution>
              <!-- Nor does it keep picocli's classes, which are compiled for Java 5. -->
              <id>picocli-for-the-archive</id>
              <phase>${distribution.phase}</phase>
              <goals><goal>run</goal></goals>
              <configuration>
                <target>
                  <java sourcefile="${maven.multiModuleProjectDirectory}/packaging/NewerBytecode.java" jvm="${java.home}/bin/java" fork="true" failonerror="true">
                    <jvmarg line="-XX:TieredStopAtLevel=1"/>
                    <classpath refid="maven.plugin.classpath"/>
                    <arg file="${info.picocli:picocli:jar}"/>
                    <arg file="${project.build.directory}/dist/lib/picocli-${picocli.version}.jar"/>
                  </java>
                </target>
              </configuration>
            </execution>
          </executions>
        </plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-assembly-plugin</artifactId><version>3.8.0</version></plugin>
        <plugin>
          <!-- The SBOM of a release: packaging/release/sbom.sh -->
          <groupId>org.cyclonedx</groupId><artifactId>cyclonedx-maven-plugin</artifactId><version>2.9.3</version>
          <configuration>
            <projectType>application</projectType>
            <outputFormat>json</outputFormat>
            <includeProvidedScope>false</includeProvidedScope>
            <skipNotDeployed>false</skipNotDeployed>
            <skipAttach>true</skipAttach>
          </configuration>
        </plugin>
        <plugin>
          <!-- ANTLR needs ICU, a download of 14 MB, only to build itself. -->
          <groupId>org.antlr</groupId><artifactId>antlr4-maven-plugin</artifactId><version>${antlr.version}</version>
          <dependencies><dependency><groupId>org.antlr</groupId><artifactId>antlr4</artifactId><version>${antlr.version}</version><exclusions><exclusion><groupId>com.ibm.icu</groupId><artifactId>icu4j</artifactId></exclusion></exclusions></dependency></dependencies>
        </plugin>
        <plugin>
          <groupId>org.xolstice.maven.plugins</groupId><artifactId>protobuf-maven-plugin</artifactId><version>0.6.1</version>
          <configuration><checkStaleness>true</checkStaleness><protocArtifact>com.google.protobuf:protoc:${protobuf.version}:exe:${os.detected.classifier}</protocArtifact></configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId><artifactId>maven-surefire-plugin</artifactId><version>${surefire.version}</version>
          <configuration>
            <!-- The quick tests mostly wait for sockets and timers, so more of them run than there are cores. One JVM for all of them loads and compiles the
            product once. -->
            <forkCount>1</forkCount>
            <excludedGroups>${test.excluded}</excludedGroups>
            <properties>
              <configurationParameters>
                junit.jupiter.execution.parallel.mode.classes.default=concurrent
                junit.jupiter.execution.parallel.config.fixed.parallelism=6
                junit.jupiter.execution.parallel.config.fixed.max-pool-size=6
                ${test.order}
              </configurationParameters>
            </properties>
            <argLine>@{argLine} ${test.jvm.options} ${surefire.jvm.extra}</argLine>
            <trimStackTrace>false</trimStackTrace>
            <!-- The tests report by themselves: the package io.zitipekko.transport.report. -->
            <printSummary>false</printSummary>
            <!-- The factor is for Pekko's classic test kit. TestSettings has the timeouts of the typed one. -->
            <systemPropertyVariables><logback.configurationFile>logback-test.xml</logback.configurationFile><pekko.test.timefactor>5</pekko.test.timefactor><pekko.fail-mixed-versions>off</pekko.fail-mixed-versions><ziti.test.patience>${test.patience}</ziti.test.patience><ziti.test.poll>20</ziti.test.poll>
              <ziti.test.root>${maven.multiModuleProjectDirectory}</ziti.test.root><ziti.test.echo>${test.echo}</ziti.test.echo><ziti.test.selector>test</ziti.test.selector></systemPropertyVariables>
          </configuration>
        </plugin>
        <plugin>
          <!-- Tests of whole networks, named *IT: they run in 'mvn verify', with the settings of the others. -->
          <groupId>org.apache.maven.plugins</groupId><artifactId>maven-failsafe-plugin</artifactId><version>${surefire.version}</version>
          <configuration>
            <!-- A command without an invocation must not reach the logins of whoever runs the tests. -->
            <environmentVariables><ZITI_CONFIG_DIR>${project.build.directory}/logins</ZITI_CONFIG_DIR></environmentVariables>
            <classesDirectory>${project.build.outputDirectory}</classesDirectory>
            <!-- Failsafe does not read this property by itself, and warns of a parameter with its name. -->
            <skip>${skipTests}</skip>
            <!-- These tests mostly wait for elections and timers. Each JVM runs one class at a time, because some classes count threads and memory.
                 A class whose tests share nothing runs four of them at a time, by @Execution. -->
            <forkCount>${test.jvms}</forkCount>
            <excludedGroups>${test.excluded}</excludedGroups>
            <properties><configurationParameters>${test.order}</configurationParameters></properties>
            <printSummary>false</printSummary>
            <!-- Each log has buffers of 8 MB outside the heap. Of the many that these tests start in one JVM, Pekko's streams keep some after their end. -->
            <argLine>@{argLine} ${test.jvm.options} -XX:MaxDirectMemorySize=4g ${surefire.jvm.extra}</argLine>
            <trimStackTrace>false</trimStackTrace>
            <systemPropertyVariables><logback.configurationFile>logback-test.xml</logback.configurationFile><pekko.test.timefactor>5</pekko.test.timefactor><pekko.fail-mixed-versions>off</pekko.fail-mixed-versions><ziti.test.patience>${test.patience}</ziti.test.patience>
              <ziti.test.root>${maven.multiModuleProjectDirectory}</ziti.test.root><ziti.test.echo>${test.echo}</ziti.test.echo><ziti.test.selector>it.test</ziti.test.selector></systemPropertyVariables>
          </configuration>
          <executions><execution><id>whole-networks</id><goals><goal>integration-test</goal><goal>verify</goal></goals></execution></executions>
        </plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-compiler-plugin</artifactId><version>3.16.0</version>
        <configuration>
          <parameters>true</parameters>
          <showWarnings>true</showWarnings>
          <!-- The JVM would link each text that is joined with '+' at its first use, which takes a new node a tenth of a second. -->
          <compilerArgs><arg>-XDstringConcat=inline</arg></compilerArgs>
        </configuration>
        <!-- Error Prone takes four times as long as the compiler. So it runs with -Pfull only, and with classes of its own, so that an earlier build
             cannot make it skip a file. Each run loads it anew, so the two modules tests/static* check most modules together. The goal 'compile' would publish these classes in place of the jar. -->
        <executions>
          <execution>
            <id>checked-main</id>
            <phase>${checked.phase}</phase>
            <goals><goal>testCompile</goal></goals>
            <configuration>
              <compileSourceRoots><root>${project.basedir}/src/main/java</root></compileSourceRoots>
              <outputDirectory>${project.build.directory}/checked-main</outputDirectory>
              <proc>none</proc>
              <annotationProcessorPaths combine.self="override">
                <path><groupId>com.google.errorprone</groupId><artifactId>error_prone_core</artifactId><version>${errorprone.version}</version></path>
                <path><groupId>com.uber.nullaway</groupId><artifactId>nullaway</artifactId><version>${nullaway.version}</version></path>
              </annotationProcessorPaths>
              <compilerArgs>
                <arg>-XDcompilePolicy=simple</arg>
                <arg>--should-stop=ifError=FLOW</arg>
                <arg>${error.prone} -Xep:NullAway:ERROR -XepOpt:NullAway:OnlyNullMarked=true</arg>
              </compilerArgs>
            </configuration>
          </execution>
          <execution>
            <!-- .ci/run calls it while it waits for the probes: mvn test-compile compiler:testCompile@checked-tests -->
            <id>checked-tests</id>
            <phase>none</phase>
            <goals><goal>testCompile</goal></goals>
            <configuration>
              <compileSourceRoots><root>${project.basedir}/src/test/java</root></compileSourceRoots>
              <outputDirectory>${project.build.directory}/checked-tests</outputDirectory>
              <proc>none</proc>
              <annotationProcessorPaths combine.self="override">
                <path><groupId>com.google.errorprone</groupId><artifactId>error_prone_core</artifactId><version>${errorprone.version}</version></path>
                <path><groupId>com.uber.nullaway</groupId><artifactId>nullaway</artifactId><version>${nullaway.version}</version></path>
              </annotationProcessorPaths>
              <compilerArgs>
                <arg>-XDcompilePolicy=simple</arg>
                <arg>--should-stop=ifError=FLOW</arg>
                <arg>${error.prone} -Xep:NullAway:OFF -XepOpt:NullAway:OnlyNullMarked=true</arg>
              </compilerArgs>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-enforcer-plugin</artifactId><version>3.8.0</version>
        <executions>
          <execution>
            <id>java-and-maven</id>
            <inherited>false</inherited>
            <phase>${enforcer.phase}</phase>
            <goals><goal>enforce</goal></goals>
            <configuration>
              <rules>
                <requireMavenVersion><version>[3.10.0,)</version><message>Maven ${maven.version} found, 3.10 or newer is needed: use ./mvnw</message></requireMavenVersion>
                <requireJavaVersion><version>[25,)</version><message>Java ${java.version} found, 25 or newer is needed: install OpenJDK 25, or set JAVA_HOME</message></requireJavaVersion>
              </rules>
            </configuration>
          </execution>
          <execution>
            <id>one-version-of-everything</id>
            <phase>${convergence.phase}</phase>
            <goals><goal>enforce</goal></goals>
            <configuration>
              <rules>
                <dependencyConvergence/>
                <bannedDependencies>
                  <excludes>
                    <exclude>org.apache.pekko:pekko-actor_2.13:(,${pekko.version})</exclude>
                    <exclude>org.apache.pekko:pekko-actor_2.13:(${pekko.version},)</exclude>
                    <exclude>org.apache.pekko:pekko-stream_2.13:(,${pekko.version})</exclude>
                    <exclude>org.apache.pekko:pekko-discovery_2.13</exclude>
                    <exclude>org.apache.pekko:*_3</exclude>
                  </excludes>
                  <message>One Pekko version only: the actor system refuses to start on a mixture (design/decisions/0002-versions.md)</message>
                </bannedDependencies>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>com.diffplug.spotless</groupId><artifactId>spotless-maven-plugin</artifactId><version>${spotless.version}</version>
        <configuration>
          <java>
            <includes><include>src/main/java/**/*.java</include><include>src/test/java/**/*.java</include><include>examples/*/src/**/*.java</include></includes>
            <!-- It also removes unused imports. -->
            <palantirJavaFormat><version>${formatter.version}</version></palantirJavaFormat>
            <trimTrailingWhitespace/>
            <endWithNewline/>
          </java>
        </configuration>
        <executions><execution><id>format</id><phase>${analysis.phase}</phase><goals><goal>check</goal></goals></execution></executions>
      </plugin>
      <plugin>
        <!-- Published POMs have the version itself in place of its name, and need no parent. -->
        <groupId>org.codehaus.mojo</groupId><artifactId>flatten-maven-plugin</artifactId><version>${flatten.version}</version>
        <configuration><flattenMode>ossrh</flattenMode><updatePomFile>true</updatePomFile><outputDirectory>${project.build.directory}</outputDirectory></configuration>
        <executions><execution><id>published-pom</id><phase>${flatten.phase}</phase><goals><goal>flatten</goal></goals></execution></executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <!-- Fixtures for the tests of other modules. Maven wants this jar even where tests are skipped. -->
            <id>fixtures</id>
            <phase>${fixtures.phase}</phase>
            <goals><goal>test-jar</goal></goals>
            <configuration><skip>false</skip></configuration>
          </execution>
        </executions>
      </plugin>
      <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-surefire-plugin</artifactId></plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- Adds static analysis, and the tests that need root, processes of their own or other programs: those with the tag 'full', and tests/machine. Also adds those with the tag 'slow'. -->
      <id>full</id>
      <properties><analysis.phase>pre-integration-test</analysis.phase><test.excluded>nightly</test.excluded><full.skipped>false</full.skipped></properties>
    </profile>
    <profile>
      <!-- The first build of ./ziti-pekko downloads only what the program needs. Maven also downloads what it is told to skip, so these steps
           get no phase, and each module of the program has its tests' dependencies in a profile that this property turns off. -->
      <id>program-only</id>
      <activation><property><name>program.only</name></property></activation>
      <properties><enforcer.phase>none</enforcer.phase><flatten.phase>none</flatten.phase><licenses.phase>none</licenses.phase><jars.compressed>false</jars.compressed></properties>
      <build><plugins>
        <plugin><artifactId>maven-surefire-plugin</artifactId><executions><execution><id>default-test</id><phase>none</phase></execution></executions></plugin>
        <plugin><artifactId>maven-jar-plugin</artifactId><configuration><archive><compress>${jars.compressed}</compress></archive></configuration><executions><execution><id>fixtures</id><phase>none</phase></execution></executions></plugin>
      </plugins></build>
    </profile>
    <profile>
      <!-- Each step adds two lines to the output, even if it has nothing to do. -->
      <id>no-test-resources</id>
      <activation><file><missing>${basedir}/src/test/resources</missing></file></activation>
      <build><plugins>
        <plugin><artifactId>maven-resources-plugin</artifactId><executions><execution><id>default-testResources</id><phase>none</phase></execution></executions></plugin>
      </plugins></build>
    </profile>
    <profile>
      <!-- The same for a module without tests of its own. -->
      <id>no-tests</id>
      <activation><file><missing>${basedir}/src/test</missing></file></activation>
      <build><plugins>
        <plugin><artifactId>maven-compiler-plugin</artifactId><executions><execution><id>default-testCompile</id><phase>none</phase></execution></executions></plugin>
        <plugin><artifactId>maven-surefire-plugin</artifactId><executions><execution><id>default-test</id><phase>none</phase></execution></executions></plugin>
      </plugins></build>
    </profile>
    <profile>
      <!-- A test that -Dtest names runs alone, without -Pfull too, and shows its output. -->
      <id>named-test</id>
      <activation><property><name>test</name></property></activation>
      <properties><test.excluded>nightly</test.excluded><test.echo>true</test.echo><it.test>none</it.test></properties>
    </profile>
    <profile>
      <!-- So does one that -Dit.test names. -->
      <id>named-it</id>
      <activation><property><name>it.test</name></property></activation>
      <properties><test.excluded>nightly</test.excluded><test.echo>true</test.echo><test>none</test><full.skipped>false</full.skipped></properties>
    </profile>
    <profile>
      <!-- mvn verify -Dziti.order=SEED shuffles the classes, and the methods of each class that declares no order. -->
      <id>shuffled</id>
      <activation><property><name>ziti.order</name></property></activation>
      <properties>
        <failsafe.runOrder>random</failsafe.runOrder>
        <failsafe.runOrder.random.seed>${ziti.order}</failsafe.runOrder.random.seed>
        <test.order>
          junit.jupiter.testclass.order.default=org.junit.jupiter.api.ClassOrderer$Random
          junit.jupiter.testmethod.order.default=org.junit.jupiter.api.MethodOrderer$Random
          junit.jupiter.execution.order.random.seed=${ziti.order}
        </test.order>
      </properties>
    </profile>
    <profile>
      <!-- The libraries for applications, with sources and documentation: ./ziti-pekko package maven -->
      <id>published</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId><artifactId>maven-source-plugin</artifactId><version>3.5.0</version>
            <executions><execution><id>sources</id><phase>package</phase><goals><goal>jar-no-fork</goal></goals></execution></executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId><artifactId>maven-javadoc-plugin</artifactId><version>3.12.0</version>
            <configuration><doclint>none</doclint><quiet>true</quiet><notimestamp>true</notimestamp><detectOfflineLinks>false</detectOfflineLinks></configuration>
            <executions><execution><id>documentation</id><phase>package</phase><goals><goal>jar</goal></goals></execution></executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- Signatures for Maven Central: design/releasing.md -->
      <id>signed</id>
      <activation><property><name>gpg.keyname</name></property></activation>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId><artifactId>maven-gpg-plugin</artifactId><version>3.2.8</version>
            <configuration><skip>${maven.deploy.skip}</skip></configuration>
            <executions><execution><id>signatures</id><phase>verify</phase><goals><goal>sign</goal></goals></execution></executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <id>linux-on-arm</id>
      <activation><os><name>linux</name><arch>aarch64</arch></os></activation>
      <properties><corretto.crypto.platform>linux-aarch_64</corretto.crypto.platform></properties>
    </profile>
    <profile>
      <id>mac-on-arm</id>
      <activation><os><family>mac</family><arch>aarch64</arch></os></activation>
      <properties><corretto.crypto.platform>osx-aarch_64</corretto.crypto.platform></properties>
    </profile>
    <profile>
      <id>mac-on-intel</id>
      <activation><os><family>mac</family><arch>x86_64</arch></os></activation>
      <properties><corretto.crypto.platform>osx-x86_64</corretto.crypto.platform></properties>
    </profile>
    <profile>
      <!-- Fuzzes every decoder, one JVM for each, and runs no other test: mvn -Pfuzz verify [-Dfuzz.duration=10m]. design/testing.md, section Fuzzing. -->
      <id>fuzz</id>
      <properties><skipTests>true</skipTests></properties>
    </profile>
    <profile>
      <!-- Kills and cuts off members of the Raft log for some 40 minutes, and runs no other test: mvn -Pfaults -pl tests/network -am verify [-Dziti.seed=7]. design/benchmarks.md, section Fault injection. -->
      <id>faults</id>
      <!-- Each restart of a member leaves something in this one JVM. -->
      <properties><test.excluded/><ziti.faults>500</ziti.faults><surefire.jvm.extra>-Xmx5g -XX:MaxDirectMemorySize=12g</surefire.jvm.extra></properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId><artifactId>maven-surefire-plugin</artifactId>
            <configuration><skipTests>true</skipTests></configuration>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId><artifactId>maven-failsafe-plugin</artifactId>
            <configuration>
              <includes><include>**/SeededFaultsIT.java</include></includes>
              <systemPropertyVariables combine.children="append"><ziti.faults>${ziti.faults}</ziti.faults></systemPropertyVariables>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- Writes the class path of each module's tests, with PIT on it, for tests/system/mutation.sh. -->
      <id>mutation</id>
      <!-- PIT's own libraries need not converge with the product's. -->
      <properties><pitest.version>1.31.0</pitest.version><pitest.junit5.version>1.2.3</pitest.junit5.version><enforcer.skip>true</enforcer.skip></properties>
      <dependencies>
        <dependency><groupId>org.pitest</groupId><artifactId>pitest-command-line</artifactId><version>${pitest.version}</version><scope>test</scope></dependency>
        <dependency><groupId>org.pitest</groupId><artifactId>pitest-junit5-plugin</artifactId><version>${pitest.junit5.version}</version><scope>test</scope></dependency>
        <dependency><groupId>org.junit.platform</groupId><artifactId>junit-platform-launcher</artifactId><scope>test</scope></dependency>
      </dependencies>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId><artifactId>maven-dependency-plugin</artifactId>
            <executions>
              <execution>
                <id>mutation</id>
                <phase>test-compile</phase>
                <goals><goal>build-classpath</goal></goals>
                <configuration><outputFile>${project.build.directory}/mutation.classpath</outputFile></configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
