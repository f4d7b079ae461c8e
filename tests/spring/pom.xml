<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.zitipekko</groupId><artifactId>ziti-pekko-tests</artifactId><version>${revision}</version></parent>
  <artifactId>ziti-pekko-tests-spring</artifactId>
  <name>ziti-pekko tests: a Spring Boot application as a service</name>
  <!-- The application and the controller share a JVM here, so both use the Micrometer that this Spring Boot brings. -->
  <properties><micrometer.version>1.15.12</micrometer.version></properties>
  <dependencies>
    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-web</artifactId><version>${spring.boot.version}</version><scope>test</scope></dependency>
    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-actuator</artifactId><version>${spring.boot.version}</version><scope>test</scope></dependency>
    <dependency><groupId>io.zitipekko</groupId><artifactId>ziti-pekko-spring-boot-starter</artifactId><version>${project.version}</version><scope>test</scope></dependency>
    <dependency><groupId>io.zitipekko</groupId><artifactId>ziti-pekko-spring-boot-starter</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.zitipekko</groupId><artifactId>ziti-pekko-tests-support</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.opentelemetry</groupId><artifactId>opentelemetry-sdk-testing</artifactId><scope>test</scope></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-failsafe-plugin</artifactId>
        <executions>
          <execution>
            <!-- The same compiled classes and all their tests once more, with the libraries of Spring Boot 4 in place of those of 3. -->
            <id>spring-boot-4</id>
            <phase>pre-integration-test</phase>
            <!-- It shares its summary with the other run, whose goal 'verify' judges both. -->
            <goals><goal>integration-test</goal></goals>
            <configuration>
              <includes><include>**/*Test.java</include><include>**/*IT.java</include></includes>
              <dependenciesToScan><dependency>io.zitipekko:ziti-pekko-spring-boot-starter:test-jar</dependency></dependenciesToScan>
              <classpathDependencyExcludes>org.springframework*:*,org.apache.tomcat.embed:*,jakarta.annotation:*,io.micrometer:*,ch.qos.logback:*,org.apache.logging.log4j:*,org.yaml:*</classpathDependencyExcludes>
              <additionalClasspathDependencies>
                <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-webmvc</artifactId><version>${spring.boot4.version}</version></dependency>
                <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-actuator</artifactId><version>${spring.boot4.version}</version></dependency>
              </additionalClasspathDependencies>
              <systemPropertyVariables combine.children="append"><spring.boot.wanted>${spring.boot4.version}</spring.boot.wanted></systemPropertyVariables>
              <reportsDirectory>${project.build.directory}/failsafe-reports/spring-boot-4</reportsDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
