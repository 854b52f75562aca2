<cib crm_feature_set="3.20.5" validate-with="pacemaker-4.0" epoch="1" num_updates="0" admin_epoch="0" have-quorum="1" dc-uuid="1" execution-date="1780300800">
  <!-- archive: Why does it stay on the node that is in standby? -->
  <configuration>
    <crm_config>
      <cluster_property_set id="options">
        <nvpair id="options-fencing-enabled" name="fencing-enabled" value="false"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="f1">
        <instance_attributes id="f1-attributes">
          <nvpair id="f1-standby" name="standby" value="on"/>
        </instance_attributes>
      </node>
      <node id="2" uname="f2"/>
    </nodes>
    <resources>
      <primitive id="archive" class="ocf" provider="heartbeat" type="Filesystem">
        <instance_attributes id="archive-parameters">
          <nvpair id="archive-device" name="device" value="/dev/vg0/archive"/>
          <nvpair id="archive-directory" name="directory" value="/archive"/>
          <nvpair id="archive-fstype" name="fstype" value="xfs"/>
        </instance_attributes>
      </primitive>
    </resources>
    <constraints/>
  </configuration>
  <status>
    <node_state id="1" uname="f1" in_ccm="1780214400" crmd="1780214400" join="member" expected="member">
      <transient_attributes id="1">
        <instance_attributes id="status-1">
          <nvpair id="status-1-fail-count-archive.stop_0" name="fail-count-archive#stop_0" value="INFINITY"/>
          <nvpair id="status-1-last-failure-archive.stop_0" name="last-failure-archive#stop_0" value="1780300560"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="archive" class="ocf" provider="heartbeat" type="Filesystem">
            <lrm_rsc_op id="archive_last_failure_0" operation_key="archive_stop_0" operation="stop" crm_feature_set="3.20.5" transition-key="1:1:0:6d1b0c5e-3f27-4a98-b1d4-90e2c7a85f36" transition-magic="0:1;1:1:0:6d1b0c5e-3f27-4a98-b1d4-90e2c7a85f36" call-id="1" rc-code="1" op-status="0" interval="0" last-rc-change="1780300560" exit-reason="/archive is busy"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="2" uname="f2" in_ccm="1780214400" crmd="1780214400" join="member" expected="member">
      <lrm id="2">
        <lrm_resources/>
      </lrm>
    </node_state>
  </status>
</cib>
