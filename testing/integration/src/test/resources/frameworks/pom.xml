<?xml version="1.0" encoding="UTF-8"?>
<!-- The libraries of the Java programs beside this file. Each profile has its own version of Jedis. -->
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>io.ringkv</groupId>
  <artifactId>search-frameworks</artifactId>
  <version>1</version>
  <profiles>
    <profile>
      <id>SpringAi</id>
      <dependencies>
        <dependency>
          <groupId>org.springframework.ai</groupId>
          <artifactId>spring-ai-redis-store</artifactId>
          <version>1.1.2</version>
        </dependency>
      </dependencies>
    </profile>
    <profile>
      <id>LangChain4j</id>
      <dependencies>
        <dependency>
          <groupId>dev.langchain4j</groupId>
          <artifactId>langchain4j-community-redis</artifactId>
          <version>1.11.0-beta19</version>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
