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
  <artifactId>ariadne-client</artifactId>
  <packaging>jar</packaging>
  <name>Ariadne client</name>

  <description>The Java client, with the data model, wire format and transport that it shares with the server.</description>
  <dependencies>
    <dependency><groupId>ariadne</groupId><artifactId>ariadne-paxos</artifactId></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <executions>
          <execution>
            <!-- The jar includes the reader of private keys, and so needs no jar of the commands. -->
            <id>default-compile</id>
            <configuration>
              <compileSourceRoots>
                <root>${project.build.sourceDirectory}</root>
                <root>${project.basedir}/../../common/cli/src/main/java</root>
              </compileSourceRoots>
              <excludes><exclude>ariadne/command/**</exclude><exclude>ariadne/text/**</exclude></excludes>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
  <profiles>
    <profile>
      <!-- Installs the sources and Javadoc jars too. The script that writes them needs bash. -->
      <id>sources-and-javadoc</id>
      <activation>
        <os><family>unix</family></os>
        <property><name>!launcher</name></property>
      </activation>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-antrun-plugin</artifactId>
            <executions>
              <execution><id>lib</id><phase>none</phase></execution>
              <execution>
                <id>attach</id>
                <phase>${archive.phase}</phase>
                <goals><goal>run</goal></goals>
                <configuration>
                  <target>
                    <exec executable="${project.basedir}/../archive/client-jars" failonerror="true"/>
                    <attachartifact file="${project.build.directory}/attached/sources.jar" classifier="sources" type="jar"/>
                    <attachartifact file="${project.build.directory}/attached/javadoc.jar" classifier="javadoc" type="jar"/>
                  </target>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <!-- The default execution would run before the jars are attached. -->
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-install-plugin</artifactId>
            <executions>
              <execution><id>default-install</id><phase>none</phase></execution>
              <execution><id>with-attachments</id><goals><goal>install</goal></goals></execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
