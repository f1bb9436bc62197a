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
  <artifactId>slotkeeper-node</artifactId>
  <name>Slotkeeper node access</name>
  <description>An agent's connections to its Redis server, its probes, and its view of the server's process.</description>

  <properties>
    <it.forks>3</it.forks>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.slotkeeper</groupId>
      <artifactId>slotkeeper-resp</artifactId>
    </dependency>
    <dependency>
      <groupId>io.slotkeeper</groupId>
      <artifactId>slotkeeper-model</artifactId>
    </dependency>
    <dependency>
      <groupId>io.slotkeeper</groupId>
      <artifactId>slotkeeper-ha</artifactId>
    </dependency>
    <dependency>
      <groupId>io.slotkeeper</groupId>
      <artifactId>slotkeeper-bus</artifactId>
    </dependency>
    <dependency>
      <groupId>io.vertx</groupId>
      <artifactId>vertx-core</artifactId>
    </dependency>
    <dependency>
      <groupId>io.vertx</groupId>
      <artifactId>vertx-redis-client</artifactId>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-api</artifactId>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.slotkeeper</groupId>
      <artifactId>slotkeeper-proptest</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.awaitility</groupId>
      <artifactId>awaitility</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.slotkeeper</groupId>
      <artifactId>slotkeeper-testkit</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>ch.qos.logback</groupId>
      <artifactId>logback-classic</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
      </plugin>
    </plugins>
  </build>
</project>
