<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.zitipekko</groupId><artifactId>ziti-pekko</artifactId><version>${revision}</version></parent>
  <artifactId>ziti-pekko-sdk</artifactId>
  <name>ziti-pekko sdk: what applications embed</name>
  <description>Dials and hosts services of a ziti-pekko or OpenZiti network with plain sockets or streams</description>
  <packaging>jar</packaging>
  <properties>
    <convergence.phase>${enforcer.phase}</convergence.phase>
    <fixtures.phase>package</fixtures.phase>
    <module.name>io.zitipekko.sdk</module.name>
    <maven.deploy.skip>false</maven.deploy.skip>
    <maven.source.skip>false</maven.source.skip>
    <maven.javadoc.skip>false</maven.javadoc.skip>
    <sdk.max.bytes>47500000</sdk.max.bytes>
    <!-- These tests use the JDK's cryptography, as applications do. Only the second compiler makes its AES-GCM quick, so it gets the hottest code. -->
    <surefire.jvm.extra>-XX:TieredStopAtLevel=4 -XX:Tier4InvocationThreshold=50000 -XX:Tier4MinInvocationThreshold=6000 -XX:Tier4CompileThreshold=150000 -XX:Tier4BackEdgeThreshold=400000</surefire.jvm.extra>
  </properties>
  <dependencies>
    <dependency><groupId>io.zitipekko</groupId><artifactId>ziti-pekko-transport</artifactId></dependency>
    <dependency><groupId>org.apache.pekko</groupId><artifactId>pekko-actor-typed_${scala.binary}</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>com.squareup.okhttp3</groupId><artifactId>okhttp-jvm</artifactId></dependency>
    <!-- OkHttp needs it. Named here, it is nearer for Maven than the older one of an application with OkHttp 4. -->
    <dependency><groupId>com.squareup.okio</groupId><artifactId>okio-jvm</artifactId></dependency>
    <dependency><groupId>com.nimbusds</groupId><artifactId>nimbus-jose-jwt</artifactId></dependency>
  </dependencies>
  <profiles><profile><id>tests</id><activation><property><name>!program.only</name></property></activation><dependencies>
    <dependency><groupId>org.apache.pekko</groupId><artifactId>pekko-actor-testkit-typed_${scala.binary}</artifactId><scope>test</scope></dependency>
    <dependency><groupId>net.jqwik</groupId><artifactId>jqwik</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.zitipekko</groupId><artifactId>ziti-pekko-transport</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>org.bouncycastle</groupId><artifactId>bcpkix-jdk18on</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.zitipekko</groupId><artifactId>ziti-pekko-messages</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><scope>test</scope></dependency>
  </dependencies></profile></profiles>
  <build>
    <plugins>
      <plugin>
        <!-- Programs written against a released SDK keep working: src/api/released.jar has its API. packaging/release/sdk-baseline.sh writes it. -->
        <groupId>com.github.siom79.japicmp</groupId><artifactId>japicmp-maven-plugin</artifactId><version>${japicmp.version}</version>
        <executions>
          <execution>
            <id>released-programs-keep-working</id>
            <phase>verify</phase>
            <goals><goal>cmp</goal></goals>
            <configuration>
              <oldVersions><configurationFile><path>${project.basedir}/src/api/released.jar</path></configurationFile></oldVersions>
              <newVersions>
                <configurationFile><path>${project.build.directory}/${project.build.finalName}.jar</path></configurationFile>
                <!-- The SDK's signatures name some of its types. -->
                <configurationFile><path>${project.basedir}/../transport/target/ziti-pekko-transport-${project.version}.jar</path></configurationFile>
              </newVersions>
              <parameter>
                <accessModifier>protected</accessModifier>
                <onlyModified>true</onlyModified>
                <ignoreMissingClasses>true</ignoreMissingClasses>
                <breakBuildOnBinaryIncompatibleModifications>true</breakBuildOnBinaryIncompatibleModifications>
                <breakBuildOnSourceIncompatibleModifications>true</breakBuildOnSourceIncompatibleModifications>
                <skipHtmlReport>true</skipHtmlReport>
                <skipXmlReport>true</skipXmlReport>
                <skipMarkdownReport>true</skipMarkdownReport>
              </parameter>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- Every application carries these jars: design/decisions/0019-sdk-size-and-start.md -->
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <id>size-in-applications</id>
            <phase>verify</phase>
            <goals><goal>run</goal></goals>
            <configuration>
              <target>
                <restrict id="jars">
                  <path><path refid="maven.runtime.classpath"/><pathelement location="${project.build.directory}/${project.build.finalName}.jar"/></path>
                  <type type="file"/>
                </restrict>
                <length property="bytes"><resources refid="jars"/></length>
                <fail message="The SDK and its dependencies have ${bytes} bytes (expected: at most ${sdk.max.bytes}). Make a library that only nodes need optional.">
                  <condition><length when="greater" length="${sdk.max.bytes}"><resources refid="jars"/></length></condition>
                </fail>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
