<?xml version="1.0" encoding="UTF-8"?>
<!-- Has no parent on purpose: the parent manages versions (JNA, SLF4J, Bouncy Castle …), and OpenZiti's SDK must run on exactly what its authors resolved. -->
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>io.zitipekko</groupId>
  <artifactId>ziti-pekko-tests-java-sdk-driver</artifactId>
  <version>1</version>
  <name>ziti-pekko tests: a program on OpenZiti's own Java SDK</name>
  <properties>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.build.outputTimestamp>2026-11-22T00:00:00Z</project.build.outputTimestamp>
    <surefire.failIfNoSpecifiedTests>false</surefire.failIfNoSpecifiedTests>
    <failsafe.failIfNoSpecifiedTests>false</failsafe.failIfNoSpecifiedTests>
  </properties>
  <dependencies>
    <dependency>
      <groupId>org.openziti</groupId><artifactId>ziti</artifactId><version>0.22.8</version>
      <exclusions>
        <!-- A second, older copy of the classes of kotlinx-coroutines-core-jvm, by way of the retrofit adapter. Gradle leaves it out by itself. -->
        <exclusion><groupId>org.jetbrains.kotlinx</groupId><artifactId>kotlinx-coroutines-core</artifactId></exclusion>
        <exclusion><groupId>org.jetbrains.kotlinx</groupId><artifactId>kotlinx-coroutines-core-common</artifactId></exclusion>
      <!-- That adapter also names a version that Maven Central lacks. Below is the one that the SDK gets. -->
        <exclusion><groupId>org.jetbrains.kotlin</groupId><artifactId>kotlin-stdlib</artifactId></exclusion>
      </exclusions>
    </dependency>
    <dependency><groupId>org.jetbrains.kotlin</groupId><artifactId>kotlin-stdlib</artifactId><version>1.5.31</version></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-simple</artifactId><version>1.7.32</version><scope>runtime</scope></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-resources-plugin</artifactId><version>3.5.0</version><executions><execution><id>default-testResources</id><phase>none</phase></execution></executions></plugin>
      <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-compiler-plugin</artifactId><version>3.16.0</version><executions><execution><id>default-testCompile</id><phase>none</phase></execution></executions></plugin>
      <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-surefire-plugin</artifactId><version>3.7.0</version><executions><execution><id>default-test</id><phase>none</phase></execution></executions></plugin>
      <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-jar-plugin</artifactId><version>3.5.1</version></plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-dependency-plugin</artifactId><version>3.11.0</version>
        <executions>
          <execution>
            <id>the-sdk-as-shipped</id>
            <phase>generate-resources</phase>
            <goals><goal>copy-dependencies</goal></goals>
            <configuration><includeScope>runtime</includeScope><outputDirectory>${project.build.directory}/sdk</outputDirectory></configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
