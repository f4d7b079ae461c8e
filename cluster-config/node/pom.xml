<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.zitipekko</groupId><artifactId>ziti-pekko-cluster-config</artifactId><version>${revision}</version></parent>
  <artifactId>ziti-pekko-node</artifactId>
  <name>ziti-pekko node: config files and the assembly of nodes</name>
  <properties><fixtures.phase>package</fixtures.phase><module.name>io.zitipekko.node</module.name></properties>
  <dependencies>
    <dependency><groupId>io.zitipekko</groupId><artifactId>ziti-pekko-api</artifactId></dependency>
    <dependency><groupId>io.zitipekko</groupId><artifactId>ziti-pekko-router</artifactId></dependency>
    <dependency><groupId>io.zitipekko</groupId><artifactId>ziti-pekko-management-client</artifactId></dependency>
    <dependency><groupId>io.zitipekko</groupId><artifactId>ziti-pekko-gateway</artifactId></dependency>
    <dependency><groupId>software.amazon.cryptools</groupId><artifactId>AmazonCorrettoCryptoProvider</artifactId><classifier>${corretto.crypto.platform}</classifier></dependency>
    <dependency><groupId>io.opentelemetry</groupId><artifactId>opentelemetry-sdk-extension-autoconfigure</artifactId></dependency>
    <dependency><groupId>io.opentelemetry</groupId><artifactId>opentelemetry-exporter-otlp</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>jul-to-slf4j</artifactId></dependency>
    <dependency><groupId>com.exceptionfactory.jagged</groupId><artifactId>jagged-framework</artifactId></dependency>
    <dependency><groupId>com.exceptionfactory.jagged</groupId><artifactId>jagged-x25519</artifactId></dependency>
    <dependency><groupId>org.yaml</groupId><artifactId>snakeyaml</artifactId></dependency>
  </dependencies>
  <profiles><profile><id>tests</id><activation><property><name>!program.only</name></property></activation><dependencies>
    <dependency><groupId>io.zitipekko</groupId><artifactId>ziti-pekko-transport</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.zitipekko</groupId><artifactId>ziti-pekko-tunneler</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.zitipekko</groupId><artifactId>ziti-pekko-model</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.zitipekko</groupId><artifactId>ziti-pekko-controller</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.zitipekko</groupId><artifactId>ziti-pekko-router</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>org.apache.pekko</groupId><artifactId>pekko-actor-testkit-typed_${scala.binary}</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.opentelemetry.proto</groupId><artifactId>opentelemetry-proto</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><scope>test</scope></dependency>
  </dependencies></profile></profiles>
</project>
