<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>ariadne</groupId>
  <artifactId>ariadne</artifactId>
  <version>0.9.0</version>
  <packaging>pom</packaging>
  <name>Ariadne</name>
  <description>A Multi-Paxos database whose log is a chain, and the chaos lab that tests it.</description>

  <modules>
    <module>rules</module>
    <module>common/cli</module>
    <module>common/json</module>
    <module>common/pages</module>
    <module>node-java</module>
    <module>chaos-java</module>
    <module>bench</module>
  </modules>

  <properties>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <maven.build.timestamp.format>yyyy-MM-dd'T'HH:mm:ss.SSSX</maven.build.timestamp.format>
    <project.build.outputTimestamp>2026-11-23T00:00:00Z</project.build.outputTimestamp>
    <log4j.version>2.26.1</log4j.version>
    <commonmark.version>0.33.0</commonmark.version>
    <jmh.version>1.37</jmh.version>
    <netty.version>4.2.22.Final</netty.version>
    <protobuf.version>4.37.1</protobuf.version>
    <!-- ratis-metrics-default 3.3.1 could not be resolved. -->
    <ratis.version>3.3.0</ratis.version>
    <teavm.version>0.16.0</teavm.version>
    <test.heap>768m</test.heap>
    <!-- Most tests run too short for the optimising compiler: without it they take a third less.
         They also skip bytecode verification, which the slow tests keep. -->
    <test.compiler>${quick.compiler} ${no.verification}</test.compiler>
    <quick.compiler>-XX:TieredStopAtLevel=1</quick.compiler>
    <no.verification>-XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote</no.verification>
    <collector>-XX:+UseSerialGC</collector>
    <!-- With this initial size, a short-lived JVM needs no full collection to load classes. -->
    <short.jvm>${collector} -XX:MetaspaceSize=256m -XX:-UsePerfData ${huge.pages}</short.jvm>
    <!-- Fewer page faults, which are slow in a VM. Ignored silently where there are no huge pages. -->
    <huge.pages>-XX:+IgnoreUnrecognizedVMOptions -XX:+UseTransparentHugePages -Xlog:pagesize=off</huge.pages>
    <!-- Suites that take real time or real processes carry the tag "slow"; mvn verify -Dslow runs them. -->
    <excluded.tags>slow</excluded.tags>
    <!-- Multiplies the rounds of the tests: see ariadne.testing.Scale. -->
    <scale>1</scale>
    <!-- The profile "developer" sets them. -->
    <test.phase>none</test.phase>
    <archive.phase>none</archive.phase>
    <!-- A module whose page.main is compiled to JavaScript sets it to process-classes. -->
    <page.phase>none</page.phase>
    <classes>unchecked-classes</classes>
    <!-- So that mvn test -pl MODULE -am -Dtest=X runs X, though the modules before have no such test. -->
    <surefire.failIfNoSpecifiedTests>false</surefire.failIfNoSpecifiedTests>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency><groupId>com.h2database</groupId><artifactId>h2</artifactId><version>2.6.260</version></dependency>
      <dependency><groupId>ariadne</groupId><artifactId>ariadne-cli</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>ariadne</groupId><artifactId>ariadne-pages</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>ariadne</groupId><artifactId>ariadne-paxos</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>ariadne</groupId><artifactId>ariadne-paxos</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>ariadne</groupId><artifactId>ariadne-client</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>ariadne</groupId><artifactId>ariadne-node</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>ariadne</groupId><artifactId>ariadne-simulator</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>ariadne</groupId><artifactId>ariadne-checker</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>ariadne</groupId><artifactId>ariadne-faults</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>ariadne</groupId><artifactId>ariadne-report</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>ariadne</groupId><artifactId>ariadne-disk</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>ariadne</groupId><artifactId>ariadne-json</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>ariadne</groupId><artifactId>ariadne-secrets</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>ariadne</groupId><artifactId>ariadne-verdict</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>ariadne</groupId><artifactId>ariadne-hosts</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>ariadne</groupId><artifactId>ariadne-clients</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>ariadne</groupId><artifactId>ariadne-engine</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>ariadne</groupId><artifactId>ariadne-crash</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>ariadne</groupId><artifactId>ariadne-lab</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>ariadne</groupId><artifactId>ariadne-databases</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>ariadne</groupId><artifactId>ariadne-mutants</artifactId><version>${project.version}</version></dependency>

      <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId><version>4.7.7</version></dependency>
      <dependency><groupId>tools.jackson</groupId><artifactId>jackson-bom</artifactId><version>3.3.1</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>org.jline</groupId><artifactId>jline</artifactId><version>4.7.1</version></dependency>
      <dependency><groupId>org.apache.logging.log4j</groupId><artifactId>log4j-api</artifactId><version>${log4j.version}</version></dependency>
      <dependency><groupId>org.apache.logging.log4j</groupId><artifactId>log4j-core</artifactId><version>${log4j.version}</version></dependency>
      <dependency><groupId>com.github.mwiede</groupId><artifactId>jsch</artifactId><version>2.28.10</version></dependency>
      <!-- Compiles Java to JavaScript. Nothing of it runs with the product. -->
      <dependency><groupId>org.teavm</groupId><artifactId>teavm-tooling</artifactId><version>${teavm.version}</version></dependency>
      <dependency><groupId>org.teavm</groupId><artifactId>teavm-classlib</artifactId><version>${teavm.version}</version></dependency>
      <dependency>
        <groupId>org.webjars.npm</groupId>
        <artifactId>d3</artifactId>
        <version>7.9.2</version>
        <!-- Its one file has all of them in it. They name ranges, so Maven asks for each version. -->
        <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
      </dependency>

      <dependency><groupId>org.junit</groupId><artifactId>junit-bom</artifactId><version>6.1.3</version><type>pom</type><scope>import</scope></dependency>
      <!-- The bench and what it is measured against. -->
      <dependency><groupId>org.hdrhistogram</groupId><artifactId>HdrHistogram</artifactId><version>2.2.2</version></dependency>
      <dependency><groupId>org.openjdk.jmh</groupId><artifactId>jmh-core</artifactId><version>${jmh.version}</version></dependency>
      <!-- 0.8.8 needs vertx-grpc 4.5.32, which could not be resolved. -->
      <dependency><groupId>io.etcd</groupId><artifactId>jetcd-core</artifactId><version>0.8.7</version></dependency>
      <dependency><groupId>org.apache.zookeeper</groupId><artifactId>zookeeper</artifactId><version>3.10.0</version></dependency>
      <!-- What ZooKeeper's server needs and takes for granted. -->
      <dependency><groupId>io.dropwizard.metrics</groupId><artifactId>metrics-core</artifactId><version>4.2.40</version></dependency>
      <dependency><groupId>org.xerial.snappy</groupId><artifactId>snappy-java</artifactId><version>1.1.10.13</version></dependency>
      <dependency><groupId>com.alipay.sofa</groupId><artifactId>jraft-core</artifactId><version>1.4.1</version></dependency>
      <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-server</artifactId><version>${ratis.version}</version></dependency>
      <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-client</artifactId><version>${ratis.version}</version></dependency>
      <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-grpc</artifactId><version>${ratis.version}</version></dependency>
      <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-metrics-default</artifactId><version>${ratis.version}</version></dependency>
      <dependency><groupId>io.aeron</groupId><artifactId>aeron-cluster</artifactId><version>1.51.0</version></dependency>
      <!-- Newer than Aeron asks for: its own reaches into what Java 25 changed. -->
      <dependency><groupId>org.agrona</groupId><artifactId>agrona</artifactId><version>2.7.2</version></dependency>
      <dependency><groupId>com.google.protobuf</groupId><artifactId>protobuf-java</artifactId><version>${protobuf.version}</version></dependency>
      <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-simple</artifactId><version>2.0.20</version></dependency>
      <dependency><groupId>io.netty</groupId><artifactId>netty-bom</artifactId><version>${netty.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><version>3.27.7</version></dependency>
      <!-- Armeria and AssertJ want another one each, and a node has the same with tests and without. -->
      <dependency><groupId>net.bytebuddy</groupId><artifactId>byte-buddy</artifactId><version>1.18.18</version></dependency>
      <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit-junit5</artifactId><version>1.5.1</version></dependency>
      <!-- ArchUnit logs by it, and warns when nobody listens. -->
      <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-nop</artifactId><version>2.0.20</version></dependency>
      <dependency><groupId>com.google.googlejavaformat</groupId><artifactId>google-java-format</artifactId><version>2.0.0</version></dependency>
      <dependency><groupId>com.code-intelligence</groupId><artifactId>jazzer-junit</artifactId><version>0.30.0</version></dependency>
      <dependency><groupId>org.commonmark</groupId><artifactId>commonmark</artifactId><version>${commonmark.version}</version></dependency>
      <dependency><groupId>org.commonmark</groupId><artifactId>commonmark-ext-gfm-tables</artifactId><version>${commonmark.version}</version></dependency>
    </dependencies>
  </dependencyManagement>

  <build>
    <!-- Each build has its own, so that none takes for checked what ./ariadne has compiled. -->
    <outputDirectory>${project.build.directory}/${classes}</outputDirectory>
    <testOutputDirectory>${project.build.directory}/test-${classes}</testOutputDirectory>
    <pluginManagement>
      <plugins>
        <plugin>
          <!-- Copies what a module runs with to target/lib. The plugin made for it downloads 15 MB first. -->
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-antrun-plugin</artifactId>
          <version>3.2.0</version>
          <executions>
            <execution>
              <id>lib</id>
              <phase>package</phase>
              <goals><goal>run</goal></goals>
              <configuration>
                <target>
                  <sync todir="${project.build.directory}/lib">
                    <mappedresources>
                      <restrict>
                        <path refid="maven.runtime.classpath"/>
                        <type type="file" xmlns="antlib:org.apache.tools.ant.types.resources.selectors"/>
                      </restrict>
                      <flattenmapper/>
                    </mappedresources>
                  </sync>
                  <!-- What an earlier version has left there would run instead. -->
                  <delete>
                    <fileset dir="${project.build.directory}" includes="ariadne-*" excludes="ariadne-*-${project.version}*"/>
                  </delete>
                  <!-- So the launcher sees whether a source is newer. -->
                  <touch file="${project.build.directory}/built" datetime="${maven.build.timestamp}" pattern="${maven.build.timestamp.format}"/>
                </target>
              </configuration>
            </execution>
            <execution>
              <id>page</id>
              <phase>${page.phase}</phase>
              <goals><goal>run</goal></goals>
              <configuration>
                <target>
                  <java classname="ariadne.pages.PageCompiler" classpathref="maven.compile.classpath" fork="true" failonerror="true">
                    <jvmarg line="-Xmx512m ${short.jvm} -XX:TieredStopAtLevel=1 ${no.verification}"/>
                    <arg value="${page.main}"/>
                    <arg value="${project.build.directory}/page/page.js"/>
                  </java>
                </target>
              </configuration>
            </execution>
          </executions>
        </plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-enforcer-plugin</artifactId>
        <version>3.8.0</version>
        <inherited>false</inherited>
        <executions>
          <execution>
            <goals><goal>enforce</goal></goals>
            <configuration>
              <rules>
                <requireMavenVersion>
                  <version>3.10</version>
                  <message>Ariadne needs Maven 3.10 or newer, and this is ${maven.version}.</message>
                </requireMavenVersion>
                <requireJavaVersion>
                  <version>${maven.compiler.release}</version>
                  <message>Maven runs on Java ${java.version}; set JAVA_HOME to a JDK 25 or newer.</message>
                </requireJavaVersion>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-clean-plugin</artifactId>
        <version>3.5.0</version>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-resources-plugin</artifactId>
        <version>3.5.0</version>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <version>3.16.0</version>
        <configuration>
          <parameters>true</parameters>
          <proc>none</proc>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <version>3.5.1</version>
        <configuration>
          <!-- They name the JDK that runs Maven, and would change the bytes of the same program. -->
          <archive><manifest><addDefaultEntries>false</addDefaultEntries></manifest></archive>
        </configuration>
        <dependencies>
          <dependency>
            <groupId>org.codehaus.plexus</groupId>
            <artifactId>plexus-archiver</artifactId>
            <version>4.17.0</version>
            <!-- For other formats than that of jars: 8 MB. -->
            <exclusions>
              <exclusion><groupId>com.github.luben</groupId><artifactId>*</artifactId></exclusion>
              <exclusion><groupId>io.airlift</groupId><artifactId>*</artifactId></exclusion>
              <exclusion><groupId>org.iq80.snappy</groupId><artifactId>*</artifactId></exclusion>
              <exclusion><groupId>org.tukaani</groupId><artifactId>*</artifactId></exclusion>
            </exclusions>
          </dependency>
        </dependencies>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-install-plugin</artifactId>
        <version>3.2.0</version>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-deploy-plugin</artifactId>
        <version>3.2.0</version>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-site-plugin</artifactId>
        <version>3.22.0</version>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <version>3.7.0</version>
        <executions>
          <execution><id>default-test</id><phase>${test.phase}</phase></execution>
        </executions>
        <configuration>
          <argLine>-Xmx${test.heap} --enable-native-access=ALL-UNNAMED ${short.jvm} ${test.compiler}</argLine>
          <excludedGroups>${excluded.tags}</excludedGroups>
          <trimStackTrace>true</trimStackTrace>
          <!-- Java reads file names by the locale; some tests have names that are not ASCII. -->
          <environmentVariables><LC_ALL>C.UTF-8</LC_ALL></environmentVariables>
          <systemPropertyVariables>
            <log4j2.configurationFile>${maven.multiModuleProjectDirectory}/.mvn/log4j2-test.xml</log4j2.configurationFile>
            <scale>${scale}</scale>
          </systemPropertyVariables>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- What only those need who change the code. ./ariadne builds without it, by -Dlauncher. -->
      <id>developer</id>
      <activation><property><name>!launcher</name></property></activation>
      <properties>
        <test.phase>test</test.phase>
        <!-- No test needs the lab's single jar or the client's Javadoc. -->
        <archive.phase>install</archive.phase>
        <classes>classes</classes>
        <shared.tests>${maven.multiModuleProjectDirectory}/common/testing/src/test/java</shared.tests>
      </properties>
      <dependencies>
        <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
        <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
      </dependencies>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-compiler-plugin</artifactId>
            <executions>
              <execution>
                <id>default-testCompile</id>
                <configuration>
                  <compileSourceRoots>
                    <compileSourceRoot>${project.build.testSourceDirectory}</compileSourceRoot>
                    <compileSourceRoot>${shared.tests}</compileSourceRoot>
                  </compileSourceRoots>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- Bugs that the compiler does not see. It takes longer than the compiler, so .ci/lint asks for it. -->
      <id>errorprone</id>
      <activation><property><name>errorprone</name></property></activation>
      <properties>
        <errorprone.files>**/*.java</errorprone.files>
        <errorprone.output>${project.build.directory}/errorprone</errorprone.output>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-compiler-plugin</artifactId>
            <executions>
              <execution>
                <!-- Compiles the given files once more, against the classes of the ordinary build. -->
                <id>errorprone</id>
                <goals><goal>testCompile</goal></goals>
                <configuration>
                  <compileSourceRoots>
                    <root>${project.build.sourceDirectory}</root>
                    <root>${project.build.testSourceDirectory}</root>
                    <root>${shared.tests}</root>
                  </compileSourceRoots>
                  <testIncludes>${errorprone.files}</testIncludes>
                  <skip>false</skip>
                  <implicit>none</implicit>
                  <outputDirectory>${errorprone.output}/${project.artifactId}</outputDirectory>
                  <fork>true</fork>
                  <meminitial>256m</meminitial>
                  <maxmem>768m</maxmem>
                  <compilerArgs>
                    <!-- A compiler runs too short to optimise itself: this halves its processor time. -->
                    <arg>-J-XX:TieredStopAtLevel=1</arg>
                    <arg>-J${collector}</arg>
                    <arg>-J-XX:MetaspaceSize=256m</arg>
                    <arg>-Xlint:all,-processing,-serial</arg>
                    <arg>-XDcompilePolicy=simple</arg>
                    <arg>--should-stop=ifError=FLOW</arg>
                    <!-- Its errors alone: a warning stops nobody. -->
                    <arg>-Xplugin:ErrorProne -XepDisableAllWarnings</arg>
                    <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.api=ALL-UNNAMED</arg>
                    <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.file=ALL-UNNAMED</arg>
                    <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.main=ALL-UNNAMED</arg>
                    <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.model=ALL-UNNAMED</arg>
                    <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.parser=ALL-UNNAMED</arg>
                    <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.processing=ALL-UNNAMED</arg>
                    <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.tree=ALL-UNNAMED</arg>
                    <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.util=ALL-UNNAMED</arg>
                    <arg>-J--add-opens=jdk.compiler/com.sun.tools.javac.code=ALL-UNNAMED</arg>
                    <arg>-J--add-opens=jdk.compiler/com.sun.tools.javac.comp=ALL-UNNAMED</arg>
                  </compilerArgs>
                  <annotationProcessorPaths>
                    <path>
                      <groupId>com.google.errorprone</groupId>
                      <artifactId>error_prone_core</artifactId>
                      <version>2.54.0</version>
                    </path>
                  </annotationProcessorPaths>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- Writes PIT's class path for .ci/pit, which runs it on the classes that are already built. -->
      <id>pit</id>
      <dependencies>
        <dependency><groupId>org.pitest</groupId><artifactId>pitest-command-line</artifactId><version>1.31.0</version><scope>test</scope></dependency>
        <dependency><groupId>org.pitest</groupId><artifactId>pitest-junit5-plugin</artifactId><version>1.2.3</version><scope>test</scope></dependency>
        <dependency><groupId>org.junit.platform</groupId><artifactId>junit-platform-launcher</artifactId><scope>test</scope></dependency>
      </dependencies>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-antrun-plugin</artifactId>
            <inherited>false</inherited>
            <executions>
              <execution>
                <id>pit</id>
                <configuration>
                  <target>
                    <pathconvert property="pit.path" refid="maven.test.classpath"/>
                    <echo file="${project.build.directory}/pit/classpath" message="${pit.path}"/>
                  </target>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <id>slow</id>
      <activation><property><name>slow</name></property></activation>
      <properties><excluded.tags/><test.compiler/><scale>5</scale></properties>
    </profile>
    <!-- Each of these variables may choose a collector, and a JVM rejects two. -->
    <profile>
      <id>JAVA_TOOL_OPTIONS</id>
      <activation><property><name>env.JAVA_TOOL_OPTIONS</name></property></activation>
      <properties><collector>-Dariadne.collector=environment</collector></properties>
    </profile>
    <profile>
      <id>JDK_JAVA_OPTIONS</id>
      <activation><property><name>env.JDK_JAVA_OPTIONS</name></property></activation>
      <properties><collector>-Dariadne.collector=environment</collector></properties>
    </profile>
    <profile>
      <id>_JAVA_OPTIONS</id>
      <activation><property><name>env._JAVA_OPTIONS</name></property></activation>
      <properties><collector>-Dariadne.collector=environment</collector></properties>
    </profile>
  </profiles>
</project>
