<?xml version="1.0" encoding="UTF-8"?>
<!-- The versions of what a Java program uses of RingKV. It has no parent, because whoever imports it would get the versions
     of all libraries that RingKV is built with. -->
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>io.ringkv</groupId>
  <artifactId>ringkv-bom</artifactId>
  <version>0.6.0</version>
  <packaging>pom</packaging>
  <name>RingKV versions</name>
  <description>The versions of RingKV's Java library and of the modules that it needs.</description>

  <licenses>
    <license>
      <name>MIT</name>
      <url>https://opensource.org/license/mit</url>
    </license>
  </licenses>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>io.ringkv</groupId>
        <artifactId>ringkv-client</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.ringkv</groupId>
        <artifactId>ringkv-embedded</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.ringkv</groupId>
        <artifactId>ringkv-transport</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.ringkv</groupId>
        <artifactId>ringkv-protocol</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.ringkv</groupId>
        <artifactId>ringkv-resp</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.ringkv</groupId>
        <artifactId>ringkv-hashing</artifactId>
        <version>${project.version}</version>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <build>
    <plugins>
      <!-- So that ./mvnw spotless:apply works, which asks each module. -->
      <plugin>
        <groupId>com.diffplug.spotless</groupId>
        <artifactId>spotless-maven-plugin</artifactId>
        <version>3.11.0</version>
        <configuration>
          <skip>true</skip>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>release</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-deploy-plugin</artifactId>
            <version>3.2.0</version>
            <executions>
              <execution>
                <id>local-repository</id>
                <phase>package</phase>
                <goals>
                  <goal>deploy</goal>
                </goals>
                <configuration>
                  <altDeploymentRepository>packages::file://${maven.multiModuleProjectDirectory}/distribution/target/packages/maven</altDeploymentRepository>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
