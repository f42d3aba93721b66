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
  <artifactId>ariadne-junit</artifactId>
  <packaging>jar</packaging>
  <name>Ariadne junit</name>

  <description>ChaosLab and TestedStore, without dependencies. The lab is a resource of this jar.</description>
  <dependencies>
    <!-- It is optional so that a user's build gets neither the lab nor its libraries. -->
    <dependency><groupId>ariadne</groupId><artifactId>ariadne-lab</artifactId><optional>true</optional></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-shade-plugin</artifactId>
        <executions>
          <execution>
            <id>lab</id>
            <phase>package</phase>
            <configuration>
              <artifactSet><excludes><exclude>ariadne:ariadne-junit</exclude></excludes></artifactSet>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <id>lib</id>
            <phase>none</phase>
          </execution>
          <execution>
            <id>api</id>
            <phase>package</phase>
            <goals><goal>run</goal></goals>
            <configuration>
              <target>
                <property name="lab" location="${project.build.directory}/jar/ariadne-lab.jar"/>
                <property name="own" location="${project.build.directory}/${project.build.finalName}.jar"/>
                <delete file="${own}"/>
                <zip destfile="${own}" modificationtime="${project.build.outputTimestamp}">
                  <!-- DependencyRulesTest checks that these classes need no others. -->
                  <zipfileset src="${lab}" includes="ariadne/chaos/api/*.class ariadne/chaos/tested/*.class ariadne/command/ChildJvm.class ariadne/command/ShellQuotes.class"/>
                  <zipfileset file="${lab}" prefix="ariadne/chaos/api"/>
                </zip>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
