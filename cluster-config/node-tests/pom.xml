<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.zitipekko</groupId><artifactId>ziti-pekko-cluster-config</artifactId><version>${revision}</version></parent>
  <artifactId>ziti-pekko-node-tests</artifactId>
  <name>ziti-pekko node-tests: runs the ITs of node</name>
  <!-- A module waits for all tests of those that it depends on. Here the ITs of 'node' hold up none, and overlap with the build and the ITs of 'cli'. -->
  <properties><module.name>io.zitipekko.node.tests</module.name><it.basedir>${project.basedir}/../node</it.basedir></properties>
  <!-- The test dependencies of 'node', because Maven does not pass them on. -->
  <dependencies>
    <dependency><groupId>io.zitipekko</groupId><artifactId>ziti-pekko-node</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.zitipekko</groupId><artifactId>ziti-pekko-transport</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.zitipekko</groupId><artifactId>ziti-pekko-tunneler</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.zitipekko</groupId><artifactId>ziti-pekko-model</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.zitipekko</groupId><artifactId>ziti-pekko-controller</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.zitipekko</groupId><artifactId>ziti-pekko-router</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>org.apache.pekko</groupId><artifactId>pekko-actor-testkit-typed_${scala.binary}</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.opentelemetry.proto</groupId><artifactId>opentelemetry-proto</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><scope>test</scope></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <testClassesDirectory>${it.basedir}/target/test-classes</testClassesDirectory>
          <workingDirectory>${it.basedir}</workingDirectory>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
