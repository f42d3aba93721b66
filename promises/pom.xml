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
  <artifactId>ariadne-promises</artifactId>
  <packaging>jar</packaging>
  <name>Ariadne promises</name>

  <description>What programs of others rely on, compared with what there is. Tests only.</description>
  <dependencies>
    <dependency><groupId>ariadne</groupId><artifactId>ariadne-databases</artifactId><scope>test</scope></dependency>
    <dependency><groupId>ariadne</groupId><artifactId>ariadne-simulator</artifactId><scope>test</scope></dependency>
    <!-- Only its flags are read. What it needs to serve is of no use here. -->
    <dependency>
      <groupId>ariadne</groupId><artifactId>ariadne-etcd</artifactId><version>${project.version}</version><scope>test</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
  </dependencies>
</project>
