<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.slotkeeper</groupId>
    <artifactId>slotkeeper</artifactId>
    <version>0.3.0</version>
  </parent>
  <artifactId>slotkeeper-dist</artifactId>
  <name>Slotkeeper dist</name>
  <description>What is installed: an archive to unpack anywhere, and a package for Debian and Ubuntu.</description>

  <properties>
    <layer.may-use>io.slotkeeper:*</layer.may-use>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.slotkeeper</groupId>
      <artifactId>slotkeeper-cli</artifactId>
    </dependency>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
    </dependency>
    <!-- For the build alone: it is not installed. -->
    <dependency>
      <groupId>org.apache.commons</groupId>
      <artifactId>commons-compress</artifactId>
      <scope>provided</scope>
    </dependency>
    <!-- What only images need has an archive of its own. -->
    <dependency>
      <groupId>io.slotkeeper</groupId>
      <artifactId>slotkeeper-k8s</artifactId>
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
    <plugins>
      <!-- As a repository, so that the packages can say what each library is. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>libraries</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>copy-dependencies</goal>
            </goals>
            <configuration>
              <outputDirectory>${project.build.directory}/libraries</outputDirectory>
              <includeScope>runtime</includeScope>
              <useRepositoryLayout>true</useRepositoryLayout>
              <overWriteSnapshots>true</overWriteSnapshots>
            </configuration>
          </execution>
          <execution>
            <id>libraries-for-kubernetes</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>copy-dependencies</goal>
            </goals>
            <configuration>
              <outputDirectory>${project.build.directory}/kubernetes</outputDirectory>
              <includeScope>provided</includeScope>
              <!-- Of the build alone. -->
              <excludeArtifactIds>commons-compress,commons-codec,commons-io,commons-lang3</excludeArtifactIds>
              <useRepositoryLayout>true</useRepositoryLayout>
              <overWriteSnapshots>true</overWriteSnapshots>
            </configuration>
          </execution>
          <execution>
            <id>no-unused-dependency</id>
            <configuration>
              <ignoredUnusedDeclaredDependencies combine.children="append">
                <ignoredUnusedDeclaredDependency>io.slotkeeper:slotkeeper-k8s</ignoredUnusedDeclaredDependency>
              </ignoredUnusedDeclaredDependencies>
              <ignoredNonTestScopedDependencies combine.children="append">
                <!-- Comes with the command line, which reads its settings with it; tests read compose.yaml. -->
                <ignoredNonTestScopedDependency>org.yaml:snakeyaml</ignoredNonTestScopedDependency>
                <!-- Comes with the command line, whose quickstart runs servers with it; tests take their ports from it. -->
                <ignoredNonTestScopedDependency>io.slotkeeper:slotkeeper-testkit</ignoredNonTestScopedDependency>
              </ignoredNonTestScopedDependencies>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <!-- All that lies there is shipped, also what an earlier build has left of a former dependency. -->
            <id>no-former-libraries</id>
            <phase>process-classes</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <delete dir="${project.build.directory}/libraries"/>
                <delete dir="${project.build.directory}/kubernetes"/>
                <!-- The Dockerfile adds every archive that it finds, including those of an earlier version. -->
                <delete>
                  <fileset dir="${project.build.directory}" includes="slotkeeper*.tar.gz slotkeeper*.deb" excludes="*-${project.version}.tar.gz *_${project.version}_all.deb"/>
                </delete>
              </target>
            </configuration>
          </execution>
          <execution>
            <id>packages</id>
            <phase>package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <!-- They take a while, and whoever only runs the tests of a module needs none: -Dpackages.skip -->
              <skip>${packages.skip}</skip>
              <target>
                <java classname="io.slotkeeper.dist.Packages" classpathref="maven.compile.classpath" fork="true"
                      failonerror="true">
                  <jvmarg line="-XX:TieredStopAtLevel=1 -XX:+UseSerialGC"/>
                  <arg file="${project.basedir}"/>
                  <arg value="${project.version}"/>
                </java>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
      </plugin>
    </plugins>
  </build>
</project>
