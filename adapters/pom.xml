<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>dev.quorate</groupId>
    <artifactId>quorate</artifactId>
    <version>${revision}</version>
  </parent>

  <artifactId>adapters</artifactId>
  <packaging>pom</packaging>
  <name>Quorate: adapters</name>
  <description>One module per external system; no adapter depends on another.</description>

  <modules>
    <!-- The slowest modules come first, so that the threads of a parallel build finish together. -->
    <module>contract</module>
    <module>host-ssh</module>
    <module>kubernetes</module>
    <module>etcd-grpc</module>
    <module>store-sql</module>
    <module>snapshot</module>
    <module>chat-discord</module>
    <module>chat-slack</module>
    <module>chat-console</module>
    <module>chat-mattermost</module>
    <module>http</module>
  </modules>
</project>
