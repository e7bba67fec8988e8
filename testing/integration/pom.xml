<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.ringkv</groupId>
    <artifactId>ringkv</artifactId>
    <version>0.6.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>ringkv-integration-tests</artifactId>
  <name>RingKV integration tests</name>

  <properties>
    <maven.deploy.skip>true</maven.deploy.skip>
    <!-- Of the servers that tests start: the same on every machine, and small enough that a leak shows. -->
    <server.heap>-Xmx256m</server.heap>
    <faults.jit />
  </properties>

  <dependencies>
    <dependency>
      <!-- The tests run bin/kv, so its jars must be collected first. -->
      <groupId>io.ringkv</groupId>
      <artifactId>ringkv-distribution</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
    <!-- Every module by name: the coverage report is of those named here. -->
    <dependency>
      <groupId>io.ringkv</groupId>
      <artifactId>ringkv-hashing</artifactId>
    </dependency>
    <dependency>
      <groupId>io.ringkv</groupId>
      <artifactId>ringkv-protocol</artifactId>
    </dependency>
    <dependency>
      <groupId>io.ringkv</groupId>
      <artifactId>ringkv-model</artifactId>
    </dependency>
    <dependency>
      <groupId>io.ringkv</groupId>
      <artifactId>ringkv-runtime</artifactId>
    </dependency>
    <dependency>
      <groupId>io.ringkv</groupId>
      <artifactId>ringkv-coordinator</artifactId>
    </dependency>
    <dependency>
      <groupId>io.ringkv</groupId>
      <artifactId>ringkv-storage-node</artifactId>
    </dependency>
    <dependency>
      <groupId>io.ringkv</groupId>
      <artifactId>ringkv-server</artifactId>
    </dependency>
    <dependency>
      <groupId>io.ringkv</groupId>
      <artifactId>ringkv-redis</artifactId>
    </dependency>
    <dependency>
      <groupId>io.ringkv</groupId>
      <artifactId>ringkv-client</artifactId>
    </dependency>
    <dependency>
      <groupId>io.ringkv</groupId>
      <artifactId>ringkv-cli</artifactId>
    </dependency>
    <dependency>
      <groupId>io.ringkv</groupId>
      <artifactId>ringkv-grpc</artifactId>
    </dependency>
    <dependency>
      <groupId>io.ringkv</groupId>
      <artifactId>ringkv-simulation</artifactId>
    </dependency>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
    </dependency>
    <dependency>
      <groupId>io.ringkv</groupId>
      <artifactId>ringkv-benchmarks</artifactId>
    </dependency>
    <dependency>
      <groupId>io.ringkv</groupId>
      <artifactId>ringkv-runtime</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.ringkv</groupId>
      <artifactId>ringkv-embedded</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- Redis clients and programs above them, as applications have them. -->
    <dependency>
      <groupId>redis.clients</groupId>
      <artifactId>jedis</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.lettuce</groupId>
      <artifactId>lettuce-core</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.springframework.data</groupId>
      <artifactId>spring-data-redis</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.springframework.session</groupId>
      <artifactId>spring-session-data-redis</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.redisson</groupId>
      <artifactId>redisson</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>net.javacrumbs.shedlock</groupId>
      <artifactId>shedlock-provider-redis-spring</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.github.siom79.japicmp</groupId>
      <artifactId>japicmp</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <executions>
          <execution>
            <!-- Untagged tests run in the next execution, beside the smoke test. -->
            <id>default-test</id>
            <phase>none</phase>
          </execution>
          <execution>
            <!-- Real processes, real sockets, real disks: needs the packaged jars. -->
            <id>process</id>
            <phase>integration-test</phase>
            <goals>
              <goal>test</goal>
            </goals>
            <configuration>
              <skip>${process.skip}</skip>
              <groups>${process.groups}</groups>
              <!-- A node collects garbage when it starts, which would pause the other servers in the test's JVM. -->
              <argLine>@{coverage.agent} ${test.jvm.args} ${test.jit} -XX:+DisableExplicitGC</argLine>
              <redirectTestOutputToFile>true</redirectTestOutputToFile>
              <systemPropertyVariables>
                <!-- Servers that live for seconds are never compiled twice. -->
                <ringkv.server.java.opts>${server.heap} -XX:TieredStopAtLevel=1</ringkv.server.java.opts>
              </systemPropertyVariables>
            </configuration>
          </execution>
          <execution>
            <!-- Real processes under load and real faults: needs the packaged jars, and root. -->
            <id>faults</id>
            <phase>integration-test</phase>
            <goals>
              <goal>test</goal>
            </goals>
            <configuration>
              <skip>${faults.skip}</skip>
              <jvm>${project.basedir}/src/faults/bin/java</jvm>
              <environmentVariables>
                <RINGKV_TEST_JAVA>${java.home}/bin/java</RINGKV_TEST_JAVA>
              </environmentVariables>
              <groups>${faults.groups}</groups>
              <systemPropertyVariables>
                <ringkv.server.java.opts>${server.heap} ${faults.jit}</ringkv.server.java.opts>
                <ringkv.faults.seconds>${faults.seconds}</ringkv.faults.seconds>
              </systemPropertyVariables>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>coverage</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.jacoco</groupId>
            <artifactId>jacoco-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>coverage-report</id>
                <phase>post-integration-test</phase>
                <goals>
                  <goal>report-aggregate</goal>
                </goals>
                <configuration>
                  <skip>${unit.skip}</skip>
                  <title>What the unit tests of RingKV run</title>
                  <outputDirectory>${maven.multiModuleProjectDirectory}/distribution/target/coverage</outputDirectory>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-antrun-plugin</artifactId>
            <executions>
              <execution>
                <id>coverage-summary</id>
                <phase>verify</phase>
                <goals>
                  <goal>run</goal>
                </goals>
                <configuration>
                  <skip>${unit.skip}</skip>
                  <target>
                    <java sourcefile="${project.basedir}/src/coverage/CoverageSummary.java" fork="true" failonerror="true">
                      <arg file="${maven.multiModuleProjectDirectory}/distribution/target/coverage/jacoco.csv" />
                    </java>
                  </target>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
