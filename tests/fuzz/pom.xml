<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.zitipekko</groupId><artifactId>ziti-pekko-tests</artifactId><version>${revision}</version></parent>
  <artifactId>ziti-pekko-tests-fuzz</artifactId>
  <name>ziti-pekko tests: every decoder against hostile bytes</name>
  <properties><fuzz.phase>pre-integration-test</fuzz.phase>
    <!-- To replay the seeds, Jazzer need not rewrite a thousand classes. -->
    <fuzz.hooks>false</fuzz.hooks>
  </properties>
  <dependencies>
    <dependency><groupId>io.zitipekko</groupId><artifactId>ziti-pekko-cli</artifactId></dependency>
    <dependency><groupId>io.zitipekko</groupId><artifactId>ziti-pekko-model</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.zitipekko</groupId><artifactId>ziti-pekko-controller</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.zitipekko</groupId><artifactId>ziti-pekko-router</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>org.apache.pekko</groupId><artifactId>pekko-actor-testkit-typed_${scala.binary}</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.code-intelligence</groupId><artifactId>jazzer-junit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.google.jimfs</groupId><artifactId>jimfs</artifactId><scope>test</scope></dependency>
    <!-- So that Maven begins the longer modules first. -->
    <dependency><groupId>io.zitipekko</groupId><artifactId>ziti-pekko-tests-support</artifactId><type>test-jar</type><scope>test</scope></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-surefire-plugin</artifactId>
        <!-- Jazzer fuzzes one target at a time. -->
        <configuration><systemPropertyVariables><jazzer.hooks>${fuzz.hooks}</jazzer.hooks></systemPropertyVariables>
          <properties combine.self="override"><configurationParameters>junit.jupiter.execution.parallel.enabled=false</configurationParameters></properties></configuration>
        <!-- 'mvn test' is the quick loop: the seeds run in 'mvn verify'. -->
        <executions><execution><id>default-test</id><phase>${fuzz.phase}</phase></execution></executions>
      </plugin>
    </plugins>
  </build>
  <profiles>
    <profile>
      <id>fuzz</id>
      <properties>
        <fuzz.duration>2m</fuzz.duration><fuzz.phase>test</fuzz.phase><fuzz.hooks>true</fuzz.hooks>
        <!-- Without verification, classes that Jazzer has instrumented can crash the JVM in a garbage collection. -->
        <surefire.jvm.extra>-XX:+BytecodeVerificationRemote</surefire.jvm.extra>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId><artifactId>maven-surefire-plugin</artifactId>
            <configuration>
              <skipTests>false</skipTests>
              <!-- A process of libFuzzer's fuzzes one target. -->
              <forkCount>2</forkCount>
              <reuseForks>false</reuseForks>
              <environmentVariables>
                <JAZZER_FUZZ>1</JAZZER_FUZZ>
                <JAZZER_MAX_DURATION>${fuzz.duration}</JAZZER_MAX_DURATION>
                <JAZZER_INSTRUMENTATION_INCLUDES>io.zitipekko.**:com.nimbusds.**</JAZZER_INSTRUMENTATION_INCLUDES>
              </environmentVariables>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
