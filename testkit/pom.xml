<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
    xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
    xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.trefoil</groupId>
    <artifactId>trefoil-libraries</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../libraries/pom.xml</relativePath>
  </parent>
  <artifactId>trefoil-testkit</artifactId>

  <name>Trefoil test kit</name>
  <description>Real Trefoil nodes for JUnit tests, which can kill, pause and restart them</description>

  <properties>
    <trefoil.packaged>${project.basedir}/../target/quarkus-app</trefoil.packaged>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.trefoil</groupId>
      <artifactId>trefoil-client</artifactId>
      <version>${project.version}</version>
    </dependency>
    <!-- The user's project brings JUnit. -->
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.platform</groupId>
      <artifactId>junit-platform-launcher</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.awaitility</groupId>
      <artifactId>awaitility</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <archive>
            <manifestEntries>
              <Automatic-Module-Name>io.trefoil.testkit</Automatic-Module-Name>
            </manifestEntries>
          </archive>
        </configuration>
      </plugin>
      <!-- The server travels as one archive, into which no class loader looks. Its start-up cache fits no copy. -->
      <plugin>
        <artifactId>maven-antrun-plugin</artifactId>
        <version>3.2.0</version>
        <executions>
          <execution>
            <id>pack-server</id>
            <phase>generate-resources</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <available property="is-packaged" file="${trefoil.packaged}/quarkus-run.jar"/>
                <fail unless="is-packaged" message="The server is not built. Run './mvnw install -DskipTests' in the top folder."/>
                <zip destfile="${project.build.outputDirectory}/io/trefoil/testkit/server.zip"
                    basedir="${trefoil.packaged}" excludes="app.aot*" compress="false" filesonly="true"/>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <systemPropertyVariables>
            <!-- There it starts sooner. The example uses the server in the kit. -->
            <trefoil.testkit.server>${trefoil.packaged}</trefoil.testkit.server>
          </systemPropertyVariables>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
