<cib crm_feature_set="3.20.5" validate-with="pacemaker-4.0" epoch="1" num_updates="0" admin_epoch="0" have-quorum="1" dc-uuid="1" execution-date="1780300800">
  <!-- write-ip: Why is the address not on the node of the primary, though there is an order? -->
  <configuration>
    <crm_config>
      <cluster_property_set id="options">
        <nvpair id="options-fencing-enabled" name="fencing-enabled" value="false"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="my1"/>
      <node id="2" uname="my2"/>
    </nodes>
    <resources>
      <clone id="maria-clone">
        <meta_attributes id="maria-clone-meta">
          <nvpair id="maria-clone-promotable" name="promotable" value="true"/>
        </meta_attributes>
        <primitive id="maria" class="ocf" provider="heartbeat" type="mariadb">
          <operations>
            <op id="maria-monitor-promoted" name="monitor" interval="10s" role="Promoted"/>
            <op id="maria-monitor-unpromoted" name="monitor" interval="11s" role="Unpromoted"/>
          </operations>
        </primitive>
      </clone>
      <primitive id="write-ip" class="ocf" provider="heartbeat" type="IPaddr2">
        <instance_attributes id="write-ip-parameters">
          <nvpair id="write-ip-ip" name="ip" value="203.0.113.9"/>
        </instance_attributes>
        <operations>
          <op id="write-ip-monitor" name="monitor" interval="10s"/>
        </operations>
      </primitive>
    </resources>
    <constraints>
      <rsc_order id="primary-then-ip" first="maria-clone" first-action="promote" then="write-ip" then-action="start"/>
    </constraints>
    <rsc_defaults>
      <meta_attributes id="defaults">
        <nvpair id="defaults-resource-stickiness" name="resource-stickiness" value="5"/>
      </meta_attributes>
    </rsc_defaults>
  </configuration>
  <status>
    <node_state id="1" uname="my1" in_ccm="1780214400" crmd="1780214400" join="member" expected="member">
      <transient_attributes id="1">
        <instance_attributes id="status-1">
          <nvpair id="status-1-master-maria" name="master-maria" value="90"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="maria" class="ocf" provider="heartbeat" type="mariadb">
            <lrm_rsc_op id="maria_monitor_10000" operation_key="maria_monitor_10000" operation="monitor" crm_feature_set="3.20.5" transition-key="1:1:8:6d1b0c5e-3f27-4a98-b1d4-90e2c7a85f36" transition-magic="0:8;1:1:8:6d1b0c5e-3f27-4a98-b1d4-90e2c7a85f36" call-id="1" rc-code="8" op-status="0" interval="10000" last-rc-change="1780293600"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="2" uname="my2" in_ccm="1780214400" crmd="1780214400" join="member" expected="member">
      <transient_attributes id="2">
        <instance_attributes id="status-2">
          <nvpair id="status-2-master-maria" name="master-maria" value="80"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="2">
        <lrm_resources>
          <lrm_resource id="maria" class="ocf" provider="heartbeat" type="mariadb">
            <lrm_rsc_op id="maria_monitor_11000" operation_key="maria_monitor_11000" operation="monitor" crm_feature_set="3.20.5" transition-key="1:1:0:6d1b0c5e-3f27-4a98-b1d4-90e2c7a85f36" transition-magic="0:0;1:1:0:6d1b0c5e-3f27-4a98-b1d4-90e2c7a85f36" call-id="1" rc-code="0" op-status="0" interval="11000" last-rc-change="1780293600"/>
          </lrm_resource>
          <lrm_resource id="write-ip" class="ocf" provider="heartbeat" type="IPaddr2">
            <lrm_rsc_op id="write-ip_monitor_10000" operation_key="write-ip_monitor_10000" operation="monitor" crm_feature_set="3.20.5" transition-key="2:1:0:6d1b0c5e-3f27-4a98-b1d4-90e2c7a85f36" transition-magic="0:0;2:1:0:6d1b0c5e-3f27-4a98-b1d4-90e2c7a85f36" call-id="2" rc-code="0" op-status="0" interval="10000" last-rc-change="1780293600"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
  </status>
</cib>
