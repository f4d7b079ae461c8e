<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.zitipekko</groupId><artifactId>ziti-pekko</artifactId><version>${revision}</version></parent>
  <artifactId>ziti-pekko-bom</artifactId>
  <name>ziti-pekko bom: one version for all</name>
  <description>The versions of the libraries for applications that belong together</description>
  <packaging>pom</packaging>
  <properties><maven.deploy.skip>false</maven.deploy.skip></properties>
  <dependencyManagement>
    <dependencies>
      <dependency><groupId>io.zitipekko</groupId><artifactId>ziti-pekko-sdk</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.zitipekko</groupId><artifactId>ziti-pekko-transport</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.zitipekko</groupId><artifactId>ziti-pekko-spring-boot-starter</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.zitipekko</groupId><artifactId>ziti-pekko-netty</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.zitipekko</groupId><artifactId>ziti-pekko-http</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.zitipekko</groupId><artifactId>ziti-pekko-micrometer</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.zitipekko</groupId><artifactId>ziti-pekko-junit</artifactId><version>${project.version}</version></dependency>
    </dependencies>
  </dependencyManagement>
  <build>
    <plugins>
      <plugin>
        <groupId>org.codehaus.mojo</groupId><artifactId>flatten-maven-plugin</artifactId>
        <!-- Not the versions of other people's libraries, which the parent has. -->
        <configuration><pomElements><dependencyManagement>keep</dependencyManagement><properties>remove</properties></pomElements></configuration>
      </plugin>
    </plugins>
  </build>
</project>
