<?xml version="1.0" encoding="UTF-8"?>
<!-- This POM has no parent, so importing it sets only the versions of Slotkeeper's modules and of Hazelcast. -->
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>io.slotkeeper</groupId>
  <artifactId>slotkeeper-bom</artifactId>
  <version>0.5.0</version>
  <packaging>pom</packaging>
  <name>Slotkeeper BOM</name>
  <description>Versions of the modules that applications depend on.</description>
  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0</url>
    </license>
  </licenses>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>io.slotkeeper</groupId>
        <artifactId>slotkeeper-model</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.slotkeeper</groupId>
        <artifactId>slotkeeper-net</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.slotkeeper</groupId>
        <artifactId>slotkeeper-client</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.slotkeeper</groupId>
        <artifactId>slotkeeper-client-jedis</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.slotkeeper</groupId>
        <artifactId>slotkeeper-client-lettuce</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.slotkeeper</groupId>
        <artifactId>slotkeeper-client-vertx</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.slotkeeper</groupId>
        <artifactId>slotkeeper-spring-boot-starter</artifactId>
        <version>${project.version}</version>
      </dependency>
      <!-- A member of the coordinators' event bus needs their minor version of Hazelcast, and vertx-hazelcast depends
           on an older one. Keep this equal to hazelcast.version in the root POM. -->
      <dependency>
        <groupId>com.hazelcast</groupId>
        <artifactId>hazelcast</artifactId>
        <version>5.7.0</version>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <build>
    <plugins>
      <!-- This module has nothing to format, but `./mvnw spotless:apply` needs the plugin in every module. -->
      <plugin>
        <groupId>com.diffplug.spotless</groupId>
        <artifactId>spotless-maven-plugin</artifactId>
        <version>3.12.0</version>
      </plugin>
    </plugins>
  </build>
</project>
