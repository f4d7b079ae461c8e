<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.zitipekko</groupId><artifactId>ziti-pekko-tests</artifactId><version>${revision}</version></parent>
  <artifactId>ziti-pekko-tests-support</artifactId>
  <name>ziti-pekko tests: the network fixture and the command runner</name>
  <properties><fixtures.phase>package</fixtures.phase></properties>
  <!-- Without the scope 'test', so that the modules that use the fixtures get these too. -->
  <dependencies>
    <dependency><groupId>io.zitipekko</groupId><artifactId>ziti-pekko-cli</artifactId></dependency>
    <dependency><groupId>io.zitipekko</groupId><artifactId>ziti-pekko-transport</artifactId><type>test-jar</type></dependency>
    <dependency><groupId>io.zitipekko</groupId><artifactId>ziti-pekko-node</artifactId><type>test-jar</type></dependency>
    <dependency><groupId>io.zitipekko</groupId><artifactId>ziti-pekko-tests-provider</artifactId><type>test-jar</type></dependency>
  </dependencies>
</project>
