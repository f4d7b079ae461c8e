<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.zitipekko</groupId><artifactId>ziti-pekko</artifactId><version>${revision}</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>ziti-pekko-bodies</artifactId>
  <name>ziti-pekko bodies: the requests and responses of our own routes</name>
  <properties><module.name>io.zitipekko.bodies</module.name></properties>
  <dependencies>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <!-- For the reasons. -->
    <dependency><groupId>io.zitipekko</groupId><artifactId>ziti-pekko-transport</artifactId></dependency>
    <!-- Annotations for the build alone. -->
    <dependency><groupId>io.soabase.record-builder</groupId><artifactId>record-builder-core</artifactId><scope>provided</scope></dependency>
  </dependencies>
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
    </plugins>
  </build>
</project>
