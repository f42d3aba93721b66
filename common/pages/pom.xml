<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>ariadne</groupId>
    <artifactId>ariadne</artifactId>
    <version>0.9.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>ariadne-pages</artifactId>
  <packaging>jar</packaging>
  <name>Ariadne pages</name>

  <description>Compiles Java to the JavaScript of a page that needs no server.</description>
  <properties>
    <!-- It has no tests, so the shared test sources need not be compiled. -->
    <maven.test.skip>true</maven.test.skip>
  </properties>
  <dependencies>
    <dependency><groupId>org.teavm</groupId><artifactId>teavm-tooling</artifactId><scope>provided</scope></dependency>
  </dependencies>
</project>
