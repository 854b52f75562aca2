<cib crm_feature_set="3.20.5" validate-with="pacemaker-4.0" epoch="1" num_updates="0" admin_epoch="0" have-quorum="1" dc-uuid="1" execution-date="1780300800">
  <!-- chat: Does it stay, when the forum beside it fails? -->
  <configuration>
    <crm_config>
      <cluster_property_set id="options">
        <nvpair id="options-fencing-enabled" name="fencing-enabled" value="false"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="s1"/>
      <node id="2" uname="s2"/>
    </nodes>
    <resources>
      <primitive id="lan" class="systemd" type="lan">
        <operations>
          <op id="lan-monitor" name="monitor" interval="10s"/>
        </operations>
      </primitive>
      <primitive id="chat" class="systemd" type="chat">
        <operations>
          <op id="chat-monitor" name="monitor" interval="10s"/>
        </operations>
      </primitive>
      <primitive id="forum" class="systemd" type="forum"/>
    </resources>
    <constraints>
      <rsc_colocation id="with-lan" score="INFINITY">
        <resource_set id="with-lan-services" sequential="false">
          <resource_ref id="chat"/>
          <resource_ref id="forum"/>
        </resource_set>
        <resource_set id="with-lan-base">
          <resource_ref id="lan"/>
        </resource_set>
      </rsc_colocation>
    </constraints>
  </configuration>
  <status>
    <node_state id="1" uname="s1" in_ccm="1780214400" crmd="1780214400" join="member" expected="member">
      <transient_attributes id="1">
        <instance_attributes id="status-1">
          <nvpair id="status-1-fail-count-forum.start_0" name="fail-count-forum#start_0" value="INFINITY"/>
          <nvpair id="status-1-last-failure-forum.start_0" name="last-failure-forum#start_0" value="1780299600"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="lan" class="systemd" type="lan">
            <lrm_rsc_op id="lan_monitor_10000" operation_key="lan_monitor_10000" operation="monitor" crm_feature_set="3.20.5" transition-key="1:1:0:6d1b0c5e-3f27-4a98-b1d4-90e2c7a85f36" transition-magic="0:0;1:1:0:6d1b0c5e-3f27-4a98-b1d4-90e2c7a85f36" call-id="1" rc-code="0" op-status="0" interval="10000" last-rc-change="1780293600"/>
          </lrm_resource>
          <lrm_resource id="chat" class="systemd" type="chat">
            <lrm_rsc_op id="chat_monitor_10000" operation_key="chat_monitor_10000" operation="monitor" crm_feature_set="3.20.5" transition-key="2:1:0:6d1b0c5e-3f27-4a98-b1d4-90e2c7a85f36" transition-magic="0:0;2:1:0:6d1b0c5e-3f27-4a98-b1d4-90e2c7a85f36" call-id="2" rc-code="0" op-status="0" interval="10000" last-rc-change="1780293600"/>
          </lrm_resource>
          <lrm_resource id="forum" class="systemd" type="forum">
            <lrm_rsc_op id="forum_last_failure_0" operation_key="forum_start_0" operation="start" crm_feature_set="3.20.5" transition-key="3:1:0:6d1b0c5e-3f27-4a98-b1d4-90e2c7a85f36" transition-magic="0:1;3:1:0:6d1b0c5e-3f27-4a98-b1d4-90e2c7a85f36" call-id="3" rc-code="1" op-status="0" interval="0" last-rc-change="1780299600"/>
            <lrm_rsc_op id="forum_last_0" operation_key="forum_stop_0" operation="stop" crm_feature_set="3.20.5" transition-key="4:1:0:6d1b0c5e-3f27-4a98-b1d4-90e2c7a85f36" transition-magic="0:0;4:1:0:6d1b0c5e-3f27-4a98-b1d4-90e2c7a85f36" call-id="4" rc-code="0" op-status="0" interval="0" last-rc-change="1780299605"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="2" uname="s2" in_ccm="1780214400" crmd="1780214400" join="member" expected="member">
      <lrm id="2">
        <lrm_resources/>
      </lrm>
    </node_state>
  </status>
</cib>
