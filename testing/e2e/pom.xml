<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.slotkeeper</groupId>
    <artifactId>slotkeeper</artifactId>
    <version>0.3.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>slotkeeper-e2e</artifactId>
  <name>Slotkeeper e2e</name>
  <description>Tests only: a mock Kubernetes whose pods are real Slotkeeper processes.</description>

  <properties>
    <layer.may-use>io.slotkeeper:*</layer.may-use>
    <!-- As in k8s, the versions that the mock API server needs. The processes under test have their own class
         paths. -->
    <vertx.version>4.5.24</vertx.version>
    <netty.version>4.1.130.Final</netty.version>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.slotkeeper</groupId>
      <artifactId>slotkeeper-k8s</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.slotkeeper</groupId>
      <artifactId>slotkeeper-k8s</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.slotkeeper</groupId>
      <artifactId>slotkeeper-testkit</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- Only sets the build order: the servers run from dist/target/lib. -->
    <dependency>
      <groupId>io.slotkeeper</groupId>
      <artifactId>slotkeeper-dist</artifactId>
      <version>${project.version}</version>
      <type>pom</type>
      <scope>test</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>io.fabric8</groupId>
      <artifactId>kubernetes-client-api</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- Dependencies of the k8s test-jar. -->
    <dependency>
      <groupId>io.fabric8</groupId>
      <artifactId>kubernetes-server-mock</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>com.networknt</groupId>
      <artifactId>json-schema-validator</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>dev.cel</groupId>
      <artifactId>compiler</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>dev.cel</groupId>
      <artifactId>runtime</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>ch.qos.logback</groupId>
      <artifactId>logback-classic</artifactId>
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
