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
  <packaging>pom</packaging>
  <name>Quorate: bot-core</name>
  <description>The rules and the engine that carries them out.</description>

  <modules>
    <module>model</module>
    <module>gate</module>
    <module>diagnosis</module>
    <module>chat</module>
    <module>observation</module>
    <module>engine</module>
  </modules>

  <properties>
    <!-- These modules are built first and mostly one at a time, so their tests can use two JVMs. -->
    <test.forks>2</test.forks>
    <test.compilers>${test.simulationCompilers}</test.compilers>
  </properties>

  <dependencies>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-api</artifactId>
    </dependency>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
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
          <!-- Fixtures for the tests of other modules: waits and sample clusters. Contains no tests. -->
          <execution>
            <id>scenes</id>
            <goals>
              <goal>test-jar</goal>
            </goals>
            <configuration>
              <excludes>
                <exclude>**/*Test.class</exclude>
                <exclude>**/*Test$*.class</exclude>
                <exclude>**/package-info.class</exclude>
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
