<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.zitipekko</groupId><artifactId>ziti-pekko-interop</artifactId><version>${revision}</version></parent>
  <artifactId>ziti-pekko-interop-scenarios</artifactId>
  <name>ziti-pekko interop: scenarios with other people's software</name>
  <!-- The classes share one network. Each further JVM would start its own. -->
  <properties><test.jvms>1</test.jvms></properties>
  <dependencies>
    <dependency><groupId>io.zitipekko</groupId><artifactId>ziti-pekko-cli</artifactId></dependency>
    <dependency>
      <!-- Only so that it is built first: it runs in a JVM of its own, with dependencies of its own. -->
      <groupId>io.zitipekko</groupId><artifactId>ziti-pekko-interop-java-sdk-driver</artifactId><version>1</version><scope>test</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>io.zitipekko</groupId><artifactId>ziti-pekko-transport</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.zitipekko</groupId><artifactId>ziti-pekko-node</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.zitipekko</groupId><artifactId>ziti-pekko-cli</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>
