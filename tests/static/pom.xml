<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.zitipekko</groupId><artifactId>ziti-pekko-tests</artifactId><version>${revision}</version></parent>
  <artifactId>ziti-pekko-tests-static</artifactId>
  <name>ziti-pekko tests: the manual, Error Prone, the architecture and the surface of the SDK</name>
  <properties><checked.phase>${analysis.phase}</checked.phase><skipITs>${full.skipped}</skipITs></properties>
  <dependencies>
    <dependency><groupId>io.zitipekko</groupId><artifactId>ziti-pekko-cli</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit-junit5</artifactId><scope>test</scope></dependency>
    <!-- So that Maven begins the longer modules first. -->
    <dependency><groupId>io.zitipekko</groupId><artifactId>ziti-pekko-tests-support</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.soabase.record-builder</groupId><artifactId>record-builder-core</artifactId><scope>test</scope></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-compiler-plugin</artifactId>
        <executions>
          <execution>
            <id>checked-main</id>
            <configuration>
              <compileSourceRoots>
                <root>${project.basedir}/../../api/src/main/java</root>
                <root>${project.basedir}/../../api/client/src/main/java</root>
                <root>${project.basedir}/../../gateway/src/main/java</root>
                <root>${project.basedir}/../../cluster-config/node/src/main/java</root>
                <root>${project.basedir}/../../cluster-config/tunneler-service/src/main/java</root>
                <root>${project.basedir}/../../cli/src/main/java</root>
              </compileSourceRoots>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
