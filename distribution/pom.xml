<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.ringkv</groupId>
    <artifactId>ringkv</artifactId>
    <version>0.6.0</version>
  </parent>
  <artifactId>ringkv-distribution</artifactId>
  <name>RingKV distribution</name>

  <properties>
    <maven.deploy.skip>true</maven.deploy.skip>
  </properties>

  <dependencies>
    <!-- The programs that bin/kv starts. -->
    <dependency>
      <groupId>io.ringkv</groupId>
      <artifactId>ringkv-server</artifactId>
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
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <!-- The launchers' class path: all jars in target/lib -->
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
  </profiles>
</project>
