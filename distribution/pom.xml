<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.ringkv</groupId>
    <artifactId>ringkv</artifactId>
    <version>0.3.0</version>
  </parent>
  <artifactId>ringkv-distribution</artifactId>
  <name>RingKV distribution</name>

  <properties>
    <maven.deploy.skip>true</maven.deploy.skip>
    <!-- Of the servers that tests start: the same on every machine, and small enough that a leak shows. -->
    <server.heap>-Xmx256m</server.heap>
    <faults.jit />
  </properties>

  <dependencies>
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
      <artifactId>ringkv-transport</artifactId>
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
              <forkCount>${test.forks}</forkCount>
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
              <forkCount>${test.forks}</forkCount>
              <systemPropertyVariables>
                <ringkv.server.java.opts>${server.heap} ${faults.jit}</ringkv.server.java.opts>
                <ringkv.faults.seconds>${faults.seconds}</ringkv.faults.seconds>
              </systemPropertyVariables>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <!-- The launchers' class path: target/lib/* -->
            <id>collect-runtime-jars</id>
            <phase>package</phase>
            <goals>
              <goal>copy-dependencies</goal>
            </goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <outputDirectory>${project.build.directory}/lib</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <!-- What the launcher makes its class-data archive from. Stands behind the jars: Maven keeps the order. -->
            <id>list-classes</id>
            <phase>package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <!-- The launcher puts every jar in this folder on the class path. -->
                <delete>
                  <fileset dir="${project.build.directory}/lib" includes="ringkv-*.jar" excludes="ringkv-*-${project.version}.jar" />
                </delete>
                <java sourcefile="${project.basedir}/src/classes/ClassList.java" fork="true" failonerror="true">
                  <arg file="${project.build.directory}/lib" />
                  <arg file="${project.build.directory}/lib/kv.classes" />
                </java>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>tests</id>
      <activation>
        <property>
          <name>!quick</name>
        </property>
      </activation>
      <dependencies>
        <dependency>
          <!-- Not shipped. -->
          <groupId>io.ringkv</groupId>
          <artifactId>ringkv-benchmarks</artifactId>
          <scope>provided</scope>
        </dependency>
        <dependency>
          <groupId>io.ringkv</groupId>
          <artifactId>ringkv-transport</artifactId>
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
    </profile>
    <profile>
      <!-- Archives for each platform: ./mvnw -Prelease -DskipTests package. The profile "machine" tests them. -->
      <id>release</id>
      <build>
        <plugins>
          <plugin>
            <!-- In "clean package", the other modules have already deployed to this repository. -->
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-clean-plugin</artifactId>
            <configuration>
              <excludeDefaultDirectories>true</excludeDefaultDirectories>
              <filesets>
                <fileset>
                  <directory>${project.build.directory}</directory>
                  <excludes>
                    <exclude>packages/maven/**</exclude>
                  </excludes>
                </fileset>
              </filesets>
            </configuration>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-antrun-plugin</artifactId>
            <dependencies>
              <dependency>
                <groupId>org.vafer</groupId>
                <artifactId>jdeb</artifactId>
                <version>${jdeb.version}</version>
              </dependency>
              <dependency>
                <groupId>com.google.cloud.tools</groupId>
                <artifactId>jib-core</artifactId>
                <version>${jib.version}</version>
              </dependency>
            </dependencies>
            <executions>
              <execution>
                <id>packages</id>
                <phase>package</phase>
                <goals>
                  <goal>run</goal>
                </goals>
                <configuration>
                  <target>
                    <ant antfile="${project.basedir}/src/package/build.xml" inheritAll="false" inheritRefs="true" dir="${project.basedir}/src/package">
                      <property name="version" value="${project.version}"/>
                      <property name="root" value="${maven.multiModuleProjectDirectory}"/>
                      <property name="build" value="${project.build.directory}/packages"/>
                      <property name="jars" value="${project.build.directory}/lib"/>
                      <property name="rocksdb" value="${rocksdb.version}"/>
                      <propertyset>
                        <propertyref name="image.base"/>
                      </propertyset>
                    </ant>
                  </target>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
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
                  <outputDirectory>${project.build.directory}/coverage</outputDirectory>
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
                      <arg file="${project.build.directory}/coverage/jacoco.csv" />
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
