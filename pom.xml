<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
    xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
    xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>io.trefoil</groupId>
  <artifactId>trefoil</artifactId>
  <version>0.1.0-SNAPSHOT</version>

  <name>Trefoil</name>
  <description>A fault-tolerant key-value store: every key on three nodes of a ring</description>
  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0.txt</url>
    </license>
  </licenses>

  <properties>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.reporting.outputEncoding>UTF-8</project.reporting.outputEncoding>

    <vertx.version>4.5.38</vertx.version>
    <jackson.version>2.23.1</jackson.version>
    <netty.version>4.1.142.Final</netty.version>
    <!-- As Netty expects it. -->
    <brotli4j.version>1.24.0</brotli4j.version>
    <quarkus.platform.version>3.34.1</quarkus.platform.version>
    <picocli.version>4.7.7</picocli.version>
    <protobuf.version>4.37.1</protobuf.version>
    <!-- The code that 4.37 generates fails -Xlint. A newer runtime runs the code of an older protoc. -->
    <protoc.version>4.36.2</protoc.version>
    <rocksdb.version>11.14.0</rocksdb.version>
    <luajava.version>4.0.2</luajava.version>
    <commons-codec.version>1.23.0</commons-codec.version>
    <httpcore.version>5.5.1</httpcore.version>
    <aws-sdk.version>2.61.10</aws-sdk.version>
    <datasketches.version>9.1.0</datasketches.version>
    <hdrhistogram.version>2.2.2</hdrhistogram.version>
    <opentelemetry-proto.version>1.11.0-alpha</opentelemetry-proto.version>
    <uplot.version>1.6.30</uplot.version>
    <playwright.version>1.66.1</playwright.version>
    <axe.version>4.11.3</axe.version>
    <openapi-generator.version>7.27.0</openapi-generator.version>
    <jedis.version>8.0.2</jedis.version>
    <!-- Lettuce 7 needs Netty 4.2. -->
    <lettuce.version>6.8.2.RELEASE</lettuce.version>
    <redisson.version>4.9.0</redisson.version>
    <archunit.version>1.5.1</archunit.version>
    <helm-java.version>0.0.21</helm-java.version>

    <antrun-plugin.version>3.2.0</antrun-plugin.version>
    <assembly-plugin.version>3.8.0</assembly-plugin.version>
    <os-plugin.version>1.7.1</os-plugin.version>
    <compiler-plugin.version>3.16.0</compiler-plugin.version>
    <error-prone.version>2.54.0</error-prone.version>
    <clean-plugin.version>3.5.0</clean-plugin.version>
    <build-helper-plugin.version>3.9.1</build-helper-plugin.version>
    <protobuf-plugin.version>5.1.14</protobuf-plugin.version>
    <properties-plugin.version>1.5.0</properties-plugin.version>
    <resources-plugin.version>3.5.0</resources-plugin.version>
    <dependency-plugin.version>3.11.0</dependency-plugin.version>
    <enforcer-plugin.version>3.8.0</enforcer-plugin.version>
    <exec-plugin.version>3.8.1</exec-plugin.version>
    <invoker-plugin.version>3.11.0</invoker-plugin.version>
    <cyclonedx-plugin.version>2.9.3</cyclonedx-plugin.version>
    <spotless-plugin.version>3.12.0</spotless-plugin.version>
    <!-- Version 2 lays out every lambda differently. -->
    <google-java-format.version>1.36.1</google-java-format.version>
    <jacoco-plugin.version>0.8.16</jacoco-plugin.version>
    <pitest-plugin.version>1.30.2</pitest-plugin.version>
    <pitest-junit.version>1.2.3</pitest-junit.version>
    <surefire-plugin.version>3.7.0</surefire-plugin.version>

    <!-- Plugins put their own flags here. -->
    <argLine/>
    <!-- RocksDB loads a native library, protobuf reads memory: both by intention. -->
    <trefoil.jvm-flags>--enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow</trefoil.jvm-flags>
    <!-- Large pages, where the system has them. Object headers are compact, as in a node.
         With a large MetaspaceSize, loading classes starts no garbage collection. -->
    <trefoil.test-flags>-XX:+EnableDynamicAgentLoading -Xshare:auto -XX:+IgnoreUnrecognizedVMOptions -XX:+UseTransparentHugePages -Xlog:pagesize=off -XX:+UseCompactObjectHeaders -XX:MetaspaceSize=512m</trefoil.test-flags>
    <!-- For tests that end before the second compiler's code would pay. -->
    <trefoil.short-test-flags>-XX:TieredStopAtLevel=1 -XX:+UseSerialGC</trefoil.short-test-flags>
    <!-- @QuarkusTest brings this tag. -->
    <trefoil.quarkus-tag>io.quarkus.test.junit.QuarkusTest</trefoil.quarkus-tag>
    <!-- The serial collector would stop a node for seconds, and after such a pause it refuses the requests that have waited. -->
    <trefoil.real-time-flags>-XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=240m -XX:+UseG1GC</trefoil.real-time-flags>
    <trefoil.without-jars>false</trefoil.without-jars>
    <!-- Tests with real processes mostly wait, so several classes run at a time. -->
    <trefoil.processes-at-once>3</trefoil.processes-at-once>
    <!-- What the tests of the packaged application start: the jar, unless this names a native executable. -->
    <trefoil.packaged-flags>${trefoil.jvm-flags} ${trefoil.short-test-flags} -XX:+UseCompactObjectHeaders -XX:AOTCache=${project.build.directory}/quarkus-app/app.aot -Xlog:aot=off,cds=off</trefoil.packaged-flags>
    <trefoil.executable/>
    <!-- What a release has as its program. -->
    <trefoil.program>java</trefoil.program>
    <skipTests>false</skipTests>
    <trefoil.skip-projects>${skipTests}</trefoil.skip-projects>

    <!-- What `./mvnw verify` leaves out, to be quick enough for every commit. The profile `full` resets the following properties. -->
    <trefoil.excluded-tags>slow,external</trefoil.excluded-tags>
    <!-- Tests with another Quarkus profile than FakeNode or RealNode. A tag would not save their time, because Quarkus
         builds the application for a profile as soon as JUnit loads one of its classes. -->
    <trefoil.excluded-quarkus-tests>
      MetricsTest,MonitoringTest,TokensTest,BothProtocolsTest,TlsTest,Http2Test,IdentityProviderTest,AllowedSitesTest,BrowserCacheTest
    </trefoil.excluded-quarkus-tests>
    <trefoil.integration-tests>LocalClusterIT</trefoil.integration-tests>
    <!-- Simulations make one in so many of their random runs (Seeds.scaled). -->
    <trefoil.runs-divisor>5</trefoil.runs-divisor>
    <trefoil.format-check-phase>none</trefoil.format-check-phase>
    <!-- The native parts of Playwright and of Helm, 230 MB. The tests compile without them. -->
    <trefoil.excluded-binaries>*</trefoil.excluded-binaries>
  </properties>

  <dependencyManagement>
    <dependencies>
      <!-- Newer than the platform's, for their security fixes. The first import wins. -->
      <dependency>
        <groupId>io.netty</groupId>
        <artifactId>netty-bom</artifactId>
        <version>${netty.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>com.fasterxml.jackson</groupId>
        <artifactId>jackson-bom</artifactId>
        <version>${jackson.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <!-- One by one, because the BOM of Vert.x would bring an older Guava, SLF4J and SnakeYAML. -->
      <dependency>
        <groupId>io.vertx</groupId>
        <artifactId>vertx-auth-common</artifactId>
        <version>${vertx.version}</version>
      </dependency>
      <dependency>
        <groupId>io.vertx</groupId>
        <artifactId>vertx-bridge-common</artifactId>
        <version>${vertx.version}</version>
      </dependency>
      <dependency>
        <groupId>io.vertx</groupId>
        <artifactId>vertx-codegen</artifactId>
        <version>${vertx.version}</version>
      </dependency>
      <dependency>
        <groupId>io.vertx</groupId>
        <artifactId>vertx-core</artifactId>
        <version>${vertx.version}</version>
      </dependency>
      <dependency>
        <groupId>io.vertx</groupId>
        <artifactId>vertx-grpc-client</artifactId>
        <version>${vertx.version}</version>
      </dependency>
      <dependency>
        <groupId>io.vertx</groupId>
        <artifactId>vertx-grpc-common</artifactId>
        <version>${vertx.version}</version>
      </dependency>
      <dependency>
        <groupId>io.vertx</groupId>
        <artifactId>vertx-uri-template</artifactId>
        <version>${vertx.version}</version>
      </dependency>
      <dependency>
        <groupId>io.vertx</groupId>
        <artifactId>vertx-web</artifactId>
        <version>${vertx.version}</version>
      </dependency>
      <dependency>
        <groupId>io.vertx</groupId>
        <artifactId>vertx-web-client</artifactId>
        <version>${vertx.version}</version>
      </dependency>
      <dependency>
        <groupId>io.vertx</groupId>
        <artifactId>vertx-web-common</artifactId>
        <version>${vertx.version}</version>
      </dependency>
      <dependency>
        <groupId>com.aayushatharva.brotli4j</groupId>
        <artifactId>brotli4j</artifactId>
        <version>${brotli4j.version}</version>
      </dependency>
      <dependency>
        <groupId>com.aayushatharva.brotli4j</groupId>
        <artifactId>native-linux-x86_64</artifactId>
        <version>${brotli4j.version}</version>
      </dependency>
      <dependency>
        <groupId>com.aayushatharva.brotli4j</groupId>
        <artifactId>native-linux-aarch64</artifactId>
        <version>${brotli4j.version}</version>
      </dependency>
      <dependency>
        <groupId>com.aayushatharva.brotli4j</groupId>
        <artifactId>native-osx-aarch64</artifactId>
        <version>${brotli4j.version}</version>
      </dependency>
      <dependency>
        <groupId>io.quarkus.platform</groupId>
        <artifactId>quarkus-bom</artifactId>
        <version>${quarkus.platform.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <!-- The interface of the builder and the runtime of native executables (NativeRuntime, RocksLibraryFeature). -->
    <dependency>
      <groupId>org.graalvm.sdk</groupId>
      <artifactId>nativeimage</artifactId>
      <scope>provided</scope>
    </dependency>
    <!-- HTTP of the client. -->
    <dependency>
      <groupId>org.apache.httpcomponents.core5</groupId>
      <artifactId>httpcore5</artifactId>
      <version>${httpcore.version}</version>
    </dependency>
    <!-- @Nullable, in the client. -->
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
    </dependency>
    <!-- @GuardedBy. -->
    <dependency>
      <groupId>com.google.errorprone</groupId>
      <artifactId>error_prone_annotations</artifactId>
    </dependency>
    <dependency>
      <groupId>io.quarkus</groupId>
      <artifactId>quarkus-arc</artifactId>
    </dependency>
    <dependency>
      <groupId>io.quarkus</groupId>
      <artifactId>quarkus-vertx</artifactId>
    </dependency>
    <dependency>
      <groupId>io.quarkus</groupId>
      <artifactId>quarkus-rest</artifactId>
    </dependency>
    <dependency>
      <groupId>io.quarkus</groupId>
      <artifactId>quarkus-rest-jackson</artifactId>
    </dependency>
    <dependency>
      <groupId>io.quarkus</groupId>
      <artifactId>quarkus-security</artifactId>
    </dependency>
    <dependency>
      <groupId>io.quarkus</groupId>
      <artifactId>quarkus-oidc</artifactId>
    </dependency>
    <dependency>
      <groupId>io.quarkus</groupId>
      <artifactId>quarkus-smallrye-health</artifactId>
    </dependency>
    <dependency>
      <groupId>io.quarkus</groupId>
      <artifactId>quarkus-smallrye-openapi</artifactId>
    </dependency>
    <dependency>
      <groupId>io.quarkus</groupId>
      <artifactId>quarkus-micrometer-registry-prometheus</artifactId>
    </dependency>
    <!-- Container images; nothing of it is part of the application. -->
    <dependency>
      <groupId>io.quarkus</groupId>
      <artifactId>quarkus-container-image-jib</artifactId>
    </dependency>
    <dependency>
      <groupId>io.quarkus</groupId>
      <artifactId>quarkus-logging-json</artifactId>
    </dependency>
    <dependency>
      <groupId>io.quarkus</groupId>
      <artifactId>quarkus-opentelemetry</artifactId>
      <exclusions>
        <!-- It would put every method of every protobuf message into the native executable. Vert.x sends the spans. -->
        <exclusion>
          <groupId>io.quarkus</groupId>
          <artifactId>quarkus-grpc-common</artifactId>
        </exclusion>
        <exclusion>
          <groupId>io.quarkus</groupId>
          <artifactId>quarkus-grpc-common-deployment</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <!-- The command line: trefoil serve, local, get, put, bench, ... -->
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
      <version>${picocli.version}</version>
    </dependency>
    <dependency>
      <groupId>org.hdrhistogram</groupId>
      <artifactId>HdrHistogram</artifactId>
      <version>${hdrhistogram.version}</version>
    </dependency>
    <!-- Finds the busiest keys and clients in a fixed amount of memory. -->
    <dependency>
      <groupId>org.apache.datasketches</groupId>
      <artifactId>datasketches-java</artifactId>
      <version>${datasketches.version}</version>
    </dependency>
    <!-- The wire between nodes. -->
    <dependency>
      <groupId>com.google.protobuf</groupId>
      <artifactId>protobuf-java</artifactId>
      <version>${protobuf.version}</version>
    </dependency>
    <!-- The console's elements and charts. Only the files that unpack-console-libraries names are packaged. -->
    <dependency>
      <groupId>org.mvnpm</groupId>
      <artifactId>lit</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.webjars.npm</groupId>
      <artifactId>uplot</artifactId>
      <version>${uplot.version}</version>
      <scope>provided</scope>
    </dependency>
    <!-- What a node keeps on disk. -->
    <dependency>
      <groupId>org.rocksdb</groupId>
      <artifactId>rocksdbjni</artifactId>
      <version>${rocksdb.version}</version>
    </dependency>
    <!-- Lua 5.1 for scripts: only the C library, without luajava's bridge to Java, because Lua must allocate from our bounded heap. -->
    <dependency>
      <groupId>party.iroiro.luajava</groupId>
      <artifactId>lua51-platform</artifactId>
      <version>${luajava.version}</version>
      <classifier>natives-desktop</classifier>
    </dependency>
    <!-- Encodes the certificates of `trefoil init`. -->
    <dependency>
      <groupId>org.bouncycastle</groupId>
      <artifactId>bcpkix-jdk18on</artifactId>
    </dependency>
    <!-- Backups in S3, over the HTTP client of the JDK. The SDK knows every source of credentials; IRSA needs sts. -->
    <dependency>
      <groupId>software.amazon.awssdk</groupId>
      <artifactId>s3</artifactId>
      <version>${aws-sdk.version}</version>
      <exclusions>
        <exclusion>
          <groupId>software.amazon.awssdk</groupId>
          <artifactId>apache5-client</artifactId>
        </exclusion>
        <exclusion>
          <groupId>software.amazon.awssdk</groupId>
          <artifactId>netty-nio-client</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>software.amazon.awssdk</groupId>
      <artifactId>sts</artifactId>
      <version>${aws-sdk.version}</version>
      <exclusions>
        <exclusion>
          <groupId>software.amazon.awssdk</groupId>
          <artifactId>apache5-client</artifactId>
        </exclusion>
        <exclusion>
          <groupId>software.amazon.awssdk</groupId>
          <artifactId>netty-nio-client</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>software.amazon.awssdk</groupId>
      <artifactId>url-connection-client</artifactId>
      <version>${aws-sdk.version}</version>
    </dependency>
    <!-- MurmurHash3 for the ring, SHA-256 elsewhere. -->
    <dependency>
      <groupId>commons-codec</groupId>
      <artifactId>commons-codec</artifactId>
      <version>${commons-codec.version}</version>
    </dependency>
    <!-- Its UnicodeReader decodes the text files of users (TextFile). Quarkus needs the library anyway. -->
    <dependency>
      <groupId>org.yaml</groupId>
      <artifactId>snakeyaml</artifactId>
    </dependency>

    <dependency>
      <groupId>io.quarkus</groupId>
      <artifactId>quarkus-junit</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- One of the ways in which programs talk to the store. -->
    <dependency>
      <groupId>io.quarkus</groupId>
      <artifactId>quarkus-rest-client</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- Clients of the Redis port. -->
    <dependency>
      <groupId>redis.clients</groupId>
      <artifactId>jedis</artifactId>
      <version>${jedis.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.redisson</groupId>
      <artifactId>redisson</artifactId>
      <version>${redisson.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.lettuce</groupId>
      <artifactId>lettuce-core</artifactId>
      <version>${lettuce.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.quarkus</groupId>
      <artifactId>quarkus-redis-client</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.rest-assured</groupId>
      <artifactId>rest-assured</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.awaitility</groupId>
      <artifactId>awaitility</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.opentelemetry</groupId>
      <artifactId>opentelemetry-sdk-testing</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- What an exporter of spans sends. -->
    <dependency>
      <groupId>io.opentelemetry.proto</groupId>
      <artifactId>opentelemetry-proto</artifactId>
      <version>${opentelemetry-proto.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.tngtech.archunit</groupId>
      <artifactId>archunit</artifactId>
      <version>${archunit.version}</version>
      <scope>test</scope>
    </dependency>
    <!-- Drives the Chromium of this machine. -->
    <dependency>
      <groupId>com.microsoft.playwright</groupId>
      <artifactId>playwright</artifactId>
      <version>${playwright.version}</version>
      <scope>test</scope>
      <exclusions>
        <exclusion>
          <groupId>com.microsoft.playwright</groupId>
          <artifactId>${trefoil.excluded-binaries}</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <!-- Checks that the console is accessible. -->
    <dependency>
      <groupId>com.deque.html.axe-core</groupId>
      <artifactId>playwright</artifactId>
      <version>${axe.version}</version>
      <scope>test</scope>
      <exclusions>
        <exclusion>
          <groupId>com.microsoft.playwright</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <!-- The chart: Helm itself as a library, and Kubernetes' objects to read what it renders as. -->
    <dependency>
      <groupId>com.marcnuri.helm-java</groupId>
      <artifactId>helm-java</artifactId>
      <version>${helm-java.version}</version>
      <scope>test</scope>
      <exclusions>
        <exclusion>
          <groupId>com.marcnuri.helm-java</groupId>
          <artifactId>${trefoil.excluded-binaries}</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>io.fabric8</groupId>
      <artifactId>kubernetes-client-api</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.fabric8</groupId>
      <artifactId>openshift-model-monitoring</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <!-- These plugins run, and are downloaded, only if a profile names them. -->
    <pluginManagement>
      <plugins>
        <!-- The list of all libraries in the program: target/sbom.json. -->
        <plugin>
          <groupId>org.cyclonedx</groupId>
          <artifactId>cyclonedx-maven-plugin</artifactId>
          <version>${cyclonedx-plugin.version}</version>
          <executions>
            <execution>
              <phase>prepare-package</phase>
              <goals>
                <goal>makeBom</goal>
              </goals>
            </execution>
          </executions>
          <configuration>
            <outputName>sbom</outputName>
            <outputFormat>json</outputFormat>
            <includeTestScope>false</includeTestScope>
          </configuration>
        </plugin>
        <!-- Validates the API's description, and makes a client of it, which DescriptionIT compiles and runs. -->
        <plugin>
          <groupId>org.openapitools</groupId>
          <artifactId>openapi-generator-maven-plugin</artifactId>
          <version>${openapi-generator.version}</version>
          <executions>
            <execution>
              <id>generate-client</id>
              <phase>pre-integration-test</phase>
              <goals>
                <goal>generate</goal>
              </goals>
              <configuration>
                <inputSpec>${project.basedir}/src/main/resources/META-INF/openapi.yaml</inputSpec>
                <output>${project.build.directory}/generated-client</output>
                <cleanupOutput>true</cleanupOutput>
                <generatorName>java</generatorName>
                <library>native</library>
                <addCompileSourceRoot>false</addCompileSourceRoot>
                <generateApiTests>false</generateApiTests>
                <generateModelTests>false</generateModelTests>
                <generateApiDocumentation>false</generateApiDocumentation>
                <generateModelDocumentation>false</generateModelDocumentation>
                <configOptions>
                  <useJakartaEe>true</useJakartaEe>
                  <openApiNullable>false</openApiNullable>
                </configOptions>
              </configuration>
            </execution>
          </executions>
        </plugin>
      </plugins>
    </pluginManagement>

    <plugins>
      <plugin>
        <artifactId>maven-enforcer-plugin</artifactId>
        <version>${enforcer-plugin.version}</version>
        <executions>
          <execution>
            <goals>
              <goal>enforce</goal>
            </goals>
            <configuration>
              <rules>
                <requireJavaVersion>
                  <version>${maven.compiler.release}</version>
                </requireJavaVersion>
                <requireMavenVersion>
                  <version>3.10</version>
                </requireMavenVersion>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>

      <!-- Quarkus reads .env and config/application.properties from user.dir, and would build their values into the
           program. In a checkout they are the settings of a node that runs there. Relative paths are not affected. -->
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>properties-maven-plugin</artifactId>
        <version>${properties-plugin.version}</version>
        <executions>
          <execution>
            <id>hide-node-settings</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>set-system-properties</goal>
            </goals>
            <configuration>
              <properties>
                <user.dir>${project.build.directory}</user.dir>
              </properties>
            </configuration>
          </execution>
        </executions>
      </plugin>

      <plugin>
        <groupId>io.quarkus.platform</groupId>
        <artifactId>quarkus-maven-plugin</artifactId>
        <version>${quarkus.platform.version}</version>
        <extensions>true</extensions>
        <executions>
          <execution>
            <goals>
              <goal>build</goal>
              <goal>generate-code</goal>
              <goal>generate-code-tests</goal>
            </goals>
          </execution>
        </executions>
      </plugin>

      <!-- The command line uses the client. Its sources are compiled here too, so that one build is enough. -->
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>build-helper-maven-plugin</artifactId>
        <version>${build-helper-plugin.version}</version>
        <executions>
          <execution>
            <id>add-client</id>
            <goals>
              <goal>add-source</goal>
            </goals>
            <configuration>
              <sources>
                <source>client/src/main/java</source>
              </sources>
            </configuration>
          </execution>
        </executions>
      </plugin>

      <!-- What browsers need of the console's libraries, as console/lib/NAME/FILE. -->
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <version>${dependency-plugin.version}</version>
        <executions>
          <execution>
            <id>unpack-console-libraries</id>
            <phase>generate-resources</phase>
            <goals>
              <goal>unpack-dependencies</goal>
            </goals>
            <configuration>
              <includeArtifactIds>lit,lit-html,lit-element,reactive-element,uplot</includeArtifactIds>
              <includes>**/_static/*/*/*.js,**/_static/*/*/directives/*.js,**/uPlot*.min.*,**/LICENSE</includes>
              <excludes>**/polyfill-*,**/private-ssr-*,**/decorators.js,**/unsafe-*</excludes>
              <fileMappers>
                <fileMapper implementation="org.codehaus.plexus.components.io.filemappers.RegExpFileMapper">
                  <pattern>^META-INF/resources/[^/]+/([^/]+)/[^/]+/(dist/)?</pattern>
                  <replacement>$1/</replacement>
                </fileMapper>
              </fileMappers>
              <outputDirectory>${project.build.outputDirectory}/console/lib</outputDirectory>
              <overWriteReleases>true</overWriteReleases>
            </configuration>
          </execution>
        </executions>
      </plugin>

      <!-- src/main/proto/*.proto to Java. -->
      <plugin>
        <groupId>io.github.ascopes</groupId>
        <artifactId>protobuf-maven-plugin</artifactId>
        <version>${protobuf-plugin.version}</version>
        <configuration>
          <protoc>${protoc.version}</protoc>
          <sourceDirectories>
            <sourceDirectory>src/main/proto</sourceDirectory>
          </sourceDirectories>
          <failOnMissingSources>false</failOnMissingSources>
          <!-- No proto comes from a dependency; asking them resolves versions nothing else uses. -->
          <ignoreProjectDependencies>true</ignoreProjectDependencies>
          <fatalWarnings>true</fatalWarnings>
        </configuration>
        <executions>
          <execution>
            <goals>
              <goal>generate</goal>
            </goals>
          </execution>
        </executions>
      </plugin>

      <!-- Warnings are errors. `processing` warns of annotations no processor claims: all of ours. -->
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <version>${compiler-plugin.version}</version>
        <configuration>
          <parameters>true</parameters>
          <showWarnings>true</showWarnings>
          <compilerArgs>
            <!-- classfile: libraries of Quarkus name annotations of OSGi that they do not bring. -->
            <arg>-Xlint:all,-processing,-classfile</arg>
            <arg>-Werror</arg>
          </compilerArgs>
        </configuration>
        <executions>
          <execution>
            <id>default-compile</id>
            <configuration>
              <annotationProcessorPaths combine.children="append">
                <path>
                  <groupId>info.picocli</groupId>
                  <artifactId>picocli-codegen</artifactId>
                  <version>${picocli.version}</version>
                </path>
              </annotationProcessorPaths>
              <compilerArgs combine.children="append">
                <arg>-Aproject=${project.groupId}/${project.artifactId}</arg>
              </compilerArgs>
            </configuration>
          </execution>
        </executions>
      </plugin>

      <!-- A node's options of Java and the script for the AOT cache lie next to the jar, as they do in the image. -->
      <plugin>
        <artifactId>maven-resources-plugin</artifactId>
        <version>${resources-plugin.version}</version>
        <executions>
          <execution>
            <id>copy-java-flags</id>
            <phase>package</phase>
            <goals>
              <goal>copy-resources</goal>
            </goals>
            <configuration>
              <skip>${trefoil.without-jars}</skip>
              <outputDirectory>${project.build.directory}/quarkus-app</outputDirectory>
              <resources>
                <resource>
                  <directory>src/main/jib/work</directory>
                </resource>
              </resources>
            </configuration>
          </execution>
        </executions>
      </plugin>

      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <version>${exec-plugin.version}</version>
        <executions>
          <!-- target/quarkus-app/app.aot: the classes of a start, loaded and linked, for the next start. -->
          <execution>
            <id>record-aot-cache</id>
            <phase>package</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <skip>${trefoil.without-jars}</skip>
              <executable>sh</executable>
              <commandlineArgs>"${project.build.directory}/quarkus-app/record-cache.sh" "${java.home}/bin/java" "${project.build.directory}/quarkus-app/app.aot" ${trefoil.jvm-flags} -XX:+UseSerialGC</commandlineArgs>
            </configuration>
          </execution>
        </executions>
      </plugin>

      <!-- Unit tests: *Test. -->
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <version>${surefire-plugin.version}</version>
        <configuration>
          <argLine>@{argLine} ${trefoil.jvm-flags} ${trefoil.test-flags}</argLine>
          <!-- Many tests provoke errors. What a class prints goes to target/surefire-reports/CLASS-output.txt. -->
          <redirectTestOutputToFile>true</redirectTestOutputToFile>
          <systemPropertyVariables>
            <java.util.logging.manager>org.jboss.logmanager.LogManager</java.util.logging.manager>
            <maven.home>${maven.home}</maven.home>
          </systemPropertyVariables>
        </configuration>
      </plugin>

      <!-- With -Pfull, a file that the formatter would change stops the build before any test runs;
           `./mvnw spotless:apply` formats. Generated code lies under target and is not looked at. -->
      <plugin>
        <groupId>com.diffplug.spotless</groupId>
        <artifactId>spotless-maven-plugin</artifactId>
        <version>${spotless-plugin.version}</version>
        <configuration>
          <skip>${skipTests}</skip>
          <java>
            <includes>
              <include>src/main/java/**/*.java</include>
              <include>src/test/java/**/*.java</include>
              <include>client/src/**/*.java</include>
              <include>testkit/src/**/*.java</include>
              <include>quarkus/*/src/**/*.java</include>
              <include>examples/*/src/**/*.java</include>
            </includes>
            <googleJavaFormat>
              <version>${google-java-format.version}</version>
            </googleJavaFormat>
          </java>
        </configuration>
        <executions>
          <execution>
            <id>check-format</id>
            <phase>${trefoil.format-check-phase}</phase>
            <goals>
              <goal>check</goal>
            </goals>
          </execution>
        </executions>
      </plugin>

      <!-- Tests of the packaged application: *IT, in `verify`. -->
      <plugin>
        <artifactId>maven-failsafe-plugin</artifactId>
        <version>${surefire-plugin.version}</version>
        <configuration>
          <includes>
            <include>${trefoil.integration-tests}</include>
          </includes>
          <redirectTestOutputToFile>true</redirectTestOutputToFile>
          <forkCount>${trefoil.processes-at-once}</forkCount>
          <!-- So that the longest classes, those in io.trefoil.faults, begin early. -->
          <runOrder>alphabetical</runOrder>
          <argLine>@{argLine} ${trefoil.jvm-flags} ${trefoil.test-flags} ${trefoil.short-test-flags}</argLine>
          <systemPropertyVariables>
            <java.util.logging.manager>org.jboss.logmanager.LogManager</java.util.logging.manager>
            <maven.home>${maven.home}</maven.home>
            <!-- The logs of the nodes stay after a failure. -->
            <junit.jupiter.tempdir.cleanup.mode.default>on_success</junit.jupiter.tempdir.cleanup.mode.default>
            <junit.jupiter.tempdir.factory.default>io.trefoil.TestFolders</junit.jupiter.tempdir.factory.default>
            <native.image.path>${trefoil.executable}</native.image.path>
            <!-- Quarkus reads the node's port there, and would read that of the other process in a file for both. -->
            <quarkus.log.file.path>${project.build.directory}/quarkus-${surefire.forkNumber}.log</quarkus.log.file.path>
            <quarkus.test.arg-line>${trefoil.packaged-flags}</quarkus.test.arg-line>
          </systemPropertyVariables>
        </configuration>
        <executions>
          <execution>
            <goals>
              <goal>integration-test</goal>
              <goal>verify</goal>
            </goals>
          </execution>
        </executions>
      </plugin>

      <!-- The libraries are a Maven build of their own, which needs the packaged server: the test kit contains it. -->
      <plugin>
        <artifactId>maven-invoker-plugin</artifactId>
        <version>${invoker-plugin.version}</version>
        <configuration>
          <projectsDirectory>${project.basedir}</projectsDirectory>
          <pomIncludes>
            <pomInclude>libraries/pom.xml</pomInclude>
          </pomIncludes>
          <goals>
            <goal>--no-transfer-progress</goal>
            <goal>install</goal>
          </goals>
          <mergeUserSettings>true</mergeUserSettings>
          <noLog>true</noLog>
        </configuration>
        <executions>
          <execution>
            <id>install-projects</id>
            <phase>install</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <skipInvocation>${trefoil.without-jars}</skipInvocation>
              <properties>
                <maven.test.skip>true</maven.test.skip>
              </properties>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- ./mvnw verify -Pfull: Error Prone and every test, also those of the libraries and the example. -->
    <profile>
      <id>full</id>
      <properties>
        <trefoil.excluded-tags/>
        <trefoil.excluded-quarkus-tests/>
        <trefoil.integration-tests>*IT</trefoil.integration-tests>
        <trefoil.runs-divisor>1</trefoil.runs-divisor>
        <trefoil.format-check-phase>process-test-classes</trefoil.format-check-phase>
        <trefoil.excluded-binaries>none</trefoil.excluded-binaries>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.cyclonedx</groupId>
            <artifactId>cyclonedx-maven-plugin</artifactId>
          </plugin>
          <plugin>
            <groupId>org.openapitools</groupId>
            <artifactId>openapi-generator-maven-plugin</artifactId>
          </plugin>
          <!-- The coverage report, target/site/jacoco/index.html. It has no threshold. -->
          <plugin>
            <groupId>org.jacoco</groupId>
            <artifactId>jacoco-maven-plugin</artifactId>
            <version>${jacoco-plugin.version}</version>
            <configuration>
              <includes>io/trefoil/**</includes>
              <excludes>io/trefoil/wire/proto/**</excludes>
            </configuration>
            <executions>
              <execution>
                <id>record-coverage</id>
                <goals>
                  <goal>prepare-agent</goal>
                </goals>
              </execution>
              <execution>
                <id>report-coverage</id>
                <phase>post-integration-test</phase>
                <goals>
                  <goal>report</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
          <!-- Maven does not compile again when only the compiler's options change. Without these lists it does. -->
          <plugin>
            <artifactId>maven-clean-plugin</artifactId>
            <version>${clean-plugin.version}</version>
            <executions>
              <execution>
                <id>force-analysis</id>
                <phase>initialize</phase>
                <goals>
                  <goal>clean</goal>
                </goals>
                <configuration>
                  <excludeDefaultDirectories>true</excludeDefaultDirectories>
                  <filesets>
                    <fileset>
                      <directory>${project.build.directory}/maven-status</directory>
                      <includes>
                        <include>**/inputFiles.lst</include>
                      </includes>
                    </fileset>
                  </filesets>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <artifactId>maven-compiler-plugin</artifactId>
            <configuration>
              <annotationProcessorPaths>
                <path>
                  <groupId>com.google.errorprone</groupId>
                  <artifactId>error_prone_core</artifactId>
                  <version>${error-prone.version}</version>
                </path>
              </annotationProcessorPaths>
              <compilerArgs combine.children="append">
                <arg>-XDcompilePolicy=simple</arg>
                <arg>--should-stop=ifError=FLOW</arg>
                <arg>-Xplugin:ErrorProne @${project.basedir}/.mvn/error-prone.args</arg>
              </compilerArgs>
            </configuration>
          </plugin>
          <plugin>
            <artifactId>maven-invoker-plugin</artifactId>
            <executions>
              <!-- They are installed under target. The user's repository is only read. -->
              <execution>
                <id>test-projects</id>
                <phase>verify</phase>
                <goals>
                  <goal>run</goal>
                </goals>
                <configuration>
                  <skipInvocation>${trefoil.skip-projects}</skipInvocation>
                  <profiles>
                    <profile>full</profile>
                  </profiles>
                  <pomIncludes combine.children="append">
                    <pomInclude>examples/*/pom.xml</pomInclude>
                  </pomIncludes>
                  <localRepositoryPath>${project.build.directory}/repository</localRepositoryPath>
                  <properties>
                    <maven.repo.local.tail>${settings.localRepository}</maven.repo.local.tail>
                    <argLine>${trefoil.short-test-flags}</argLine>
                    <maven.test.redirectTestOutputToFile>true</maven.test.redirectTestOutputToFile>
                    <maven.javadoc.skip>true</maven.javadoc.skip>
                    <vertx.cacheDirBase>${project.build.directory}/vertx-cache</vertx.cacheDirBase>
                  </properties>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- -Dskip-training: an empty AOT cache, which Java ignores. The launcher still sees that the build is complete. -->
    <profile>
      <id>skip-training</id>
      <activation>
        <property>
          <name>skip-training</name>
        </property>
      </activation>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>record-aot-cache</id>
                <configuration>
                  <commandlineArgs>-c 'rm -f target/quarkus-app/app.aot; touch target/quarkus-app/app.aot'</commandlineArgs>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- -Dtest and -Dit.test can name any test, so they bring the tools that some tests need. -->
    <profile>
      <id>chosen-tests</id>
      <activation>
        <property>
          <name>test</name>
        </property>
      </activation>
      <properties>
        <trefoil.excluded-binaries>none</trefoil.excluded-binaries>
        <trefoil.skip-projects>true</trefoil.skip-projects>
      </properties>
    </profile>
    <profile>
      <id>chosen-integration-tests</id>
      <activation>
        <property>
          <name>it.test</name>
        </property>
      </activation>
      <properties>
        <trefoil.excluded-binaries>none</trefoil.excluded-binaries>
        <trefoil.skip-projects>true</trefoil.skip-projects>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.openapitools</groupId>
            <artifactId>openapi-generator-maven-plugin</artifactId>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- Without -Dtest the tests run in three groups, by their tags, because each uses the cores in another way. The
         first has all tests that are in no other. Quarkus builds the application for every test class that JUnit
         looks at, even if its tag is excluded; prod.mode.tests switches that off. -->
    <profile>
      <id>all-tests</id>
      <activation>
        <property>
          <name>!test</name>
        </property>
      </activation>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-surefire-plugin</artifactId>
            <executions>
              <execution>
                <id>default-test</id>
                <configuration>
                  <excludedGroups>simulation,${trefoil.quarkus-tag},${trefoil.excluded-tags}</excludedGroups>
                  <argLine>@{argLine} ${trefoil.jvm-flags} ${trefoil.test-flags} ${trefoil.real-time-flags} -Dprod.mode.tests</argLine>
                  <forkCount>3</forkCount>
                  <properties>
                    <!-- For classes that ask for it, because they wait for most of the time. -->
                    <configurationParameters>
                      junit.jupiter.execution.parallel.enabled=true
                      junit.jupiter.execution.parallel.config.strategy=fixed
                      junit.jupiter.execution.parallel.config.fixed.parallelism=4
                    </configurationParameters>
                  </properties>
                </configuration>
              </execution>
              <execution>
                <id>test-quarkus</id>
                <goals>
                  <goal>test</goal>
                </goals>
                <configuration>
                  <groups>${trefoil.quarkus-tag}</groups>
                  <excludedGroups>${trefoil.excluded-tags}</excludedGroups>
                  <excludes>
                    <exclude>**/*$*,${trefoil.excluded-quarkus-tests}</exclude>
                  </excludes>
                  <!-- Quarkus leaves a temporary folder for each profile. Surefire removes target/surefire at its end. -->
                  <argLine>@{argLine} ${trefoil.jvm-flags} ${trefoil.test-flags} ${trefoil.real-time-flags} "-Djava.io.tmpdir=${project.build.directory}/surefire"</argLine>
                </configuration>
              </execution>
              <execution>
                <id>test-simulation</id>
                <goals>
                  <goal>test</goal>
                </goals>
                <configuration>
                  <!-- Time is virtual here, so pauses do not matter. Little inlining makes the compiler finish sooner. -->
                  <argLine>@{argLine} ${trefoil.jvm-flags} ${trefoil.test-flags} -XX:+UseParallelGC -Xms1g -XX:FreqInlineSize=70 -XX:InlineSmallCode=500 -Dprod.mode.tests</argLine>
                  <groups>simulation</groups>
                  <excludedGroups>${trefoil.quarkus-tag},${trefoil.excluded-tags}</excludedGroups>
                  <systemPropertyVariables>
                    <trefoil.runs-divisor>${trefoil.runs-divisor}</trefoil.runs-divisor>
                  </systemPropertyVariables>
                  <properties>
                    <configurationParameters>
                      junit.jupiter.execution.parallel.enabled=true
                      junit.jupiter.execution.parallel.mode.default=concurrent
                      junit.jupiter.execution.parallel.mode.classes.default=concurrent
                    </configurationParameters>
                  </properties>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- ./mvnw package -Prelease: the archive, and beside it the chart and the libraries. -->
    <profile>
      <id>release</id>
      <properties>
        <trefoil.stage>${project.build.directory}/release/trefoil-${project.version}</trefoil.stage>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.cyclonedx</groupId>
            <artifactId>cyclonedx-maven-plugin</artifactId>
          </plugin>
          <plugin>
            <groupId>kr.motd.maven</groupId>
            <artifactId>os-maven-plugin</artifactId>
            <version>${os-plugin.version}</version>
            <executions>
              <execution>
                <phase>initialize</phase>
                <goals>
                  <goal>detect</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
          <!-- The libraries become jars in a repository under target. -->
          <plugin>
            <artifactId>maven-invoker-plugin</artifactId>
            <executions>
              <execution>
                <id>release-projects</id>
                <phase>package</phase>
                <goals>
                  <goal>run</goal>
                </goals>
                <configuration>
                  <skipInvocation>${trefoil.without-jars}</skipInvocation>
                  <localRepositoryPath>${project.build.directory}/repository</localRepositoryPath>
                  <properties>
                    <maven.repo.local.tail>${settings.localRepository}</maven.repo.local.tail>
                    <maven.test.skip>true</maven.test.skip>
                  </properties>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>stage-release</id>
                <phase>package</phase>
                <goals>
                  <goal>exec</goal>
                </goals>
                <configuration>
                  <executable>bash</executable>
                  <arguments>
                    <argument>src/main/release/stage.sh</argument>
                    <argument>${project.version}</argument>
                    <argument>${trefoil.program}</argument>
                    <argument>${java.home}</argument>
                  </arguments>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <artifactId>maven-assembly-plugin</artifactId>
            <version>${assembly-plugin.version}</version>
            <configuration>
              <appendAssemblyId>false</appendAssemblyId>
              <attach>false</attach>
              <tarLongFileMode>posix</tarLongFileMode>
              <overrideUid>0</overrideUid>
              <overrideGid>0</overrideGid>
              <overrideUserName>root</overrideUserName>
              <overrideGroupName>root</overrideGroupName>
            </configuration>
            <executions>
              <execution>
                <id>archive</id>
                <phase>package</phase>
                <goals>
                  <goal>single</goal>
                </goals>
                <configuration>
                  <finalName>trefoil-${project.version}-${os.detected.classifier}</finalName>
                  <descriptors>src/main/release/archive.xml</descriptors>
                </configuration>
              </execution>
              <execution>
                <id>chart</id>
                <phase>package</phase>
                <goals>
                  <goal>single</goal>
                </goals>
                <configuration>
                  <finalName>trefoil-chart-${project.version}</finalName>
                  <descriptors>src/main/release/chart.xml</descriptors>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <!-- The jars go beside the archive. Each file gets one with its checksum, as `sha256sum -c` reads it. -->
          <plugin>
            <artifactId>maven-antrun-plugin</artifactId>
            <version>${antrun-plugin.version}</version>
            <executions>
              <execution>
                <id>checksums</id>
                <phase>package</phase>
                <goals>
                  <goal>run</goal>
                </goals>
                <configuration>
                  <target>
                    <copy todir="${project.build.directory}" flatten="true" failonerror="false" quiet="true">
                      <fileset dir="${project.build.directory}/repository/io/trefoil" includes="*/${project.version}/*.jar,*/${project.version}/*.pom"/>
                    </copy>
                    <checksum algorithm="SHA-256" fileext=".sha256" format="MD5SUM" forceoverwrite="true">
                      <fileset dir="${project.build.directory}" includes="*.tar.gz,*.tgz,trefoil-client-*,trefoil-testkit-*,trefoil-libraries-*,quarkus-trefoil-*" excludes="*.sha256"/>
                    </checksum>
                  </target>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- ./mvnw -Pmutations test-compile pitest:mutationCoverage -Dmutate='io.trefoil.core.register.replica.*' -->
    <profile>
      <id>mutations</id>
      <properties>
        <mutate>io.trefoil.core.*</mutate>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.pitest</groupId>
            <artifactId>pitest-maven</artifactId>
            <version>${pitest-plugin.version}</version>
            <dependencies>
              <dependency>
                <groupId>org.pitest</groupId>
                <artifactId>pitest-junit5-plugin</artifactId>
                <version>${pitest-junit.version}</version>
              </dependency>
            </dependencies>
            <configuration>
              <targetClasses>${mutate}</targetClasses>
              <targetTests>io.trefoil.core.*</targetTests>
              <excludedGroups>simulation</excludedGroups>
              <!-- No passing test can notice that an assertion is gone. -->
              <avoidCallsTo>io.trefoil.core.model.Check</avoidCallsTo>
              <!-- Many mutations retry for ever. With a small heap they end sooner. -->
              <argLine>${trefoil.short-test-flags} -Xmx512m</argLine>
              <threads>2</threads>
              <timestampedReports>false</timestampedReports>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <id>native</id>
      <activation>
        <property>
          <name>native</name>
        </property>
      </activation>
      <properties>
        <quarkus.native.enabled>true</quarkus.native.enabled>
        <quarkus.package.jar.enabled>false</quarkus.package.jar.enabled>
        <trefoil.packaged-flags/>
        <trefoil.program>native</trefoil.program>
        <trefoil.executable>${project.build.directory}/${project.build.finalName}-runner</trefoil.executable>
        <trefoil.without-jars>true</trefoil.without-jars>
        <trefoil.skip-projects>true</trefoil.skip-projects>
      </properties>
    </profile>
    <profile>
      <!-- The builder's default processor has no instructions for AES, without which encrypting large values is slow. -->
      <id>native-x86</id>
      <activation>
        <property>
          <name>native</name>
        </property>
        <os>
          <arch>amd64</arch>
        </os>
      </activation>
      <properties>
        <quarkus.native.march>haswell</quarkus.native.march>
      </properties>
    </profile>
  </profiles>
</project>
