<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.zitipekko</groupId><artifactId>ziti-pekko</artifactId><version>${revision}</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>ziti-pekko-junit</artifactId>
  <name>ziti-pekko junit: a network in memory, for tests</name>
  <description>A JUnit extension that stands for a ziti-pekko network in an application's tests</description>
  <properties>
    <module.name>io.zitipekko.junit</module.name>
    <maven.deploy.skip>false</maven.deploy.skip>
    <maven.source.skip>false</maven.source.skip>
    <maven.javadoc.skip>false</maven.javadoc.skip>
  </properties>
  <dependencies>
    <dependency><groupId>io.zitipekko</groupId><artifactId>ziti-pekko-sdk</artifactId></dependency>
    <!-- The application brings these, in its own versions. -->
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter-api</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-test</artifactId><version>${spring.boot.version}</version><scope>provided</scope></dependency>
  </dependencies>
</project>
