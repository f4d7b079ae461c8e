<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.zitipekko</groupId><artifactId>ziti-pekko-tests</artifactId><version>${revision}</version></parent>
  <artifactId>ziti-pekko-tests-machine</artifactId>
  <name>ziti-pekko tests: namespaces, processes and PKCS #11 tokens</name>
  <!-- A single JVM would get all classes at once, and overlap them. -->
  <properties><test.jvms>3</test.jvms><skipITs>${full.skipped}</skipITs></properties>
  <dependencies>
    <!-- So that Maven runs these modules first. Beside their many threads, a new process would get a tenth of a core. -->
    <dependency><groupId>io.zitipekko</groupId><artifactId>ziti-pekko-tests-network</artifactId><version>${project.version}</version><type>pom</type><scope>test</scope></dependency>
    <dependency><groupId>io.zitipekko</groupId><artifactId>ziti-pekko-tests-stacks</artifactId><version>${project.version}</version><type>pom</type><scope>test</scope></dependency>
    <dependency><groupId>io.zitipekko</groupId><artifactId>ziti-pekko-tests-support</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.zitipekko</groupId><artifactId>ziti-pekko-model</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.zitipekko</groupId><artifactId>ziti-pekko-fleet</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.zitipekko</groupId><artifactId>ziti-pekko-controller</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.zitipekko</groupId><artifactId>ziti-pekko-tunneler</artifactId><type>test-jar</type><scope>test</scope></dependency>
  </dependencies>
</project>
