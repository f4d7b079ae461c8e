<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.zitipekko</groupId><artifactId>ziti-pekko-tests</artifactId><version>${revision}</version></parent>
  <artifactId>ziti-pekko-tests-sdk</artifactId>
  <name>ziti-pekko tests: the SDK with only the libraries that an application has</name>
  <properties>
    <test.patience>25</test.patience>
    <!-- These tests use the JDK's cryptography, as applications do. Only the second compiler makes its AES-GCM quick, so it gets the hottest code. -->
    <surefire.jvm.extra>-XX:TieredStopAtLevel=4 -XX:Tier4InvocationThreshold=50000 -XX:Tier4MinInvocationThreshold=6000 -XX:Tier4CompileThreshold=150000 -XX:Tier4BackEdgeThreshold=400000</surefire.jvm.extra>
  </properties>
  <dependencies>
    <dependency><groupId>io.zitipekko</groupId><artifactId>ziti-pekko-sdk</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.zitipekko</groupId><artifactId>ziti-pekko-sdk</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.zitipekko</groupId><artifactId>ziti-pekko-transport</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>org.apache.pekko</groupId><artifactId>pekko-actor-testkit-typed_${scala.binary}</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.bouncycastle</groupId><artifactId>bcpkix-jdk18on</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.zitipekko</groupId><artifactId>ziti-pekko-messages</artifactId><scope>test</scope></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>
