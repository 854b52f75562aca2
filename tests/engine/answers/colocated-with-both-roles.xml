<cib crm_feature_set="3.20.5" validate-with="pacemaker-4.0" epoch="1" num_updates="0" admin_epoch="0" have-quorum="1" dc-uuid="1" execution-date="1780300800">
  <!-- read-ip: Why does the address start neither beside the primary nor beside the standby? -->
  <configuration>
    <crm_config>
      <cluster_property_set id="options">
        <nvpair id="options-fencing-enabled" name="fencing-enabled" value="false"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="pg1"/>
      <node id="2" uname="pg2"/>
    </nodes>
    <resources>
      <clone id="store-clone">
        <meta_attributes id="store-clone-meta">
          <nvpair id="store-clone-promotable" name="promotable" value="true"/>
        </meta_attributes>
        <primitive id="store" class="ocf" provider="pacemaker" type="Stateful">
          <operations>
            <op id="store-monitor-promoted" name="monitor" interval="10s" role="Promoted"/>
            <op id="store-monitor-unpromoted" name="monitor" interval="11s" role="Unpromoted"/>
          </operations>
        </primitive>
      </clone>
      <primitive id="read-ip" class="ocf" provider="heartbeat" type="IPaddr2">
        <instance_attributes id="read-ip-parameters">
          <nvpair id="read-ip-ip" name="ip" value="203.0.113.40"/>
        </instance_attributes>
      </primitive>
    </resources>
    <constraints>
      <rsc_colocation id="ip-with-primary" rsc="read-ip" with-rsc="store-clone" with-rsc-role="Promoted" score="INFINITY"/>
      <rsc_colocation id="ip-with-standby" rsc="read-ip" with-rsc="store-clone" with-rsc-role="Unpromoted" score="INFINITY"/>
    </constraints>
  </configuration>
  <status>
    <node_state id="1" uname="pg1" in_ccm="1780214400" crmd="1780214400" join="member" expected="member">
      <transient_attributes id="1">
        <instance_attributes id="status-1">
          <nvpair id="status-1-master-store" name="master-store" value="20"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="store" class="ocf" provider="pacemaker" type="Stateful">
            <lrm_rsc_op id="store_monitor_10000" operation_key="store_monitor_10000" operation="monitor" crm_feature_set="3.20.5" transition-key="1:1:8:6d1b0c5e-3f27-4a98-b1d4-90e2c7a85f36" transition-magic="0:8;1:1:8:6d1b0c5e-3f27-4a98-b1d4-90e2c7a85f36" call-id="1" rc-code="8" op-status="0" interval="10000" last-rc-change="1780293600"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="2" uname="pg2" in_ccm="1780214400" crmd="1780214400" join="member" expected="member">
      <transient_attributes id="2">
        <instance_attributes id="status-2">
          <nvpair id="status-2-master-store" name="master-store" value="10"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="2">
        <lrm_resources>
          <lrm_resource id="store" class="ocf" provider="pacemaker" type="Stateful">
            <lrm_rsc_op id="store_monitor_11000" operation_key="store_monitor_11000" operation="monitor" crm_feature_set="3.20.5" transition-key="1:1:0:6d1b0c5e-3f27-4a98-b1d4-90e2c7a85f36" transition-magic="0:0;1:1:0:6d1b0c5e-3f27-4a98-b1d4-90e2c7a85f36" call-id="1" rc-code="0" op-status="0" interval="11000" last-rc-change="1780293600"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
  </status>
</cib>
