<cib crm_feature_set="3.20.5" validate-with="pacemaker-4.0" epoch="1" num_updates="0" admin_epoch="0" have-quorum="1" dc-uuid="1" execution-date="1780300800">
  <!-- tools: Everything in the group was switched off. How does it come back? -->
  <configuration>
    <crm_config>
      <cluster_property_set id="options">
        <nvpair id="options-fencing-enabled" name="fencing-enabled" value="false"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="n1"/>
      <node id="2" uname="n2"/>
    </nodes>
    <resources>
      <group id="tools">
        <meta_attributes id="tools-meta">
          <nvpair id="tools-target-role" name="target-role" value="Stopped"/>
        </meta_attributes>
        <primitive id="cache" class="systemd" type="redis">
          <meta_attributes id="cache-meta">
            <nvpair id="cache-target-role" name="target-role" value="Stopped"/>
          </meta_attributes>
        </primitive>
        <primitive id="queue" class="systemd" type="rabbitmq-server">
          <operations>
            <op id="queue-monitor" name="monitor" interval="10s"/>
          </operations>
        </primitive>
      </group>
    </resources>
    <constraints/>
  </configuration>
  <status>
    <node_state id="1" uname="n1" in_ccm="1780214400" crmd="1780214400" join="member" expected="member">
      <lrm id="1">
        <lrm_resources/>
      </lrm>
    </node_state>
    <node_state id="2" uname="n2" in_ccm="1780214400" crmd="1780214400" join="member" expected="member">
      <lrm id="2">
        <lrm_resources/>
      </lrm>
    </node_state>
  </status>
</cib>
