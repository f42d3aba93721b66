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
  <artifactId>ariadne-simulator</artifactId>
  <packaging>jar</packaging>
  <name>Ariadne simulator</name>

  <description>A whole cluster in one thread from one seed.</description>
  <dependencies>
    <dependency><groupId>ariadne</groupId><artifactId>ariadne-cli</artifactId></dependency>
    <dependency><groupId>ariadne</groupId><artifactId>ariadne-paxos</artifactId></dependency>
    <dependency><groupId>ariadne</groupId><artifactId>ariadne-node</artifactId></dependency>
    <dependency>
      <groupId>ariadne</groupId>
      <artifactId>ariadne-etcd</artifactId>
      <version>${project.version}</version>
      <!-- This dependency doubles the build time of "sim", but saves a second module, and a
           schedule gives the same run everywhere. Simulated calls need no HTTP server. -->
      <exclusions>
        <exclusion><groupId>com.linecorp.armeria</groupId><artifactId>armeria</artifactId></exclusion>
        <exclusion><groupId>io.netty</groupId><artifactId>*</artifactId></exclusion>
      </exclusions>
    </dependency>
    <dependency><groupId>ariadne</groupId><artifactId>ariadne-checker</artifactId></dependency>
    <dependency><groupId>ariadne</groupId><artifactId>ariadne-faults</artifactId></dependency>
    <dependency><groupId>org.apache.logging.log4j</groupId><artifactId>log4j-api</artifactId></dependency>
    <dependency><groupId>org.apache.logging.log4j</groupId><artifactId>log4j-core</artifactId></dependency>
    <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- Some tests need a node that is wrong. The launcher runs none, and skips what it can. -->
    <profile>
      <id>mutants</id>
      <activation><property><name>!mutants.skip</name></property></activation>
      <dependencies>
        <dependency><groupId>ariadne</groupId><artifactId>ariadne-paxos</artifactId><type>test-jar</type><scope>test</scope></dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
