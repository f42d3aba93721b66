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
  <artifactId>ariadne-checker</artifactId>
  <packaging>jar</packaging>
  <name>Ariadne checker</name>

  <description>A linearizability checker for histories in the format of Jepsen. No dependencies.</description>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <executions>
          <execution>
            <!-- The jar includes the decoder that all products share, and so needs no other jar. -->
            <id>default-compile</id>
            <configuration>
              <compileSourceRoots>
                <root>${project.build.sourceDirectory}</root>
                <root>${project.basedir}/../../common/cli/src/main/java</root>
              </compileSourceRoots>
              <includes><include>ariadne/checker/**</include><include>ariadne/text/**</include></includes>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- The checker's rounds are cheap, and every verdict depends on it. -->
      <id>slow</id>
      <activation><property><name>slow</name></property></activation>
      <properties><scale>500</scale></properties>
    </profile>
  </profiles>
</project>
