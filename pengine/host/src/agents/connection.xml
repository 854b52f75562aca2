<?xml version="1.0"?>
<resource-agent name="remote" version="1">
  <version>1.1</version>
  <shortdesc lang="en">Connects a remote node</shortdesc>
  <longdesc lang="en">The resource has the name of the remote node. The daemon of the cluster node that runs it does its work.</longdesc>
  <parameters>
    <parameter name="server">
      <shortdesc lang="en">Host name or IP address of the remote node; by default its name</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="addr">
      <shortdesc lang="en">Another name for server</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="port">
      <shortdesc lang="en">TCP port of the remote daemon</shortdesc>
      <content type="integer" default="3121"/>
    </parameter>
    <parameter name="reconnect_interval" reloadable="1">
      <shortdesc lang="en">How long to wait before a failed connection is tried again; without it, only a cleanup does that</shortdesc>
      <content type="string"/>
    </parameter>
  </parameters>
  <actions>
    <action name="start" timeout="60s"/>
    <action name="stop" timeout="60s"/>
    <action name="monitor" timeout="30s" interval="10s"/>
    <action name="migrate_to" timeout="60s"/>
    <action name="migrate_from" timeout="60s"/>
    <action name="reload-agent" timeout="60s"/>
  </actions>
</resource-agent>
