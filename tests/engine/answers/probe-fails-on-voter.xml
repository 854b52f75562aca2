<cib crm_feature_set="3.20.5" validate-with="pacemaker-4.0" epoch="1" num_updates="0" admin_epoch="0" have-quorum="1" dc-uuid="1" execution-date="1780300800">
  <!-- wiki-clone: Why does it fail on the node that shall only vote? -->
  <configuration>
    <crm_config>
      <cluster_property_set id="options">
        <nvpair id="options-fencing-enabled" name="fencing-enabled" value="false"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="w1"/>
      <node id="2" uname="w2"/>
      <node id="3" uname="voter"/>
    </nodes>
    <resources>
      <clone id="wiki-clone">
        <meta_attributes id="wiki-clone-meta">
          <nvpair id="wiki-clone-clone-max" name="clone-max" value="2"/>
        </meta_attributes>
        <primitive id="wiki" class="systemd" type="wiki">
          <operations>
            <op id="wiki-monitor" name="monitor" interval="10s"/>
          </operations>
        </primitive>
      </clone>
    </resources>
    <constraints>
      <rsc_location id="wiki-not-on-voter" rsc="wiki-clone" node="voter" score="-INFINITY"/>
    </constraints>
  </configuration>
  <status>
    <node_state id="1" uname="w1" in_ccm="1780214400" crmd="1780214400" join="member" expected="member">
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="wiki" class="systemd" type="wiki">
            <lrm_rsc_op id="wiki_monitor_10000" operation_key="wiki_monitor_10000" operation="monitor" crm_feature_set="3.20.5" transition-key="1:1:0:6d1b0c5e-3f27-4a98-b1d4-90e2c7a85f36" transition-magic="0:0;1:1:0:6d1b0c5e-3f27-4a98-b1d4-90e2c7a85f36" call-id="1" rc-code="0" op-status="0" interval="10000" last-rc-change="1780293600"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="2" uname="w2" in_ccm="1780214400" crmd="1780214400" join="member" expected="member">
      <lrm id="2">
        <lrm_resources>
          <lrm_resource id="wiki" class="systemd" type="wiki">
            <lrm_rsc_op id="wiki_monitor_10000" operation_key="wiki_monitor_10000" operation="monitor" crm_feature_set="3.20.5" transition-key="1:1:0:6d1b0c5e-3f27-4a98-b1d4-90e2c7a85f36" transition-magic="0:0;1:1:0:6d1b0c5e-3f27-4a98-b1d4-90e2c7a85f36" call-id="1" rc-code="0" op-status="0" interval="10000" last-rc-change="1780293600"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="3" uname="voter" in_ccm="1780214400" crmd="1780214400" join="member" expected="member">
      <transient_attributes id="3">
        <instance_attributes id="status-3">
          <nvpair id="status-3-fail-count-wiki.stop_0" name="fail-count-wiki#stop_0" value="INFINITY"/>
          <nvpair id="status-3-last-failure-wiki.stop_0" name="last-failure-wiki#stop_0" value="1780300500"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="3">
        <lrm_resources>
          <lrm_resource id="wiki" class="systemd" type="wiki">
            <lrm_rsc_op id="wiki_last_failure_0" operation_key="wiki_stop_0" operation="stop" crm_feature_set="3.20.5" transition-key="1:1:0:6d1b0c5e-3f27-4a98-b1d4-90e2c7a85f36" transition-magic="0:5;1:1:0:6d1b0c5e-3f27-4a98-b1d4-90e2c7a85f36" call-id="1" rc-code="5" op-status="0" interval="0" last-rc-change="1780300500" exit-reason="there is no such unit"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
  </status>
</cib>
