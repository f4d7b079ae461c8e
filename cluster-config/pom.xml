<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.zitipekko</groupId><artifactId>ziti-pekko</artifactId><version>${revision}</version></parent>
  <artifactId>ziti-pekko-cluster-config</artifactId>
  <name>ziti-pekko cluster-config: config files and the assembly of nodes</name>
  <packaging>pom</packaging>
  <modules>
    <module>node</module>
    <module>tunneler-service</module>
  </modules>
  <!-- Conditions of whole networks take longer. -->
  <properties><test.patience>60</test.patience></properties>
</project>
