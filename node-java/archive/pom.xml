<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>ariadne</groupId>
    <artifactId>ariadne-node-java</artifactId>
    <version>0.9.0</version>
  </parent>
  <artifactId>ariadne-archive</artifactId>
  <packaging>pom</packaging>
  <name>Ariadne archive</name>

  <description>The modules that "./ariadne archive" builds and packs.</description>
  <dependencies>
    <!-- So that they are built before; "pack" takes what each of them runs with. -->
    <dependency>
      <groupId>ariadne</groupId>
      <artifactId>ariadne-paxos-page</artifactId>
      <version>${project.version}</version>
      <scope>provided</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency>
      <groupId>ariadne</groupId>
      <artifactId>ariadne-etcd</artifactId>
      <version>${project.version}</version>
      <scope>provided</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency>
      <groupId>ariadne</groupId>
      <artifactId>ariadne-databases</artifactId>
      <scope>provided</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency>
      <groupId>ariadne</groupId>
      <artifactId>ariadne-mutants</artifactId>
      <scope>provided</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
  </dependencies>
</project>
