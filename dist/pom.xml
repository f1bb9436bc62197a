<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.slotkeeper</groupId>
    <artifactId>slotkeeper</artifactId>
    <version>0.5.0</version>
  </parent>
  <artifactId>slotkeeper-dist</artifactId>
  <name>Slotkeeper dist</name>
  <description>The distribution: a relocatable archive, a Debian package and an RPM.</description>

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
    <dependency>
      <groupId>org.apache.commons</groupId>
      <artifactId>commons-compress</artifactId>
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
      <!-- Uses the repository layout, so that the packages can list each library's coordinates. -->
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
            <id>no-unused-dependency</id>
            <configuration>
              <ignoredUnusedDeclaredDependencies combine.children="append">
                <ignoredUnusedDeclaredDependency>io.slotkeeper:slotkeeper-k8s</ignoredUnusedDeclaredDependency>
              </ignoredUnusedDeclaredDependencies>
              <ignoredNonTestScopedDependencies combine.children="append">
                <!-- A transitive dependency of the CLI, which parses its settings with it. Tests use it to read
                     deploy/compose.yaml. -->
                <ignoredNonTestScopedDependency>org.yaml:snakeyaml</ignoredNonTestScopedDependency>
                <!-- Transitive dependencies of the CLI. Tests use them to reserve ports, and to read the servers' options. -->
                <ignoredNonTestScopedDependency>io.slotkeeper:*</ignoredNonTestScopedDependency>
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
            <!-- Everything in these directories is shipped, including former dependencies that an earlier build has
                 left there. -->
            <id>no-former-libraries</id>
            <phase>process-classes</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <delete dir="${project.build.directory}/libraries"/>
                <delete dir="${project.build.directory}/kubernetes"/>
                <delete file="${project.build.directory}/bom.json"/>
                <!-- The Dockerfile adds every archive that it finds, including those of an earlier version. -->
                <delete>
                  <fileset dir="${project.build.directory}" includes="slotkeeper*.tar.gz slotkeeper*.deb slotkeeper*.rpm" excludes="*-${project.version}-1.noarch.rpm *-${project.version}.tar.gz *_${project.version}_all.deb"/>
                </delete>
              </target>
            </configuration>
          </execution>
          <execution>
            <!-- In a source tree, the launcher runs from target/lib. -->
            <id>class-path</id>
            <phase>package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <java classname="io.slotkeeper.dist.LibDirectory" classpathref="maven.compile.classpath" fork="true" failonerror="true">
                  <jvmarg line="-XX:TieredStopAtLevel=1 -XX:+UseSerialGC"/>
                  <arg file="${project.basedir}"/>
                  <arg value="${project.version}"/>
                </java>
              </target>
            </configuration>
          </execution>
          <execution>
            <!-- Builds the CDS archives after the jar. The build also succeeds if no cluster can be started;
                 servers then only start more slowly. -->
            <id>class-archives</id>
            <phase>package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <skip>${cds.skip}</skip>
              <target>
                <exec executable="${project.basedir}/../slotkeeper" osfamily="unix" failifexecutionfails="false" timeout="180000" output="${project.build.directory}/build-cds.log">
                  <arg value="build-cds"/>
                  <env key="JAVA_HOME" value="${java.home}"/>
                  <env key="SLOTKEEPER_SKIP_BUILD" value="1"/>
                </exec>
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
              <!-- Building the packages takes a while, and a module's tests do not need them. Skip them with
                   -Dpackages.skip. -->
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
        <configuration>
          <systemPropertyVariables>
            <slotkeeper.tests.maven>offline=${settings.offline}</slotkeeper.tests.maven>
          </systemPropertyVariables>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.cyclonedx</groupId>
        <artifactId>cyclonedx-maven-plugin</artifactId>
      </plugin>
      <plugin>
        <groupId>org.vafer</groupId>
        <artifactId>jdeb</artifactId>
        <version>1.15</version>
        <executions>
          <execution>
            <id>debian-package</id>
            <phase>package</phase>
            <goals>
              <goal>jdeb</goal>
            </goals>
            <configuration>
              <skip>${packages.skip}</skip>
              <attach>false</attach>
              <deb>${project.build.directory}/slotkeeper_[[version]]_all.deb</deb>
              <controlDir>${project.basedir}/src/main/files/debian</controlDir>
              <dataSet>
                <data>
                  <type>archive</type>
                  <src>${project.build.directory}/debian-data.tar</src>
                </data>
              </dataSet>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- Written in Java, so the build needs no rpmbuild. -->
      <plugin>
        <groupId>de.dentrassi.maven</groupId>
        <artifactId>rpm</artifactId>
        <version>1.13.0</version>
        <executions>
          <execution>
            <id>rpm-package</id>
            <phase>package</phase>
            <goals>
              <goal>rpm</goal>
            </goals>
            <configuration>
              <skip>${packages.skip}</skip>
              <attach>false</attach>
              <packageName>slotkeeper</packageName>
              <outputFileName>slotkeeper-${project.version}-1.noarch.rpm</outputFileName>
              <summary>Control plane for sharded Redis</summary>
              <description>Failover, planned switchovers and a slot map that is pushed to clients, for Redis and Valkey.</description>
              <evalHostname>false</evalHostname>
              <skipSigning>true</skipSigning>
              <requires>
                <require><name>bash</name></require>
                <require><name>findutils</name></require>
                <require><name>util-linux</name></require>
              </requires>
              <prerequisites>
                <prerequisite><name>coreutils</name></prerequisite>
                <prerequisite><name>grep</name></prerequisite>
                <prerequisite><name>sed</name></prerequisite>
                <prerequisite><name>systemd</name></prerequisite>
              </prerequisites>
              <!-- dnf removes what it has installed for a package, even if that package refuses its own removal. -->
              <suggests>
                <suggest><name>jre-25-headless</name></suggest>
                <suggest><name>(redis or valkey)</name></suggest>
              </suggests>
              <beforeInstallation><file>${project.build.directory}/rpm/scriptlets/pre</file></beforeInstallation>
              <afterInstallation><file>${project.build.directory}/rpm/scriptlets/post</file></afterInstallation>
              <beforeRemoval><file>${project.build.directory}/rpm/scriptlets/preun</file></beforeRemoval>
              <afterRemoval><file>${project.build.directory}/rpm/scriptlets/postun</file></afterRemoval>
              <!-- The package owns only these directories and their subdirectories. -->
              <generateIntermediateDirectories>
                <baseDirectory>/etc/slotkeeper</baseDirectory>
                <baseDirectory>/usr/share/slotkeeper</baseDirectory>
                <baseDirectory>/usr/share/doc/slotkeeper</baseDirectory>
              </generateIntermediateDirectories>
              <entries>
                <entry>
                  <name>/etc/slotkeeper</name>
                  <configuration>true</configuration>
                  <noreplace>true</noreplace>
                  <collect>
                    <from>${project.build.directory}/rpm/root/etc/slotkeeper</from>
                  </collect>
                </entry>
                <entry>
                  <name>/usr/share/slotkeeper</name>
                  <collect>
                    <from>${project.build.directory}/rpm/root/usr/share/slotkeeper</from>
                  </collect>
                </entry>
                <entry>
                  <name>/usr/share/doc/slotkeeper</name>
                  <collect>
                    <from>${project.build.directory}/rpm/root/usr/share/doc/slotkeeper</from>
                  </collect>
                </entry>
                <entry>
                  <name>/usr</name>
                  <collect>
                    <from>${project.build.directory}/rpm/root/usr</from>
                    <directories>false</directories>
                    <excludes>
                      <exclude>share/slotkeeper/**</exclude>
                      <exclude>share/doc/slotkeeper/**</exclude>
                    </excludes>
                  </collect>
                </entry>
                <entry>
                  <name>/usr/bin/slotkeeper</name>
                  <linkTo>../share/slotkeeper/bin/slotkeeper</linkTo>
                  <mode>0777</mode>
                </entry>
                <entry>
                  <name>/usr/lib/systemd/system/timers.target.wants/slotkeeper-build-cds.timer</name>
                  <linkTo>../slotkeeper-build-cds.timer</linkTo>
                  <mode>0777</mode>
                </entry>
              </entries>
              <!-- PackagesIT compares the modes with those in the Debian package. -->
              <defaultRuleset>programs</defaultRuleset>
              <rulesets>
                <ruleset>
                  <id>programs</id>
                  <rules>
                    <rule><when><prefix>/usr/sbin/</prefix></when><mode>0755</mode></rule>
                    <rule><when><prefix>/usr/share/slotkeeper/bin/</prefix></when><mode>0755</mode></rule>
                    <rule><when><prefix>/usr/share/slotkeeper/hooks/</prefix></when><mode>0755</mode></rule>
                    <rule><when><prefix>/usr/share/slotkeeper/systemd/build-cds</prefix></when><mode>0755</mode></rule>
                    <rule><when><prefix>/usr/share/slotkeeper/systemd/drain-before-stop</prefix></when><mode>0755</mode></rule>
                  </rules>
                </ruleset>
              </rulesets>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- The launcher builds the Kubernetes operator only for the commands that need it. The packages ship it as a
         separate archive. -->
    <profile>
      <id>operator</id>
      <activation>
        <property>
          <name>!without-operator</name>
        </property>
      </activation>
      <dependencies>
        <dependency>
          <groupId>io.slotkeeper</groupId>
          <artifactId>slotkeeper-k8s</artifactId>
          <scope>provided</scope>
        </dependency>
      </dependencies>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-dependency-plugin</artifactId>
            <executions>
              <execution>
                <id>libraries-for-kubernetes</id>
                <phase>prepare-package</phase>
                <goals>
                  <goal>copy-dependencies</goal>
                </goals>
                <configuration>
                  <outputDirectory>${project.build.directory}/kubernetes</outputDirectory>
                  <includeScope>provided</includeScope>
                  <useRepositoryLayout>true</useRepositoryLayout>
                  <overWriteSnapshots>true</overWriteSnapshots>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- Builds images without a Docker daemon: ./mvnw -DskipTests -P images package
         -Dimage.repository=REGISTRY/PATH -->
    <profile>
      <id>images</id>
      <properties>
        <image.repository>ghcr.io/slotkeeper</image.repository>
        <image.tag>latest</image.tag>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>com.google.cloud.tools</groupId>
            <artifactId>jib-maven-plugin</artifactId>
            <version>3.5.4</version>
            <configuration>
              <from>
                <image>eclipse-temurin:25-jre</image>
              </from>
              <extraDirectories>
                <paths>
                  <path>
                    <from>${project.basedir}/..</from>
                    <into>/usr/local/bin</into>
                    <includes>slotkeeper</includes>
                  </path>
                  <path>
                    <from>${project.build.directory}/lib</from>
                    <into>/usr/local/lib</into>
                    <excludes>*.jsa,embedded-redis-*.jar</excludes>
                  </path>
                </paths>
                <permissions>
                  <permission>
                    <file>/usr/local/bin/slotkeeper</file>
                    <mode>755</mode>
                  </permission>
                </permissions>
              </extraDirectories>
              <container>
                <user>999:999</user>
              </container>
            </configuration>
            <executions>
              <execution>
                <id>agent-image</id>
                <phase>package</phase>
                <goals>
                  <goal>build</goal>
                </goals>
                <configuration>
                  <to>
                    <image>${image.repository}/agent:${image.tag}</image>
                  </to>
                  <container>
                    <entrypoint>slotkeeper,agent</entrypoint>
                  </container>
                </configuration>
              </execution>
              <execution>
                <id>coordinator-image</id>
                <phase>package</phase>
                <goals>
                  <goal>build</goal>
                </goals>
                <configuration>
                  <to>
                    <image>${image.repository}/coordinator:${image.tag}</image>
                  </to>
                  <container>
                    <entrypoint>slotkeeper,coordinator</entrypoint>
                  </container>
                </configuration>
              </execution>
              <execution>
                <id>operator-image</id>
                <phase>package</phase>
                <goals>
                  <goal>build</goal>
                </goals>
                <configuration>
                  <to>
                    <image>${image.repository}/operator:${image.tag}</image>
                  </to>
                  <container>
                    <entrypoint>slotkeeper,operator</entrypoint>
                  </container>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
