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
  <artifactId>ariadne-lab</artifactId>
  <packaging>jar</packaging>
  <name>Ariadne lab</name>

  <description>Starts any database, causes faults, judges what clients saw. No database is in it.</description>
  <dependencies>
    <dependency><groupId>ariadne</groupId><artifactId>ariadne-engine</artifactId></dependency>
    <dependency><groupId>ariadne</groupId><artifactId>ariadne-crash</artifactId></dependency>
    <dependency><groupId>com.h2database</groupId><artifactId>h2</artifactId><scope>test</scope></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <!-- What an earlier version has left there would run instead of the other modules. -->
            <id>moved</id>
            <phase>generate-resources</phase>
            <goals><goal>run</goal></goals>
            <configuration>
              <target>
                <delete dir="${project.build.outputDirectory}/databases"/>
                <delete dir="${project.build.outputDirectory}/ariadne/chaos" excludes="api/,cli/,hunt/,shrink/" quiet="true"/>
                <delete dir="${project.build.testOutputDirectory}/ariadne/chaos/report"/>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-shade-plugin</artifactId>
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
        <dependency><groupId>io.kubernetes</groupId><artifactId>client-java-api</artifactId><version>28.0.0</version><scope>test</scope></dependency>
        <dependency><groupId>org.yaml</groupId><artifactId>snakeyaml</artifactId><version>2.7</version><scope>test</scope></dependency>
      </dependencies>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-compiler-plugin</artifactId>
            <executions>
              <execution>
                <!-- The test of check.html uses one class of the checker's tests. A dependency on
                     all of them would bring their JUnit settings, and run these tests in parallel. -->
                <id>default-testCompile</id>
                <configuration>
                  <compileSourceRoots>
                    <compileSourceRoot>${project.build.testSourceDirectory}</compileSourceRoot>
                    <compileSourceRoot>${shared.tests}</compileSourceRoot>
                    <compileSourceRoot>${project.basedir}/../checker/src/test/java</compileSourceRoot>
                  </compileSourceRoots>
                  <testIncludes>
                    <include>ariadne/chaos/**</include>
                    <include>ariadne/testing/**</include>
                    <include>ariadne/checker/generate/TransactionGenerator.java</include>
                  </testIncludes>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
