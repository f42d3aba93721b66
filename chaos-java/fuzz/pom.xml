<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>ariadne</groupId>
    <artifactId>ariadne-chaos-java</artifactId>
    <version>0.9.0</version>
  </parent>
  <artifactId>ariadne-fuzz</artifactId>
  <packaging>jar</packaging>
  <name>Ariadne fuzzing</name>

  <description>Mutated bytes for everything that reads bytes from outside. Tests only.</description>
  <dependencies>
    <dependency><groupId>ariadne</groupId><artifactId>ariadne-node</artifactId><scope>test</scope></dependency>
    <dependency><groupId>ariadne</groupId><artifactId>ariadne-checker</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.code-intelligence</groupId><artifactId>jazzer-junit</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>
