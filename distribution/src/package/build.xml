<?xml version="1.0" encoding="UTF-8"?>
<!-- Makes one archive for each platform: the launchers, the jars with RocksDB's library for that platform alone, and
     what a service or a container needs. Called by Maven, which gives version, root, build and jars. -->
<project name="ringkv-packages" default="packages">
  <property name="name" value="ringkv-${version}"/>
  <!-- Also the source files that documents link to. -->
  <property name="docs" value="README.md,QUICKREF.md,ARCHITECTURE.md,CONTRIBUTING.md,CHANGELOG.md,LICENSE,docs/**/*.md,docs/images/*,docs/examples/src/**,server/grpc/src/main/protobuf/**"/>

  <!-- The jars of one platform: all, and RocksDB's with the native libraries that match. -->
  <macrodef name="collect">
    <attribute name="platform"/>
    <attribute name="natives"/>
    <sequential>
      <mkdir dir="${build}/@{platform}/lib"/>
      <copy todir="${build}/@{platform}/lib">
        <fileset dir="${jars}" excludes="rocksdbjni-*.jar"/>
      </copy>
      <jar destfile="${build}/@{platform}/lib/rocksdbjni-${rocksdb}.jar">
        <zipfileset src="${jars}/rocksdbjni-${rocksdb}.jar" excludes="*.so,*.dll,*.jnilib,META-INF/MANIFEST.MF"/>
        <zipfileset src="${jars}/rocksdbjni-${rocksdb}.jar" includes="@{natives}"/>
      </jar>
    </sequential>
  </macrodef>

  <macrodef name="unix">
    <attribute name="platform"/>
    <attribute name="natives"/>
    <sequential>
      <collect platform="@{platform}" natives="@{natives}"/>
      <tar destfile="${build}/${name}-@{platform}.tar.gz" compression="gzip" longfile="gnu">
        <tarfileset dir="${root}" prefix="${name}" includes="bin/kv,quickstart.sh" filemode="755"/>
        <tarfileset dir="${root}" prefix="${name}" includes="${docs}"/>
        <tarfileset dir="${root}" prefix="${name}" includes="bin/*.options"/>
        <tarfileset dir="${build}/@{platform}/lib" prefix="${name}/lib"/>
        <tarfileset dir="${basedir}" prefix="${name}" includes="docker/*,helm/ringkv/**,kubernetes/*,monitoring/*,systemd/*"/>
      </tar>
    </sequential>
  </macrodef>

  <!-- A package for Debian and Ubuntu. It has the archive's files in /opt/ringkv, and a service that begins at once. -->
  <macrodef name="debian">
    <attribute name="platform"/>
    <attribute name="architecture"/>
    <sequential>
      <copy todir="${build}/@{architecture}">
        <fileset dir="${basedir}/deb/control"/>
        <filterset begintoken="[[" endtoken="]]">
          <filter token="version" value="${version}"/>
          <filter token="architecture" value="@{architecture}"/>
        </filterset>
      </copy>
      <deb destfile="${build}/ringkv_${version}_@{architecture}.deb" control="${build}/@{architecture}" compression="gzip">
        <tarfileset dir="${root}" prefix="opt/ringkv" includes="bin/kv" filemode="755"/>
        <tarfileset dir="${root}" prefix="opt/ringkv" includes="bin/*.options,${docs}"/>
        <tarfileset dir="${basedir}" prefix="opt/ringkv" includes="monitoring/*"/>
        <tarfileset dir="${build}/@{platform}/lib" prefix="opt/ringkv/lib"/>
        <tarfileset dir="${basedir}/systemd" prefix="lib/systemd/system"/>
        <tarfileset dir="${basedir}/deb" prefix="etc/ringkv" includes="server.properties"/>
        <link name="usr/bin/kv" target="/opt/ringkv/bin/kv" symbolic="true"/>
      </deb>
    </sequential>
  </macrodef>

  <!-- A container image. Without image.base there is none: it begins with an image of a registry, such as
       eclipse-temurin:17-jre, or with nothing (scratch), and then has no Java. -->
  <macrodef name="container">
    <attribute name="platform"/>
    <attribute name="architecture"/>
    <sequential>
      <java sourcefile="${basedir}/../image/Image.java" classpathref="maven.plugin.classpath" fork="true" failonerror="true">
        <arg file="${root}/bin/kv"/>
        <arg file="${build}/@{platform}/lib"/>
        <arg value="${version}"/>
        <arg value="@{architecture}"/>
        <arg value="${image.base}"/>
        <arg file="${build}/${name}-image-@{architecture}.tar"/>
      </java>
    </sequential>
  </macrodef>

  <target name="image" if="image.base">
    <parallel failonany="true">
      <container platform="linux-x86_64" architecture="amd64"/>
      <container platform="linux-aarch64" architecture="arm64"/>
    </parallel>
  </target>

  <target name="packages">
    <taskdef name="deb" classname="org.vafer.jdeb.ant.DebAntTask" classpathref="maven.plugin.classpath"/>
    <parallel threadsPerProcessor="1" failonany="true">
      <sequential>
        <unix platform="linux-x86_64" natives="librocksdbjni-linux64*.so"/>
        <debian platform="linux-x86_64" architecture="amd64"/>
      </sequential>
      <sequential>
        <unix platform="linux-aarch64" natives="librocksdbjni-linux-aarch64*.so"/>
        <debian platform="linux-aarch64" architecture="arm64"/>
      </sequential>
      <unix platform="macos" natives="librocksdbjni-osx-*.jnilib"/>
      <sequential>
        <collect platform="windows" natives="librocksdbjni-win64.dll"/>
        <zip destfile="${build}/${name}-windows.zip">
          <zipfileset dir="${root}" prefix="${name}" includes="bin/kv.bat,bin/*.options,quickstart.bat,${docs}"/>
          <zipfileset dir="${basedir}" prefix="${name}" includes="monitoring/*"/>
          <zipfileset dir="${build}/windows/lib" prefix="${name}/lib"/>
        </zip>
      </sequential>
    </parallel>
    <antcall target="image" inheritRefs="true"/>
    <checksum algorithm="SHA-256" fileext=".sha256" pattern="{0}  {1}">
      <fileset dir="${build}" includes="*.tar,*.tar.gz,*.zip,*.deb"/>
    </checksum>
  </target>
</project>
