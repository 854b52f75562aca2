<cib validate-with="pacemaker-3.9" admin_epoch="0" epoch="1" num_updates="0">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="quorum-policy" name="no-quorum-policy" value="stop"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="alice" type="member">
        <instance_attributes id="alice-attributes"><nvpair id="alice-rack" name="rack" value="1"/></instance_attributes>
        <utilization id="alice-capacity"><nvpair id="alice-memory" name="memory" value="16"/></utilization>
      </node>
      <node id="2" uname="bob"/>
    </nodes>
    <resources>
      <template id="service" class="ocf" provider="heartbeat" type="Dummy"/>
      <primitive id="power" class="stonith" type="fence_ipmilan"/>
      <primitive id="mail" template="service"/>
      <primitive id="cron" class="systemd" type="cron"/>
      <group id="site">
        <meta_attributes id="site-meta" score="10"><nvpair id="site-role" name="target-role" value="Started"/></meta_attributes>
        <primitive id="address" class="ocf" provider="heartbeat" type="IPaddr2">
          <instance_attributes id="address-params"><nvpair id="address-ip" name="ip" value="192.0.2.1"/></instance_attributes>
          <operations>
            <op id="address-monitor" name="monitor" interval="10s" timeout="20s" on-fail="restart" enabled="true"/>
          </operations>
        </primitive>
        <primitive id="web" class="lsb" type="apache2">
          <meta_attributes id-ref="site-meta"/>
        </primitive>
      </group>
      <clone id="db-clone">
        <meta_attributes id="db-meta"><nvpair id="db-promotable" name="promotable" value="true"/></meta_attributes>
        <primitive id="db" class="ocf" provider="pacemaker" type="Stateful">
          <operations>
            <op id="db-monitor" name="monitor" interval="9s" role="Promoted" record-pending="false"/>
          </operations>
        </primitive>
      </clone>
      <bundle id="box">
        <podman image="registry.example/box" replicas="2"/>
        <network control-port="3121"><port-mapping id="box-port" port="80"/></network>
        <storage><storage-mapping id="box-data" source-dir="/srv" target-dir="/data"/></storage>
      </bundle>
    </resources>
    <constraints>
      <rsc_location id="home" rsc="site" node="alice" score="100" resource-discovery="always"/>
      <rsc_location id="daytime" rsc-pattern="^mail">
        <rule id="daytime-rule" score="-INFINITY" boolean-op="and">
          <expression id="daytime-rack" attribute="rack" operation="gt" value="1" type="number"/>
          <date_expression id="daytime-hours" operation="date_spec"><date_spec id="daytime-spec" hours="9-16"/></date_expression>
          <date_expression id="daytime-until" operation="lt" end="2030-01-01"/>
        </rule>
      </rsc_location>
      <rsc_colocation id="site-with-db" rsc="site" with-rsc="db-clone" with-rsc-role="Promoted" score="INFINITY"/>
      <rsc_order id="db-first" first="db-clone" first-action="promote" then="site" then-action="start" kind="Mandatory" symmetrical="true"/>
      <rsc_order id="chain">
        <resource_set id="chain-set" sequential="true" action="start"><resource_ref id="cron"/><resource_ref id="mail"/></resource_set>
      </rsc_order>
      <rsc_ticket id="here" rsc="mail" ticket="paris" loss-policy="stop"/>
    </constraints>
    <fencing-topology><fencing-level id="level" target="alice" index="1" devices="power"/></fencing-topology>
    <rsc_defaults>
      <meta_attributes id="defaults"><nvpair id="stickiness" name="resource-stickiness" value="100"/></meta_attributes>
    </rsc_defaults>
    <op_defaults>
      <meta_attributes id="operation-defaults"><nvpair id="timeout" name="timeout" value="60s"/></meta_attributes>
    </op_defaults>
    <tags><tag id="all"><obj_ref id="site"/><obj_ref id="mail"/></tag></tags>
    <alerts>
      <alert id="pager" path="/usr/local/bin/pager"><recipient id="admin" value="admin@example.org"/></alert>
    </alerts>
    <acls>
      <acl_role id="reader"><acl_permission id="read-all" kind="read" xpath="/cib"/></acl_role>
      <acl_target id="ann"><role id="reader"/></acl_target>
    </acls>
  </configuration>
  <status/>
</cib>
