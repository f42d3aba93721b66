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
  <artifactId>ariadne-paxos-page</artifactId>
  <packaging>jar</packaging>
  <name>Ariadne Paxos to play with</name>

  <description>Five replicas of the protocol as one HTML file that needs no server.</description>
  <properties>
    <page.phase>process-classes</page.phase>
    <page.main>ariadne.paxos.PaxosPage</page.main>
  </properties>
  <dependencies>
    <dependency><groupId>ariadne</groupId><artifactId>ariadne-cli</artifactId></dependency>
    <dependency><groupId>ariadne</groupId><artifactId>ariadne-paxos</artifactId></dependency>
    <!-- One scene breaks a rule: it is a mutant. -->
    <dependency><groupId>ariadne</groupId><artifactId>ariadne-paxos</artifactId><type>test-jar</type></dependency>
    <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId></dependency>
    <dependency><groupId>ariadne</groupId><artifactId>ariadne-pages</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>org.teavm</groupId><artifactId>teavm-tooling</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>org.teavm</groupId><artifactId>teavm-classlib</artifactId><scope>provided</scope></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <!-- Puts the parts of the page into one file, after "page" has compiled the replicas. -->
            <id>html</id>
            <phase>${page.phase}</phase>
            <goals><goal>run</goal></goals>
            <configuration>
              <target>
                <loadfile property="part.style" srcFile="${project.basedir}/src/main/page/paxos.css" encoding="UTF-8"/>
                <loadfile property="part.script" srcFile="${project.basedir}/src/main/page/paxos.js" encoding="UTF-8"/>
                <loadfile property="part.protocol" srcFile="${project.basedir}/../paxos/PROTOCOL.md" encoding="UTF-8"/>
                <loadfile property="part.replicas" srcFile="${project.build.directory}/page/page.js" encoding="UTF-8"/>
                <copy file="${project.basedir}/src/main/page/paxos.html" tofile="${project.build.outputDirectory}/ariadne/paxos/paxos.html" overwrite="true" encoding="UTF-8">
                  <filterset begintoken="[[" endtoken="]]" recurse="false">
                    <filter token="style" value="${part.style}"/>
                    <filter token="script" value="${part.script}"/>
                    <filter token="protocol" value="${part.protocol}"/>
                    <filter token="replicas" value="${part.replicas}"/>
                  </filterset>
                </copy>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
