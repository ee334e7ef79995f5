<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>example</groupId>
  <artifactId>orders</artifactId>
  <version>1</version>
  <dependencies>
    <!-- First, so that Maven takes this version of SLF4J's API instead of Kafka's. -->
    <dependency>
      <groupId>org.slf4j</groupId>
      <!-- Use slf4j-simple instead to see the client's log. -->
      <artifactId>slf4j-nop</artifactId>
      <version>2.0.20</version>
    </dependency>
    <dependency>
      <groupId>org.apache.kafka</groupId>
      <artifactId>kafka-clients</artifactId>
      <version>4.4.0</version>
    </dependency>
  </dependencies>
</project>
