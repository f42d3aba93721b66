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
  <artifactId>ariadne-paxos</artifactId>
  <packaging>jar</packaging>
  <name>Ariadne Paxos</name>

  <description>The protocol: no I/O, no clock, no threads, no logger.</description>
  <properties>
    <!-- The protocol's mutants are among the tests, which are compiled even where none is run. -->
    <mutants.skip>false</mutants.skip>
  </properties>
  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <executions>
          <execution>
            <id>default-testCompile</id>
            <configuration><skip>${mutants.skip}</skip></configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <id>mutants</id>
            <goals><goal>test-jar</goal></goals>
            <configuration>
              <skip>${mutants.skip}</skip>
              <!-- What needs JUnit or AssertJ stays out: neither is on a mutant's class path. -->
              <excludes>
                <exclude>**/*Test*</exclude>
                <exclude>**/Bench*</exclude>
                <exclude>**/scenarios/**</exclude>
                <exclude>ariadne/testing/**</exclude>
                <!-- It would make the tests of other modules run in parallel. -->
                <exclude>junit-platform.properties</exclude>
              </excludes>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- JUnit is not there; the mutants do without. -->
      <id>launcher</id>
      <activation><property><name>launcher</name></property></activation>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-compiler-plugin</artifactId>
            <configuration>
              <testExcludes><testExclude>**/*Test*</testExclude></testExcludes>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
