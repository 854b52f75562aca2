<cib crm_feature_set="3.20.5" validate-with="pacemaker-4.0" epoch="1" num_updates="0" admin_epoch="0" have-quorum="1" dc-uuid="1" execution-date="1780300800">
  <!-- search: Why did it leave its preferred node, and when does it return? -->
  <configuration>
    <crm_config>
      <cluster_property_set id="options">
        <nvpair id="options-fencing-enabled" name="fencing-enabled" value="false"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="e1"/>
      <node id="2" uname="e2"/>
    </nodes>
    <resources>
      <primitive id="search" class="systemd" type="opensearch">
        <meta_attributes id="search-meta">
          <nvpair id="search-migration-threshold" name="migration-threshold" value="3"/>
          <nvpair id="search-failure-timeout" name="failure-timeout" value="1h"/>
        </meta_attributes>
        <operations>
          <op id="search-monitor" name="monitor" interval="10s"/>
        </operations>
      </primitive>
    </resources>
    <constraints>
      <rsc_location id="search-e1" rsc="search" node="e1" score="100"/>
    </constraints>
  </configuration>
  <status>
    <node_state id="1" uname="e1" in_ccm="1780214400" crmd="1780214400" join="member" expected="member">
      <transient_attributes id="1">
        <instance_attributes id="status-1">
          <nvpair id="status-1-fail-count-search.monitor_10000" name="fail-count-search#monitor_10000" value="3"/>
          <nvpair id="status-1-last-failure-search.monitor_10000" name="last-failure-search#monitor_10000" value="1780299300"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="search" class="systemd" type="opensearch">
            <lrm_rsc_op id="search_last_failure_0" operation_key="search_monitor_10000" operation="monitor" crm_feature_set="3.20.5" transition-key="1:1:0:6d1b0c5e-3f27-4a98-b1d4-90e2c7a85f36" transition-magic="0:7;1:1:0:6d1b0c5e-3f27-4a98-b1d4-90e2c7a85f36" call-id="1" rc-code="7" op-status="0" interval="10000" last-rc-change="1780299300"/>
            <lrm_rsc_op id="search_last_0" operation_key="search_stop_0" operation="stop" crm_feature_set="3.20.5" transition-key="2:1:0:6d1b0c5e-3f27-4a98-b1d4-90e2c7a85f36" transition-magic="0:0;2:1:0:6d1b0c5e-3f27-4a98-b1d4-90e2c7a85f36" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1780299301"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="2" uname="e2" in_ccm="1780214400" crmd="1780214400" join="member" expected="member">
      <lrm id="2">
        <lrm_resources>
          <lrm_resource id="search" class="systemd" type="opensearch">
            <lrm_rsc_op id="search_monitor_10000" operation_key="search_monitor_10000" operation="monitor" crm_feature_set="3.20.5" transition-key="1:1:0:6d1b0c5e-3f27-4a98-b1d4-90e2c7a85f36" transition-magic="0:0;1:1:0:6d1b0c5e-3f27-4a98-b1d4-90e2c7a85f36" call-id="1" rc-code="0" op-status="0" interval="10000" last-rc-change="1780293600"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
  </status>
</cib>
