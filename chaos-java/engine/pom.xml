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
  <artifactId>ariadne-engine</artifactId>
  <packaging>jar</packaging>
  <name>Ariadne engine</name>

  <description>Resolves a target, runs one test against it, and stores the result.</description>
  <dependencies>
    <dependency><groupId>ariadne</groupId><artifactId>ariadne-hosts</artifactId></dependency>
    <dependency><groupId>ariadne</groupId><artifactId>ariadne-clients</artifactId></dependency>
    <dependency><groupId>ariadne</groupId><artifactId>ariadne-report</artifactId></dependency>
    <dependency><groupId>org.jline</groupId><artifactId>jline</artifactId></dependency>
  </dependencies>
  <build>
    <resources>
      <resource><directory>src/main/resources</directory></resource>
      <!-- The databases that the lab knows by name. -->
      <resource>
        <directory>../databases</directory>
        <targetPath>databases</targetPath>
        <excludes><exclude>pom.xml</exclude><exclude>src/**</exclude><exclude>target/**</exclude><exclude>**/__pycache__/**</exclude></excludes>
      </resource>
    </resources>
  </build>
  <profiles>
    <profile>
      <!-- A build that compiles no tests has no test jar to depend on. -->
      <id>tests</id>
      <activation><property><name>maven.test.skip</name><value>!true</value></property></activation>
      <dependencies>
        <dependency><groupId>ariadne</groupId><artifactId>ariadne-hosts</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
        <dependency><groupId>ariadne</groupId><artifactId>ariadne-clients</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
