<?xml version="1.0" encoding="UTF-8"?>
<!-- The folder of stage.sh. Every user can run it, whatever the umask of the build. -->
<assembly xmlns="http://maven.apache.org/ASSEMBLY/2.2.0">
  <id>archive</id>
  <formats>
    <format>tar.gz</format>
  </formats>
  <baseDirectory>trefoil-${project.version}</baseDirectory>
  <fileSets>
    <fileSet>
      <directory>${trefoil.stage}</directory>
      <outputDirectory>.</outputDirectory>
      <excludes>
        <exclude>bin/*</exclude>
        <exclude>runtime/bin/*</exclude>
        <exclude>runtime/lib/jspawnhelper</exclude>
      </excludes>
      <fileMode>0644</fileMode>
      <directoryMode>0755</directoryMode>
    </fileSet>
    <fileSet>
      <directory>${trefoil.stage}</directory>
      <outputDirectory>.</outputDirectory>
      <includes>
        <include>bin/*</include>
        <include>runtime/bin/*</include>
        <include>runtime/lib/jspawnhelper</include>
      </includes>
      <fileMode>0755</fileMode>
      <directoryMode>0755</directoryMode>
    </fileSet>
  </fileSets>
</assembly>
