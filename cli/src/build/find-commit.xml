<?xml version="1.0" encoding="UTF-8"?>
<!--
  Writes build.commit to the file ${output}. The base directory is the root of the source tree.

  The script reads Git's files directly, so it needs no git binary and works for a user who does not own the checkout.
  git-commit-id-maven-plugin 10.0.1 is no alternative: in a linked worktree it reports the commit of the main checkout.

  Ant properties are immutable, so the first step that finds a value wins.
-->
<project name="find-commit" default="find-commit" xmlns:if="ant:if">
  <macrodef name="extract" description="Sets a property to group 1 of the matching line, if the file has one.">
    <attribute name="property"/>
    <attribute name="file"/>
    <attribute name="line"/>
    <sequential>
      <local name="exists"/>
      <available property="exists" file="@{file}" type="file"/>
      <loadfile if:set="exists" property="@{property}" srcFile="@{file}" encoding="UTF-8" quiet="true">
        <filterchain>
          <tokenfilter>
            <containsregex pattern="^@{line}$" replace="\1"/>
          </tokenfilter>
          <striplinebreaks/>
        </filterchain>
      </loadfile>
    </sequential>
  </macrodef>

  <target name="find-commit">
    <property name="hash" value="([0-9a-f]{12})[0-9a-f]{28,}"/>

    <!-- In a linked worktree or a submodule, .git is a file that names the Git directory. -->
    <extract property="git.dir" file=".git" line="gitdir: (.+)"/>
    <property name="git.dir" value=".git"/>
    <!-- A linked worktree has its own HEAD but shares the branches of the main checkout. -->
    <extract property="common.dir" file="${git.dir}/commondir" line="(.+)"/>
    <property name="common.dir" value="."/>
    <extract property="branch" file="${git.dir}/HEAD" line="ref: (.+)"/>

    <!-- Detached HEAD, loose branch, packed branch, source archive. -->
    <extract property="commit" file="${git.dir}/HEAD" line="${hash}"/>
    <extract property="commit" file="${git.dir}/${common.dir}/${branch}" line="${hash}"/>
    <extract property="commit" file="${git.dir}/${common.dir}/packed-refs" line="${hash} \Q${branch}\E"/>
    <extract property="commit" file="cli/src/build/archive-commit" line="${hash}"/>
    <property name="commit" value="unknown"/>

    <echo file="${output}" message="build.commit=${commit}${line.separator}"/>
  </target>
</project>
