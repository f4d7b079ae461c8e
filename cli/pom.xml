<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.zitipekko</groupId><artifactId>ziti-pekko</artifactId><version>${revision}</version></parent>
  <artifactId>ziti-pekko-cli</artifactId>
  <name>ziti-pekko cli: the command line and the distribution</name>
  <properties><convergence.phase>${enforcer.phase}</convergence.phase><module.name>io.zitipekko.cli</module.name><distribution.phase>package</distribution.phase><distribution.cleanup.phase>prepare-package</distribution.cleanup.phase><test.patience>60</test.patience></properties>
  <dependencies>
    <dependency><groupId>io.zitipekko</groupId><artifactId>ziti-pekko-tunneler-service</artifactId></dependency>
    <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId></dependency>
    <dependency><groupId>com.nimbusds</groupId><artifactId>oauth2-oidc-sdk</artifactId></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId></dependency>
    <!-- Annotations for the build alone. -->
    <dependency><groupId>io.soabase.record-builder</groupId><artifactId>record-builder-core</artifactId><scope>provided</scope></dependency>
  </dependencies>
  <profiles><profile><id>tests</id><activation><property><name>!program.only</name></property></activation><dependencies>
    <dependency><groupId>io.zitipekko</groupId><artifactId>ziti-pekko-transport</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.zitipekko</groupId><artifactId>ziti-pekko-tunneler</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.zitipekko</groupId><artifactId>ziti-pekko-node</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.zitipekko</groupId><artifactId>ziti-pekko-tests-provider</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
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
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>distribution-libraries</id>
            <phase>package</phase>
            <goals><goal>copy-dependencies</goal></goals>
            <configuration><includeScope>runtime</includeScope><outputDirectory>${project.build.directory}/dist/lib</outputDirectory></configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId><artifactId>license-maven-plugin</artifactId><version>${license.plugin.version}</version>
        <executions>
          <execution>
            <id>licenses-of-libraries</id>
            <phase>${licenses.phase}</phase>
            <goals><goal>add-third-party</goal></goals>
            <configuration>
              <outputDirectory>${project.build.directory}/dist</outputDirectory>
              <thirdPartyFilename>THIRD-PARTY.txt</thirdPartyFilename>
              <includedScopes>compile,runtime</includedScopes>
              <excludedGroups>io\.zitipekko</excludedGroups>
              <!-- A library without a known license fails the build. -->
              <failOnMissing>true</failOnMissing>
              <sortArtifactByName>true</sortArtifactByName>
              <!-- The next step appends to the file. -->
              <force>true</force>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <id>license-of-the-graph-library</id>
            <phase>${licenses.phase}</phase>
            <goals><goal>run</goal></goals>
            <configuration>
              <target>
                <concat destfile="${project.build.directory}/dist/THIRD-PARTY.txt" append="true">
                  <header>${line.separator}The dashboard includes Cytoscape.js (org.webjars.npm:cytoscape - https://js.cytoscape.org) under the MIT license:${line.separator}${line.separator}</header>
                  <zipentry zipfile="${project.build.directory}/dist/lib/ziti-pekko-api-${project.version}.jar" name="io/zitipekko/api/dashboard/LICENSE"/>
                </concat>
                <concat destfile="${project.build.directory}/dist/THIRD-PARTY.txt" append="true">
                  <header>${line.separator}The dashboard includes uPlot (org.webjars.npm:uplot - https://github.com/leeoniya/uPlot) under the MIT license:${line.separator}${line.separator}</header>
                  <zipentry zipfile="${project.build.directory}/dist/lib/ziti-pekko-api-${project.version}.jar" name="io/zitipekko/api/dashboard/uplot.LICENSE"/>
                </concat>
                <concat destfile="${project.build.directory}/dist/THIRD-PARTY.txt" append="true">
                  <header>${line.separator}SQLite JDBC includes SQLite, which is in the public domain, and code under this license:${line.separator}${line.separator}</header>
                  <zipentry zipfile="${project.build.directory}/dist/lib/sqlite-jdbc-${sqlite.version}.jar" name="META-INF/maven/org.xerial/sqlite-jdbc/LICENSE.zentus"/>
                </concat>
              </target>
            </configuration>
          </execution>
          <execution>
            <!-- The program reads it there. Without a shell or git it tells its version alone. -->
            <id>commit-beside-the-jars</id>
            <phase>package</phase>
            <goals><goal>run</goal></goals>
            <configuration>
              <target>
                <exec executable="sh" output="${project.build.directory}/dist/lib/commit" logError="true" failifexecutionfails="false">
                  <arg file="${project.basedir}/../packaging/commit.sh"/>
                </exec>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <id>distribution-jar</id>
            <phase>package</phase>
            <goals><goal>jar</goal></goals>
            <configuration><outputDirectory>${project.build.directory}/dist/lib</outputDirectory><classifier>program</classifier></configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
