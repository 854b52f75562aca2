<cib crm_feature_set="3.20.5" validate-with="pacemaker-4.0" epoch="1" num_updates="0" admin_epoch="0" have-quorum="1" dc-uuid="1" execution-date="1780300800">
  <!-- volume-clone: Why are failures of the standby not noticed? -->
  <configuration>
    <crm_config>
      <cluster_property_set id="options">
        <nvpair id="options-fencing-enabled" name="fencing-enabled" value="false"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="v1"/>
      <node id="2" uname="v2"/>
    </nodes>
    <resources>
      <clone id="volume-clone">
        <meta_attributes id="volume-clone-meta">
          <nvpair id="volume-clone-promotable" name="promotable" value="true"/>
        </meta_attributes>
        <primitive id="volume" class="ocf" provider="pacemaker" type="Stateful">
          <operations>
            <op id="volume-monitor-promoted" name="monitor" interval="20s" role="Promoted"/>
            <op id="volume-monitor-unpromoted" name="monitor" interval="20s" role="Unpromoted"/>
          </operations>
        </primitive>
      </clone>
    </resources>
    <constraints/>
  </configuration>
  <status>
    <node_state id="1" uname="v1" in_ccm="1780214400" crmd="1780214400" join="member" expected="member">
      <transient_attributes id="1">
        <instance_attributes id="status-1">
          <nvpair id="status-1-master-volume" name="master-volume" value="10"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="volume" class="ocf" provider="pacemaker" type="Stateful">
            <lrm_rsc_op id="volume_monitor_20000" operation_key="volume_monitor_20000" operation="monitor" crm_feature_set="3.20.5" transition-key="1:1:8:6d1b0c5e-3f27-4a98-b1d4-90e2c7a85f36" transition-magic="0:8;1:1:8:6d1b0c5e-3f27-4a98-b1d4-90e2c7a85f36" call-id="1" rc-code="8" op-status="0" interval="20000" last-rc-change="1780293600"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="2" uname="v2" in_ccm="1780214400" crmd="1780214400" join="member" expected="member">
      <transient_attributes id="2">
        <instance_attributes id="status-2">
          <nvpair id="status-2-master-volume" name="master-volume" value="5"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="2">
        <lrm_resources>
          <lrm_resource id="volume" class="ocf" provider="pacemaker" type="Stateful">
            <lrm_rsc_op id="volume_monitor_20000" operation_key="volume_monitor_20000" operation="monitor" crm_feature_set="3.20.5" transition-key="1:1:0:6d1b0c5e-3f27-4a98-b1d4-90e2c7a85f36" transition-magic="0:0;1:1:0:6d1b0c5e-3f27-4a98-b1d4-90e2c7a85f36" call-id="1" rc-code="0" op-status="0" interval="20000" last-rc-change="1780293600"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
  </status>
</cib>
