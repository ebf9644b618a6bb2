<?xml version="1.0" encoding="UTF-8"?>
<!-- The chart, as `helm install` takes it. -->
<assembly xmlns="http://maven.apache.org/ASSEMBLY/2.2.0">
  <id>chart</id>
  <formats>
    <format>tgz</format>
  </formats>
  <baseDirectory>trefoil</baseDirectory>
  <fileSets>
    <fileSet>
      <directory>helm/trefoil</directory>
      <outputDirectory>.</outputDirectory>
      <fileMode>0644</fileMode>
      <directoryMode>0755</directoryMode>
    </fileSet>
  </fileSets>
</assembly>
