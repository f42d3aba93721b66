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
  <artifactId>ariadne-databases</artifactId>
  <packaging>jar</packaging>
  <name>Ariadne databases</name>

  <description>Ariadne's own database as a target of the lab. The others are folders of programs.</description>
  <dependencies>
    <dependency><groupId>ariadne</groupId><artifactId>ariadne-lab</artifactId></dependency>
    <dependency><groupId>ariadne</groupId><artifactId>ariadne-node</artifactId></dependency>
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
