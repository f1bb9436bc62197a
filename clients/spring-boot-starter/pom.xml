<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.slotkeeper</groupId>
    <artifactId>slotkeeper</artifactId>
    <version>0.5.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>slotkeeper-spring-boot-starter</artifactId>
  <name>Slotkeeper Spring Boot starter</name>
  <description>Connects Spring Data Redis to the live slot map, in Spring Boot 3.5 and 4.</description>

  <properties>
    <layer.shared>io.slotkeeper:slotkeeper-client</layer.shared>
    <layer.may-use>io.slotkeeper:slotkeeper-client-lettuce</layer.may-use>
    <!-- This module is compiled and tested with the oldest supported Spring Boot line, and with the library versions
         of that line. An application's own Spring Boot replaces them. -->
    <spring-boot.version>3.5.16</spring-boot.version>
    <spring-data-redis.version>3.5.13</spring-data-redis.version>
    <lettuce.version>6.6.0.RELEASE</lettuce.version>
    <netty.version>4.1.135.Final</netty.version>
    <micrometer.version>1.15.12</micrometer.version>
    <jackson.version>2.21.4</jackson.version>
    <spring-boot-4.version>4.2.1</spring-boot-4.version>
  </properties>

  <dependencies>
    <!-- The exclusions keep our versions out of Gradle builds, where the highest requested version wins. -->
    <dependency>
      <groupId>io.slotkeeper</groupId>
      <artifactId>slotkeeper-client</artifactId>
      <exclusions>
        <exclusion>
          <groupId>com.fasterxml.jackson.core</groupId>
          <artifactId>jackson-core</artifactId>
        </exclusion>
        <exclusion>
          <groupId>org.slf4j</groupId>
          <artifactId>slf4j-api</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>io.slotkeeper</groupId>
      <artifactId>slotkeeper-client-lettuce</artifactId>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter-data-redis</artifactId>
      <version>${spring-boot.version}</version>
    </dependency>
    <!-- The client parses the stream with Jackson 2, which Spring Boot 4 manages but does not include. -->
    <dependency>
      <groupId>com.fasterxml.jackson.core</groupId>
      <artifactId>jackson-core</artifactId>
    </dependency>

    <!-- Health and metrics are active only if the application has these modules. -->
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-actuator</artifactId>
      <version>${spring-boot.version}</version>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-health</artifactId>
      <version>${spring-boot-4.version}</version>
      <scope>provided</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>io.micrometer</groupId>
      <artifactId>micrometer-core</artifactId>
      <scope>provided</scope>
    </dependency>
    <!-- The compiler warns unless it finds the annotations of Spring's classes. -->
    <dependency>
      <groupId>com.fasterxml.jackson.core</groupId>
      <artifactId>jackson-annotations</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>com.google.code.findbugs</groupId>
      <artifactId>jsr305</artifactId>
      <version>3.0.2</version>
      <scope>provided</scope>
    </dependency>

    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <pluginManagement>
      <plugins>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-surefire-plugin</artifactId>
          <configuration>
            <!-- The tests run Spring Boot 3.5, which does not have this module. -->
            <classpathDependencyExcludes>
              <classpathDependencyExclude>org.springframework.boot:spring-boot-health</classpathDependencyExclude>
            </classpathDependencyExcludes>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-dependency-plugin</artifactId>
          <executions>
            <execution>
              <id>no-unused-dependency</id>
              <configuration>
                <!-- The comments on these dependencies say why no class refers to them. -->
                <ignoredUnusedDeclaredDependencies combine.children="append">
                  <ignoredUnusedDeclaredDependency>org.springframework.boot:spring-boot-starter-data-redis</ignoredUnusedDeclaredDependency>
                  <ignoredUnusedDeclaredDependency>com.fasterxml.jackson.core:*</ignoredUnusedDeclaredDependency>
                  <ignoredUnusedDeclaredDependency>com.google.code.findbugs:jsr305</ignoredUnusedDeclaredDependency>
                </ignoredUnusedDeclaredDependencies>
              </configuration>
            </execution>
          </executions>
        </plugin>
      </plugins>
    </pluginManagement>
  </build>
</project>
