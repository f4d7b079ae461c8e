<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.zitipekko</groupId><artifactId>ziti-pekko</artifactId><version>${revision}</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>ziti-pekko-http</artifactId>
  <name>ziti-pekko pekko-http: routes and clients over services</name>
  <description>Serves and calls services of a ziti-pekko or OpenZiti network with Pekko HTTP</description>
  <properties>
    <module.name>io.zitipekko.pekkohttp</module.name>
    <maven.deploy.skip>false</maven.deploy.skip>
    <maven.source.skip>false</maven.source.skip>
    <maven.javadoc.skip>false</maven.javadoc.skip>
  </properties>
  <dependencies>
    <dependency><groupId>io.zitipekko</groupId><artifactId>ziti-pekko-sdk</artifactId></dependency>
    <dependency><groupId>org.apache.pekko</groupId><artifactId>pekko-http_${scala.binary}</artifactId></dependency>
  </dependencies>
</project>
