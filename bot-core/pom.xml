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
  <description>The rules of the house, in plain Java.</description>

  <properties>
    <!-- The first module to be built: nothing else runs meanwhile. -->
    <test.forks>2</test.forks>
  </properties>

  <dependencies>
    <!-- Logging and null annotations are all the core may know at run time; DoorsTest in deploy checks the classes. -->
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
          <!-- The clusters that tests look at and the sender in virtual time, for the tests of other modules too; no test of ours is among them. -->
          <execution>
            <id>scenes</id>
            <goals>
              <goal>test-jar</goal>
            </goals>
            <configuration>
              <includes>
                <include>dev/quorate/core/cluster/Scene*.class</include>
                <include>dev/quorate/core/layout/Scenes*.class</include>
                <include>dev/quorate/core/delivery/*.class</include>
                <include>dev/quorate/core/layout/Hostile*.class</include>
              </includes>
              <excludes>
                <exclude>**/*Test.class</exclude>
              </excludes>
              <!-- Made, and then empty, even where tests are not built: those who name it must find it. -->
              <skip>false</skip>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
