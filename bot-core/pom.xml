<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>dev.quorate</groupId>
    <artifactId>quorate</artifactId>
    <version>${revision}</version>
  </parent>

  <artifactId>bot-core</artifactId>
  <name>Quorate: bot-core</name>
  <description>The rules and the engine that carries them out.</description>

  <properties>
    <!-- This module is built first and alone, so its tests can use two JVMs. -->
    <test.forks>2</test.forks>
    <test.compilers>${test.simulationCompilers}</test.compilers>
    <recordbuilder.proc>full</recordbuilder.proc>
  </properties>

  <dependencies>
    <dependency>
      <groupId>com.fasterxml.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.datatype</groupId>
      <artifactId>jackson-datatype-jdk8</artifactId>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-api</artifactId>
    </dependency>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
    </dependency>
    <dependency>
      <groupId>io.soabase.record-builder</groupId>
      <artifactId>record-builder-core</artifactId>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <!-- Fixtures for the tests of other modules: waits, sample clusters, forwarding ports and the sender in virtual time. Contains no tests. -->
          <execution>
            <id>scenes</id>
            <goals>
              <goal>test-jar</goal>
            </goals>
            <configuration>
              <includes>
                <include>junit-platform.properties</include>
                <include>META-INF/services/*</include>
                <include>dev/quorate/core/testing/*.class</include>
                <include>dev/quorate/core/cluster/Scene*.class</include>
                <include>dev/quorate/core/detect/Ward*.class</include>
                <include>dev/quorate/core/detect/metrics/*</include>
                <include>dev/quorate/core/layout/Scenes*.class</include>
                <include>dev/quorate/core/delivery/**/*.class</include>
                <include>dev/quorate/core/port/Forwarding*.class</include>
                <include>dev/quorate/core/layout/Hostile*.class</include>
                <include>dev/quorate/core/layout/KeptCards*.class</include>
                <include>dev/quorate/core/rehearsal/*.class</include>
              </includes>
              <excludes>
                <exclude>**/*Test.class</exclude>
              </excludes>
              <!-- Other modules depend on this jar, so it is built even when tests are skipped. It is then empty. -->
              <skip>false</skip>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
