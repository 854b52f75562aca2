<cib crm_feature_set="3.20.5" validate-with="pacemaker-4.0" epoch="1" num_updates="0" admin_epoch="0" have-quorum="1" dc-uuid="1" execution-date="1780300800">
  <!-- kill-red: Why were both nodes off after the link between them broke? -->
  <configuration>
    <crm_config>
      <cluster_property_set id="options">
        <nvpair id="options-fencing-enabled" name="fencing-enabled" value="true"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="red"/>
      <node id="2" uname="blue"/>
    </nodes>
    <resources>
      <primitive id="kill-red" class="stonith" type="fence_ipmilan">
        <instance_attributes id="kill-red-parameters">
          <nvpair id="kill-red-ip" name="ip" value="198.51.100.201"/>
          <nvpair id="kill-red-pcmk_host_list" name="pcmk_host_list" value="red"/>
        </instance_attributes>
        <operations>
          <op id="kill-red-monitor" name="monitor" interval="10s"/>
        </operations>
      </primitive>
      <primitive id="kill-blue" class="stonith" type="fence_ipmilan">
        <instance_attributes id="kill-blue-parameters">
          <nvpair id="kill-blue-ip" name="ip" value="198.51.100.202"/>
          <nvpair id="kill-blue-pcmk_host_list" name="pcmk_host_list" value="blue"/>
        </instance_attributes>
        <operations>
          <op id="kill-blue-monitor" name="monitor" interval="10s"/>
        </operations>
      </primitive>
    </resources>
    <constraints/>
  </configuration>
  <status>
    <node_state id="1" uname="red" in_ccm="1780214400" crmd="1780214400" join="member" expected="member">
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="kill-blue" class="stonith" type="fence_ipmilan">
            <lrm_rsc_op id="kill-blue_monitor_10000" operation_key="kill-blue_monitor_10000" operation="monitor" crm_feature_set="3.20.5" transition-key="1:1:0:6d1b0c5e-3f27-4a98-b1d4-90e2c7a85f36" transition-magic="0:0;1:1:0:6d1b0c5e-3f27-4a98-b1d4-90e2c7a85f36" call-id="1" rc-code="0" op-status="0" interval="10000" last-rc-change="1780293600"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="2" uname="blue" in_ccm="1780214400" crmd="1780214400" join="member" expected="member">
      <lrm id="2">
        <lrm_resources>
          <lrm_resource id="kill-red" class="stonith" type="fence_ipmilan">
            <lrm_rsc_op id="kill-red_monitor_10000" operation_key="kill-red_monitor_10000" operation="monitor" crm_feature_set="3.20.5" transition-key="1:1:0:6d1b0c5e-3f27-4a98-b1d4-90e2c7a85f36" transition-magic="0:0;1:1:0:6d1b0c5e-3f27-4a98-b1d4-90e2c7a85f36" call-id="1" rc-code="0" op-status="0" interval="10000" last-rc-change="1780293600"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
  </status>
</cib>
