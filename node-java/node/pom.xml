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
  <artifactId>ariadne-node</artifactId>
  <packaging>jar</packaging>
  <name>Ariadne node</name>

  <description>The server: chain on disk, replication, audit, command line.</description>
  <properties>
    <!-- SHA-256 takes a third of the tests' time without the optimizing compiler's intrinsic. So
         that compiler runs here, but only for the hottest code, and without costly profiles. -->
    <quick.compiler>-XX:Tier4InvocationThreshold=200000 -XX:Tier4MinInvocationThreshold=50000
      -XX:Tier4CompileThreshold=1000000 -XX:Tier4BackEdgeThreshold=2000000
      -XX:+UnlockDiagnosticVMOptions -XX:-C1ProfileCalls -XX:-C1ProfileBranches
      -XX:-C1ProfileVirtualCalls -XX:-C1ProfileInlinedCalls -XX:-C1ProfileCheckcasts
      -XX:MaxInlineLevel=3</quick.compiler>
  </properties>
  <dependencies>
    <dependency><groupId>ariadne</groupId><artifactId>ariadne-cli</artifactId></dependency>
    <dependency><groupId>ariadne</groupId><artifactId>ariadne-client</artifactId></dependency>
    <dependency><groupId>ariadne</groupId><artifactId>ariadne-paxos</artifactId></dependency>
    <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId></dependency>
    <dependency><groupId>tools.jackson.core</groupId><artifactId>jackson-core</artifactId></dependency>
    <dependency><groupId>org.jline</groupId><artifactId>jline</artifactId></dependency>
    <dependency><groupId>org.apache.logging.log4j</groupId><artifactId>log4j-api</artifactId></dependency>
    <dependency><groupId>org.apache.logging.log4j</groupId><artifactId>log4j-core</artifactId></dependency>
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
    <profile>
      <id>developer</id>
      <activation><property><name>!launcher</name></property></activation>
      <dependencies>
        <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit-junit5</artifactId><scope>test</scope></dependency>
        <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-nop</artifactId><scope>test</scope></dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
