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
  <artifactId>ariadne-report</artifactId>
  <packaging>jar</packaging>
  <name>Ariadne report</name>

  <description>The pages of the lab: the report of a test, and the checker for any history.</description>
  <properties>
    <!-- Only the profile "page" has what it needs. -->
    <without>**/CheckPage.java</without>
  </properties>
  <dependencies>
    <dependency><groupId>ariadne</groupId><artifactId>ariadne-checker</artifactId></dependency>
    <dependency><groupId>org.webjars.npm</groupId><artifactId>d3</artifactId></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <executions>
          <execution>
            <id>default-compile</id>
            <configuration><excludes><exclude>${without}</exclude></excludes></configuration>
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
            <id>script</id>
            <phase>${page.phase}</phase>
            <goals><goal>run</goal></goals>
            <configuration>
              <target>
                <copy file="${project.build.directory}/page/page.js" tofile="${project.build.outputDirectory}/${page.main}.js"/>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- The first ./ariadne test does without: it would download 30 MB more. -->
      <id>page</id>
      <activation><property><name>!pageless</name></property></activation>
      <properties>
        <page.phase>process-classes</page.phase>
        <page.main>ariadne.chaos.page.CheckPage</page.main>
        <without/>
      </properties>
      <dependencies>
        <dependency><groupId>ariadne</groupId><artifactId>ariadne-pages</artifactId><scope>provided</scope></dependency>
        <dependency><groupId>org.teavm</groupId><artifactId>teavm-tooling</artifactId><scope>provided</scope></dependency>
        <dependency><groupId>org.teavm</groupId><artifactId>teavm-classlib</artifactId><scope>provided</scope></dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
