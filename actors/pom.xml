<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.zitipekko</groupId><artifactId>ziti-pekko</artifactId><version>${revision}</version></parent>
  <artifactId>ziti-pekko-actors</artifactId>
  <name>ziti-pekko actors: the logic of controller, router and tunneler</name>
  <packaging>pom</packaging>
  <modules>
    <module>model</module>
    <module>fleet</module>
    <module>controller</module>
    <module>tunneler</module>
    <module>router</module>
  </modules>
  <dependencies>
    <dependency><groupId>software.amazon.cryptools</groupId><artifactId>AmazonCorrettoCryptoProvider</artifactId><classifier>${corretto.crypto.platform}</classifier><scope>test</scope></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-surefire-plugin</artifactId>
        <configuration><systemPropertyVariables><jqwik.tries.default>200</jqwik.tries.default></systemPropertyVariables></configuration>
      </plugin>
    </plugins>
  </build>
</project>
