<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.zitipekko</groupId><artifactId>ziti-pekko</artifactId><version>${revision}</version></parent>
  <artifactId>ziti-pekko-tests</artifactId>
  <name>ziti-pekko tests: whole networks, machines and other people's software</name>
  <packaging>pom</packaging>
  <!-- Maven begins them in this order. What has only one thread comes early, and what is short comes last. -->
  <modules>
    <module>provider</module>
    <module>java-sdk-driver</module>
    <module>sdk</module>
    <module>static-actors</module>
    <module>support</module>
    <module>network</module>
    <module>machine</module>
    <module>static</module>
    <module>interop</module>
    <module>stacks</module>
    <module>fuzz</module>
  </modules>
  <properties>
    <!-- Conditions of whole networks take longer. -->
    <test.patience>60</test.patience>
    <!-- The tags of IT classes that this run need not report. -->
    <it.excused>nightly|slow|full</it.excused>
    <!-- These modules have no main code, and nothing to publish. -->
    <flatten.phase>none</flatten.phase>
    <maven.install.skip>true</maven.install.skip>
  </properties>
  <dependencies>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
  </dependencies>
  <build>
    <plugins>
      <!-- The resources are still copied, because the compiler warns if target/classes is missing. -->
      <plugin><artifactId>maven-compiler-plugin</artifactId><executions><execution><id>default-compile</id><phase>none</phase></execution></executions></plugin>
      <plugin><artifactId>maven-jar-plugin</artifactId><executions><execution><id>default-jar</id><phase>none</phase></execution></executions></plugin>
      <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-failsafe-plugin</artifactId></plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <!-- Failsafe passes if it finds no tests, so a mistake in a POM or a class could turn ITs off unnoticed. -->
            <id>every-it-ran</id>
            <phase>verify</phase>
            <goals><goal>run</goal></goals>
            <configuration>
              <target>
                <pathconvert property="unreported" pathsep=", " setonempty="false">
                  <fileset dir="${project.basedir}/src/test/java" includes="**/*IT.java" erroronmissingdir="false">
                    <not><containsregexp expression='^@Tag."(${it.excused})"'/></not>
                    <not><present targetdir="${project.build.directory}/failsafe-reports"><packagemapper from="*.java" to="TEST-*.xml"/></present></not>
                  </fileset>
                </pathconvert>
                <fail message="These ITs left no report: ${unreported}. Each IT runs in 'mvn verify', unless its class has the tag 'slow' or 'full' (then -Pfull runs it) or 'nightly'.">
                  <condition>
                    <and>
                      <isset property="unreported"/>
                      <not><or><istrue value="${skipTests}"/><istrue value="${skipITs}"/><istrue value="${maven.test.skip}"/><isset property="it.test"/><isset property="ziti.faults"/></or></not>
                    </and>
                  </condition>
                </fail>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
  <profiles>
    <profile><id>full</id><properties><it.excused>nightly</it.excused></properties></profile>
    <profile>
      <!-- Each step adds two lines to the output, even if it has nothing to do. -->
      <id>no-sources</id>
      <activation><file><missing>${basedir}/src</missing></file></activation>
      <build><plugins>
        <plugin><artifactId>maven-surefire-plugin</artifactId><executions><execution><id>default-test</id><phase>none</phase></execution></executions></plugin>
        <plugin><artifactId>maven-failsafe-plugin</artifactId><executions><execution><id>whole-networks</id><phase>none</phase></execution></executions></plugin>
        <plugin><artifactId>maven-antrun-plugin</artifactId><executions><execution><id>every-it-ran</id><phase>none</phase></execution></executions></plugin>
        <plugin><groupId>com.diffplug.spotless</groupId><artifactId>spotless-maven-plugin</artifactId><executions><execution><id>format</id><phase>none</phase></execution></executions></plugin>
      </plugins></build>
    </profile>
  </profiles>
</project>
