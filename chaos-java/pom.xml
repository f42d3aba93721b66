<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>ariadne</groupId>
    <artifactId>ariadne</artifactId>
    <version>0.9.0</version>
  </parent>
  <artifactId>ariadne-chaos-java</artifactId>
  <packaging>pom</packaging>
  <name>Ariadne: the chaos lab</name>

  <modules>
    <module>checker</module>
    <module>report</module>
    <module>faults</module>
    <module>simulator</module>
    <module>disk</module>
    <module>secrets</module>
    <module>verdict</module>
    <module>hosts</module>
    <module>clients</module>
    <module>engine</module>
    <module>crash</module>
    <module>lab</module>
    <module>junit</module>
    <module>databases</module>
    <module>mutants</module>
    <module>fuzz</module>
  </modules>
  <build>
    <pluginManagement>
      <plugins>
        <plugin>
          <!-- The lab in one file: java -jar target/jar/ariadne-lab.jar -->
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-shade-plugin</artifactId>
          <version>3.6.2</version>
          <executions>
            <execution>
              <id>lab</id>
              <phase>${archive.phase}</phase>
              <goals><goal>shade</goal></goals>
              <configuration>
                <outputFile>${project.build.directory}/jar/ariadne-lab.jar</outputFile>
                <createDependencyReducedPom>false</createDependencyReducedPom>
                <filters>
                  <filter>
                    <artifact>*:*</artifact>
                    <excludes>
                      <exclude>META-INF/*.SF</exclude>
                      <exclude>META-INF/*.RSA</exclude>
                      <exclude>META-INF/MANIFEST.MF</exclude>
                      <exclude>**/module-info.class</exclude>
                    </excludes>
                  </filter>
                </filters>
                <transformers>
                  <transformer implementation="org.apache.maven.plugins.shade.resource.ServicesResourceTransformer"/>
                  <transformer implementation="org.apache.maven.plugins.shade.resource.ManifestResourceTransformer">
                    <mainClass>ariadne.chaos.cli.LabMain</mainClass>
                    <manifestEntries>
                      <Multi-Release>true</Multi-Release>
                      <Enable-Native-Access>ALL-UNNAMED</Enable-Native-Access>
                    </manifestEntries>
                  </transformer>
                </transformers>
              </configuration>
            </execution>
          </executions>
        </plugin>
      </plugins>
    </pluginManagement>
  </build>
  <profiles>
    <profile>
      <!-- Its tests start clusters, so they are not among the quick ones. -->
      <id>example</id>
      <modules><module>examples/java</module></modules>
    </profile>
  </profiles>
</project>
