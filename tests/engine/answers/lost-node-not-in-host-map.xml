<!-- web: oak is down, and web never starts on elm. The log says that there is no such device. -->
<cib validate-with="pacemaker-4.0" crm_feature_set="3.20.5" epoch="20" num_updates="2" admin_epoch="0" have-quorum="1" dc-uuid="2" execution-date="1767225720">
  <configuration>
    <crm_config />
    <nodes>
      <node id="1" uname="oak.example.com" />
      <node id="2" uname="elm.example.com" />
    </nodes>
    <resources>
      <primitive id="fence" class="stonith" type="fence_virsh">
        <instance_attributes id="fence-instance_attributes">
          <nvpair name="ip" value="192.0.2.200" id="fence-instance_attributes-ip" />
          <nvpair name="username" value="fencer" id="fence-instance_attributes-username" />
          <nvpair name="pcmk_host_map" value="oak:vm1;elm:vm2" id="fence-instance_attributes-pcmk_host_map" />
          <nvpair name="pcmk_delay_max" value="15" id="fence-instance_attributes-pcmk_delay_max" />
        </instance_attributes>
        <operations>
          <op name="monitor" interval="1h" id="fence-monitor-1h" />
        </operations>
      </primitive>
      <group id="web">
        <primitive id="vip" class="ocf" provider="heartbeat" type="IPaddr2">
          <instance_attributes id="vip-instance_attributes">
            <nvpair name="ip" value="192.0.2.10" id="vip-instance_attributes-ip" />
          </instance_attributes>
          <operations>
            <op name="monitor" interval="10s" id="vip-monitor-10s" />
          </operations>
        </primitive>
        <primitive id="shop" class="systemd" type="shop">
          <operations>
            <op name="monitor" interval="30s" id="shop-monitor-30s" />
          </operations>
        </primitive>
      </group>
    </resources>
    <constraints>
      <rsc_location id="web-home" rsc="web" score="50" node="oak.example.com" />
    </constraints>
    <rsc_defaults>
      <meta_attributes id="rsc-options">
        <nvpair name="resource-stickiness" value="100" id="rsc-options-resource-stickiness" />
      </meta_attributes>
    </rsc_defaults>
    <op_defaults>
      <meta_attributes id="op-options">
        <nvpair name="timeout" value="60s" id="op-options-timeout" />
      </meta_attributes>
    </op_defaults>
  </configuration>
  <status>
    <node_state id="1" uname="oak.example.com" in_ccm="0" crmd="0" join="down" expected="member">
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="fence" class="stonith" type="fence_virsh">
            <lrm_rsc_op id="fence_last_0" operation_key="fence_monitor_0" operation="monitor" crm_feature_set="3.20.5" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="oak.example.com" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1767225600" exec-time="0" queue-time="0" op-digest="6dbb8cc5f8de91f836f00bd71e2989f8" />
          </lrm_resource>
          <lrm_resource id="vip" class="ocf" provider="heartbeat" type="IPaddr2">
            <lrm_rsc_op id="vip_last_0" operation_key="vip_start_0" operation="start" crm_feature_set="3.20.5" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="oak.example.com" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1767225600" exec-time="0" queue-time="0" op-digest="00b33024faa29667a75591f76303da03" />
            <lrm_rsc_op id="vip_monitor_10000" operation_key="vip_monitor_10000" operation="monitor" crm_feature_set="3.20.5" transition-key="3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="oak.example.com" call-id="3" rc-code="0" op-status="0" interval="10000" last-rc-change="1767225600" exec-time="0" queue-time="0" op-digest="c7adccb94eadd1497c8c883d63e4cfd3" />
          </lrm_resource>
          <lrm_resource id="shop" class="systemd" type="shop">
            <lrm_rsc_op id="shop_last_0" operation_key="shop_start_0" operation="start" crm_feature_set="3.20.5" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="oak.example.com" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1767225600" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
            <lrm_rsc_op id="shop_monitor_30000" operation_key="shop_monitor_30000" operation="monitor" crm_feature_set="3.20.5" transition-key="3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="oak.example.com" call-id="3" rc-code="0" op-status="0" interval="30000" last-rc-change="1767225600" exec-time="0" queue-time="0" op-digest="873ed4f07792aa8ff18f3254244675ea" />
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="2" uname="elm.example.com" in_ccm="1767222000" crmd="1767222000" join="member" expected="member">
      <lrm id="2">
        <lrm_resources>
          <lrm_resource id="fence" class="stonith" type="fence_virsh">
            <lrm_rsc_op id="fence_last_0" operation_key="fence_start_0" operation="start" crm_feature_set="3.20.5" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="elm.example.com" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1767225600" exec-time="0" queue-time="0" op-digest="6dbb8cc5f8de91f836f00bd71e2989f8" />
            <lrm_rsc_op id="fence_monitor_3600000" operation_key="fence_monitor_3600000" operation="monitor" crm_feature_set="3.20.5" transition-key="3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="elm.example.com" call-id="3" rc-code="0" op-status="0" interval="3600000" last-rc-change="1767225600" exec-time="0" queue-time="0" op-digest="0de4304dadaaf24296c0f5ddc0f9a9b4" />
          </lrm_resource>
          <lrm_resource id="vip" class="ocf" provider="heartbeat" type="IPaddr2">
            <lrm_rsc_op id="vip_last_0" operation_key="vip_monitor_0" operation="monitor" crm_feature_set="3.20.5" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="elm.example.com" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1767225600" exec-time="0" queue-time="0" op-digest="00b33024faa29667a75591f76303da03" />
          </lrm_resource>
          <lrm_resource id="shop" class="systemd" type="shop">
            <lrm_rsc_op id="shop_last_0" operation_key="shop_monitor_0" operation="monitor" crm_feature_set="3.20.5" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="elm.example.com" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1767225600" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
  </status>
</cib>
