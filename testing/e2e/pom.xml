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
  <artifactId>slotkeeper-e2e</artifactId>
  <name>Slotkeeper e2e</name>
  <description>Tests only: the Helm chart and the images on a real Kubernetes.</description>

  <properties>
    <layer.may-use>io.slotkeeper:*</layer.may-use>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.slotkeeper</groupId>
      <artifactId>slotkeeper-net</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.slotkeeper</groupId>
      <artifactId>slotkeeper-certs</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.slotkeeper</groupId>
      <artifactId>slotkeeper-testkit</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.slotkeeper</groupId>
      <artifactId>slotkeeper-client</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.slotkeeper</groupId>
      <artifactId>slotkeeper-client-jedis</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.dataformat</groupId>
      <artifactId>jackson-dataformat-yaml</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.awaitility</groupId>
      <artifactId>awaitility</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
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
