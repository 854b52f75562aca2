<cib crm_feature_set="3.20.5" validate-with="pacemaker-4.0" epoch="1" num_updates="0" admin_epoch="0" have-quorum="1" dc-uuid="1" execution-date="1780300800">
  <!-- tomcat: Why is it not tried again after one failure on each node, though the threshold is 10? -->
  <configuration>
    <crm_config>
      <cluster_property_set id="options">
        <nvpair id="options-fencing-enabled" name="fencing-enabled" value="false"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="app1"/>
      <node id="2" uname="app2"/>
    </nodes>
    <resources>
      <primitive id="tomcat" class="systemd" type="tomcat"/>
    </resources>
    <constraints/>
    <rsc_defaults>
      <meta_attributes id="defaults">
        <nvpair id="defaults-migration-threshold" name="migration-threshold" value="10"/>
      </meta_attributes>
    </rsc_defaults>
  </configuration>
  <status>
    <node_state id="1" uname="app1" in_ccm="1780214400" crmd="1780214400" join="member" expected="member">
      <transient_attributes id="1">
        <instance_attributes id="status-1">
          <nvpair id="status-1-fail-count-tomcat.start_0" name="fail-count-tomcat#start_0" value="INFINITY"/>
          <nvpair id="status-1-last-failure-tomcat.start_0" name="last-failure-tomcat#start_0" value="1780299900"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="tomcat" class="systemd" type="tomcat">
            <lrm_rsc_op id="tomcat_last_failure_0" operation_key="tomcat_start_0" operation="start" crm_feature_set="3.20.5" transition-key="1:1:0:6d1b0c5e-3f27-4a98-b1d4-90e2c7a85f36" transition-magic="0:1;1:1:0:6d1b0c5e-3f27-4a98-b1d4-90e2c7a85f36" call-id="1" rc-code="1" op-status="0" interval="0" last-rc-change="1780299900"/>
            <lrm_rsc_op id="tomcat_last_0" operation_key="tomcat_stop_0" operation="stop" crm_feature_set="3.20.5" transition-key="2:1:0:6d1b0c5e-3f27-4a98-b1d4-90e2c7a85f36" transition-magic="0:0;2:1:0:6d1b0c5e-3f27-4a98-b1d4-90e2c7a85f36" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1780299905"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="2" uname="app2" in_ccm="1780214400" crmd="1780214400" join="member" expected="member">
      <transient_attributes id="2">
        <instance_attributes id="status-2">
          <nvpair id="status-2-fail-count-tomcat.start_0" name="fail-count-tomcat#start_0" value="INFINITY"/>
          <nvpair id="status-2-last-failure-tomcat.start_0" name="last-failure-tomcat#start_0" value="1780299920"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="2">
        <lrm_resources>
          <lrm_resource id="tomcat" class="systemd" type="tomcat">
            <lrm_rsc_op id="tomcat_last_failure_0" operation_key="tomcat_start_0" operation="start" crm_feature_set="3.20.5" transition-key="1:1:0:6d1b0c5e-3f27-4a98-b1d4-90e2c7a85f36" transition-magic="0:1;1:1:0:6d1b0c5e-3f27-4a98-b1d4-90e2c7a85f36" call-id="1" rc-code="1" op-status="0" interval="0" last-rc-change="1780299920"/>
            <lrm_rsc_op id="tomcat_last_0" operation_key="tomcat_stop_0" operation="stop" crm_feature_set="3.20.5" transition-key="2:1:0:6d1b0c5e-3f27-4a98-b1d4-90e2c7a85f36" transition-magic="0:0;2:1:0:6d1b0c5e-3f27-4a98-b1d4-90e2c7a85f36" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1780299925"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
  </status>
</cib>
