<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.zitipekko</groupId><artifactId>ziti-pekko-actors</artifactId><version>${revision}</version></parent>
  <artifactId>ziti-pekko-router</artifactId>
  <name>ziti-pekko router: edge, links, forwarding and the tunneler</name>
  <properties><fixtures.phase>package</fixtures.phase><module.name>io.zitipekko.router</module.name></properties>
  <dependencies>
    <dependency><groupId>io.zitipekko</groupId><artifactId>ziti-pekko-model</artifactId></dependency>
    <dependency><groupId>io.zitipekko</groupId><artifactId>ziti-pekko-fleet</artifactId></dependency>
    <dependency><groupId>io.zitipekko</groupId><artifactId>ziti-pekko-tunneler</artifactId></dependency>
    <dependency><groupId>com.squareup.okhttp3</groupId><artifactId>okhttp-jvm</artifactId></dependency>
    <!-- Annotations for the build alone. -->
    <dependency><groupId>io.soabase.record-builder</groupId><artifactId>record-builder-core</artifactId><scope>provided</scope></dependency>
  </dependencies>
  <profiles><profile><id>tests</id><activation><property><name>!program.only</name></property></activation><dependencies>
    <dependency><groupId>io.zitipekko</groupId><artifactId>ziti-pekko-transport</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.zitipekko</groupId><artifactId>ziti-pekko-model</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.zitipekko</groupId><artifactId>ziti-pekko-tunneler</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>org.apache.pekko</groupId><artifactId>pekko-actor-testkit-typed_${scala.binary}</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><scope>test</scope></dependency>
  </dependencies></profile></profiles>
  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <!-- Makes a builder for each large record. -->
          <annotationProcessorPaths>
            <path><groupId>io.soabase.record-builder</groupId><artifactId>record-builder-processor</artifactId><version>${record.builder.version}</version></path>
          </annotationProcessorPaths>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-enforcer-plugin</artifactId>
        <executions>
          <execution>
            <id>no-raft-in-a-router</id>
            <phase>${enforcer.phase}</phase>
            <goals><goal>enforce</goal></goals>
            <configuration><rules><bannedDependencies><excludes><exclude>org.apache.ratis</exclude></excludes></bannedDependencies></rules></configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
