<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>ariadne</groupId>
    <artifactId>ariadne</artifactId>
    <version>0.8.0</version>
  </parent>
  <artifactId>ariadne-chaos-java</artifactId>
  <packaging>pom</packaging>
  <name>Ariadne: the chaos lab</name>

  <modules>
    <module>checker</module>
    <module>report</module>
    <module>faults</module>
    <module>simulator</module>
    <module>disk</module>
    <module>verdict</module>
    <module>hosts</module>
    <module>clients</module>
    <module>engine</module>
    <module>crash</module>
    <module>lab</module>
    <module>databases</module>
    <module>mutants</module>
    <module>fuzz</module>
  </modules>
  <profiles>
    <profile>
      <!-- Its tests start clusters, so they are not among the quick ones. -->
      <id>example</id>
      <modules><module>examples/java</module></modules>
    </profile>
  </profiles>
</project>
