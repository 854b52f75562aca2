<cib crm_feature_set="3.20.5" validate-with="pacemaker-4.0" epoch="1" num_updates="0" admin_epoch="0" have-quorum="1" dc-uuid="1" execution-date="1780300800">
  <!-- nginx: Why does the server in the container not start? -->
  <configuration>
    <crm_config>
      <cluster_property_set id="options">
        <nvpair id="options-fencing-enabled" name="fencing-enabled" value="false"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="pod1"/>
      <node id="2" uname="pod2"/>
    </nodes>
    <resources>
      <bundle id="site">
        <podman image="localhost/site:3" replicas="1"/>
        <network ip-range-start="198.51.100.60" control-port="3121"/>
        <primitive id="nginx" class="systemd" type="nginx"/>
      </bundle>
    </resources>
    <constraints/>
  </configuration>
  <status>
    <node_state id="1" uname="pod1" in_ccm="1780214400" crmd="1780214400" join="member" expected="member">
      <transient_attributes id="1">
        <instance_attributes id="status-1">
          <nvpair id="status-1-fail-count-site-podman-0.start_0" name="fail-count-site-podman-0#start_0" value="INFINITY"/>
          <nvpair id="status-1-last-failure-site-podman-0.start_0" name="last-failure-site-podman-0#start_0" value="1780300300"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="site-podman-0" class="ocf" provider="heartbeat" type="podman">
            <lrm_rsc_op id="site-podman-0_last_failure_0" operation_key="site-podman-0_start_0" operation="start" crm_feature_set="3.20.5" transition-key="1:1:0:6d1b0c5e-3f27-4a98-b1d4-90e2c7a85f36" transition-magic="0:1;1:1:0:6d1b0c5e-3f27-4a98-b1d4-90e2c7a85f36" call-id="1" rc-code="1" op-status="0" interval="0" last-rc-change="1780300300" exit-reason="there is no image localhost/site:3"/>
            <lrm_rsc_op id="site-podman-0_last_0" operation_key="site-podman-0_stop_0" operation="stop" crm_feature_set="3.20.5" transition-key="2:1:0:6d1b0c5e-3f27-4a98-b1d4-90e2c7a85f36" transition-magic="0:0;2:1:0:6d1b0c5e-3f27-4a98-b1d4-90e2c7a85f36" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1780300302"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="2" uname="pod2" in_ccm="1780214400" crmd="1780214400" join="member" expected="member">
      <transient_attributes id="2">
        <instance_attributes id="status-2">
          <nvpair id="status-2-fail-count-site-podman-0.start_0" name="fail-count-site-podman-0#start_0" value="INFINITY"/>
          <nvpair id="status-2-last-failure-site-podman-0.start_0" name="last-failure-site-podman-0#start_0" value="1780300320"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="2">
        <lrm_resources>
          <lrm_resource id="site-podman-0" class="ocf" provider="heartbeat" type="podman">
            <lrm_rsc_op id="site-podman-0_last_failure_0" operation_key="site-podman-0_start_0" operation="start" crm_feature_set="3.20.5" transition-key="1:1:0:6d1b0c5e-3f27-4a98-b1d4-90e2c7a85f36" transition-magic="0:1;1:1:0:6d1b0c5e-3f27-4a98-b1d4-90e2c7a85f36" call-id="1" rc-code="1" op-status="0" interval="0" last-rc-change="1780300320" exit-reason="there is no image localhost/site:3"/>
            <lrm_rsc_op id="site-podman-0_last_0" operation_key="site-podman-0_stop_0" operation="stop" crm_feature_set="3.20.5" transition-key="2:1:0:6d1b0c5e-3f27-4a98-b1d4-90e2c7a85f36" transition-magic="0:0;2:1:0:6d1b0c5e-3f27-4a98-b1d4-90e2c7a85f36" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1780300322"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
  </status>
</cib>
