<cib crm_feature_set="3.20.5" validate-with="pacemaker-4.0" epoch="1" num_updates="0" admin_epoch="0" have-quorum="1" dc-uuid="1" execution-date="1780300800">
  <!-- proxy-clone: Why is it restarted on the healthy nodes, when another one comes back? -->
  <configuration>
    <crm_config>
      <cluster_property_set id="options">
        <nvpair id="options-fencing-enabled" name="fencing-enabled" value="false"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="k1"/>
      <node id="2" uname="k2"/>
      <node id="3" uname="k3"/>
    </nodes>
    <resources>
      <clone id="net-clone">
        <primitive id="net" class="systemd" type="openvswitch">
          <operations>
            <op id="net-monitor" name="monitor" interval="10s"/>
          </operations>
        </primitive>
      </clone>
      <clone id="proxy-clone">
        <primitive id="proxy" class="systemd" type="haproxy">
          <operations>
            <op id="proxy-monitor" name="monitor" interval="10s"/>
          </operations>
        </primitive>
      </clone>
    </resources>
    <constraints>
      <rsc_order id="net-then-proxy" first="net-clone" then="proxy-clone"/>
    </constraints>
  </configuration>
  <status>
    <node_state id="1" uname="k1" in_ccm="1780214400" crmd="1780214400" join="member" expected="member">
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="net" class="systemd" type="openvswitch">
            <lrm_rsc_op id="net_monitor_10000" operation_key="net_monitor_10000" operation="monitor" crm_feature_set="3.20.5" transition-key="1:1:0:6d1b0c5e-3f27-4a98-b1d4-90e2c7a85f36" transition-magic="0:0;1:1:0:6d1b0c5e-3f27-4a98-b1d4-90e2c7a85f36" call-id="1" rc-code="0" op-status="0" interval="10000" last-rc-change="1780293600"/>
          </lrm_resource>
          <lrm_resource id="proxy" class="systemd" type="haproxy">
            <lrm_rsc_op id="proxy_monitor_10000" operation_key="proxy_monitor_10000" operation="monitor" crm_feature_set="3.20.5" transition-key="2:1:0:6d1b0c5e-3f27-4a98-b1d4-90e2c7a85f36" transition-magic="0:0;2:1:0:6d1b0c5e-3f27-4a98-b1d4-90e2c7a85f36" call-id="2" rc-code="0" op-status="0" interval="10000" last-rc-change="1780293600"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="2" uname="k2" in_ccm="1780214400" crmd="1780214400" join="member" expected="member">
      <lrm id="2">
        <lrm_resources>
          <lrm_resource id="net" class="systemd" type="openvswitch">
            <lrm_rsc_op id="net_monitor_10000" operation_key="net_monitor_10000" operation="monitor" crm_feature_set="3.20.5" transition-key="1:1:0:6d1b0c5e-3f27-4a98-b1d4-90e2c7a85f36" transition-magic="0:0;1:1:0:6d1b0c5e-3f27-4a98-b1d4-90e2c7a85f36" call-id="1" rc-code="0" op-status="0" interval="10000" last-rc-change="1780293600"/>
          </lrm_resource>
          <lrm_resource id="proxy" class="systemd" type="haproxy">
            <lrm_rsc_op id="proxy_monitor_10000" operation_key="proxy_monitor_10000" operation="monitor" crm_feature_set="3.20.5" transition-key="2:1:0:6d1b0c5e-3f27-4a98-b1d4-90e2c7a85f36" transition-magic="0:0;2:1:0:6d1b0c5e-3f27-4a98-b1d4-90e2c7a85f36" call-id="2" rc-code="0" op-status="0" interval="10000" last-rc-change="1780293600"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="3" uname="k3" in_ccm="1780214400" crmd="1780214400" join="member" expected="member">
      <lrm id="3">
        <lrm_resources/>
      </lrm>
    </node_state>
  </status>
</cib>
