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
  <artifactId>ariadne-crash</artifactId>
  <packaging>jar</packaging>
  <name>Ariadne crash</name>

  <description>Records the file system calls of a program, and tests its recovery from each crash state.</description>
  <dependencies>
    <dependency><groupId>ariadne</groupId><artifactId>ariadne-engine</artifactId></dependency>
  </dependencies>
</project>
