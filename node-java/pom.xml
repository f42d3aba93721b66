<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>ariadne</groupId>
    <artifactId>ariadne</artifactId>
    <version>0.9.0</version>
  </parent>
  <artifactId>ariadne-node-java</artifactId>
  <packaging>pom</packaging>
  <name>Ariadne: the database</name>

  <modules>
    <module>paxos</module>
    <module>paxos-page</module>
    <module>client</module>
    <module>node</module>
    <module>archive</module>
    <module>etcd</module>
  </modules>
</project>
