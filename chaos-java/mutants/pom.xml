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
  <artifactId>ariadne-mutants</artifactId>
  <packaging>jar</packaging>
  <name>Ariadne mutants</name>

  <description>Nodes with one injected bug each. Never on the node's class path.</description>
  <dependencies>
    <dependency><groupId>ariadne</groupId><artifactId>ariadne-paxos</artifactId></dependency>
    <dependency><groupId>ariadne</groupId><artifactId>ariadne-paxos</artifactId><type>test-jar</type></dependency>
    <dependency><groupId>ariadne</groupId><artifactId>ariadne-node</artifactId></dependency>
    <dependency><groupId>ariadne</groupId><artifactId>ariadne-simulator</artifactId></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
      </plugin>
    </plugins>
  </build>
</project>
