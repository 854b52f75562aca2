<!-- web: Both hosts had a maintenance event, which is long over. Nothing starts any more. -->
<cib validate-with="pacemaker-4.0" crm_feature_set="3.20.5" epoch="24" num_updates="4" admin_epoch="0" have-quorum="1" dc-uuid="2" execution-date="1767225960">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair name="node-health-strategy" value="custom" id="cib-bootstrap-options-node-health-strategy" />
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="oak">
        <instance_attributes id="nodes-1">
          <nvpair id="nodes-1-.health-host" name="#health-host" value="-1000000" />
        </instance_attributes>
      </node>
      <node id="2" uname="elm">
        <instance_attributes id="nodes-2">
          <nvpair id="nodes-2-.health-host" name="#health-host" value="-1000000" />
        </instance_attributes>
      </node>
    </nodes>
    <resources>
      <primitive id="fence" class="stonith" type="fence_sbd">
        <instance_attributes id="fence-instance_attributes">
          <nvpair name="devices" value="/dev/sdx" id="fence-instance_attributes-devices" />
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
      <clone id="health-watch-clone">
        <primitive id="health-watch" class="ocf" provider="example" type="hostevents">
          <operations>
            <op name="monitor" interval="10s" id="health-watch-monitor-10s" />
          </operations>
        </primitive>
      </clone>
    </resources>
    <constraints>
      <rsc_location id="web-home" rsc="web" score="50" node="oak" />
      <rsc_location id="healthy-only" rsc-pattern="!health-.*">
        <rule score-attribute="#health-host" id="healthy-only-rule">
          <expression operation="defined" attribute="#uname" id="healthy-only-rule-expression" />
        </rule>
      </rsc_location>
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
    <node_state id="1" uname="oak" in_ccm="1767222000" crmd="1767222000" join="member" expected="member">
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="fence" class="stonith" type="fence_sbd">
            <lrm_rsc_op id="fence_last_0" operation_key="fence_monitor_0" operation="monitor" crm_feature_set="3.20.5" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="oak" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1767225600" exec-time="0" queue-time="0" op-digest="0261bad40976e63407c8966dc59eaaaa" />
          </lrm_resource>
          <lrm_resource id="vip" class="ocf" provider="heartbeat" type="IPaddr2">
            <lrm_rsc_op id="vip_last_0" operation_key="vip_stop_0" operation="stop" crm_feature_set="3.20.5" transition-key="4:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;4:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="oak" call-id="4" rc-code="0" op-status="0" interval="0" last-rc-change="1767225720" exec-time="0" queue-time="0" op-digest="00b33024faa29667a75591f76303da03" />
            <lrm_rsc_op id="vip_monitor_10000" operation_key="vip_monitor_10000" operation="monitor" crm_feature_set="3.20.5" transition-key="3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="oak" call-id="3" rc-code="0" op-status="0" interval="10000" last-rc-change="1767225600" exec-time="0" queue-time="0" op-digest="c7adccb94eadd1497c8c883d63e4cfd3" />
          </lrm_resource>
          <lrm_resource id="shop" class="systemd" type="shop">
            <lrm_rsc_op id="shop_last_0" operation_key="shop_stop_0" operation="stop" crm_feature_set="3.20.5" transition-key="4:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;4:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="oak" call-id="4" rc-code="0" op-status="0" interval="0" last-rc-change="1767225720" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
            <lrm_rsc_op id="shop_monitor_30000" operation_key="shop_monitor_30000" operation="monitor" crm_feature_set="3.20.5" transition-key="3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="oak" call-id="3" rc-code="0" op-status="0" interval="30000" last-rc-change="1767225600" exec-time="0" queue-time="0" op-digest="873ed4f07792aa8ff18f3254244675ea" />
          </lrm_resource>
          <lrm_resource id="health-watch" class="ocf" provider="example" type="hostevents">
            <lrm_rsc_op id="health-watch_last_0" operation_key="health-watch_stop_0" operation="stop" crm_feature_set="3.20.5" transition-key="4:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;4:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="oak" call-id="4" rc-code="0" op-status="0" interval="0" last-rc-change="1767225720" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
            <lrm_rsc_op id="health-watch_monitor_10000" operation_key="health-watch_monitor_10000" operation="monitor" crm_feature_set="3.20.5" transition-key="3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="oak" call-id="3" rc-code="0" op-status="0" interval="10000" last-rc-change="1767225600" exec-time="0" queue-time="0" op-digest="873ed4f07792aa8ff18f3254244675ea" />
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="2" uname="elm" in_ccm="1767222000" crmd="1767222000" join="member" expected="member">
      <lrm id="2">
        <lrm_resources>
          <lrm_resource id="fence" class="stonith" type="fence_sbd">
            <lrm_rsc_op id="fence_last_0" operation_key="fence_stop_0" operation="stop" crm_feature_set="3.20.5" transition-key="4:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;4:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="elm" call-id="4" rc-code="0" op-status="0" interval="0" last-rc-change="1767225840" exec-time="0" queue-time="0" op-digest="0261bad40976e63407c8966dc59eaaaa" />
            <lrm_rsc_op id="fence_monitor_3600000" operation_key="fence_monitor_3600000" operation="monitor" crm_feature_set="3.20.5" transition-key="3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="elm" call-id="3" rc-code="0" op-status="0" interval="3600000" last-rc-change="1767225600" exec-time="0" queue-time="0" op-digest="56482444f227245594c3364530c91390" />
          </lrm_resource>
          <lrm_resource id="vip" class="ocf" provider="heartbeat" type="IPaddr2">
            <lrm_rsc_op id="vip_last_0" operation_key="vip_stop_0" operation="stop" crm_feature_set="3.20.5" transition-key="4:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;4:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="elm" call-id="4" rc-code="0" op-status="0" interval="0" last-rc-change="1767225840" exec-time="0" queue-time="0" op-digest="00b33024faa29667a75591f76303da03" />
            <lrm_rsc_op id="vip_monitor_10000" operation_key="vip_monitor_10000" operation="monitor" crm_feature_set="3.20.5" transition-key="3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="elm" call-id="3" rc-code="0" op-status="0" interval="10000" last-rc-change="1767225720" exec-time="0" queue-time="0" op-digest="c7adccb94eadd1497c8c883d63e4cfd3" />
          </lrm_resource>
          <lrm_resource id="shop" class="systemd" type="shop">
            <lrm_rsc_op id="shop_last_0" operation_key="shop_stop_0" operation="stop" crm_feature_set="3.20.5" transition-key="4:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;4:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="elm" call-id="4" rc-code="0" op-status="0" interval="0" last-rc-change="1767225840" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
            <lrm_rsc_op id="shop_monitor_30000" operation_key="shop_monitor_30000" operation="monitor" crm_feature_set="3.20.5" transition-key="3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="elm" call-id="3" rc-code="0" op-status="0" interval="30000" last-rc-change="1767225720" exec-time="0" queue-time="0" op-digest="873ed4f07792aa8ff18f3254244675ea" />
          </lrm_resource>
          <lrm_resource id="health-watch" class="ocf" provider="example" type="hostevents">
            <lrm_rsc_op id="health-watch_last_0" operation_key="health-watch_stop_0" operation="stop" crm_feature_set="3.20.5" transition-key="4:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;4:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="elm" call-id="4" rc-code="0" op-status="0" interval="0" last-rc-change="1767225840" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
            <lrm_rsc_op id="health-watch_monitor_10000" operation_key="health-watch_monitor_10000" operation="monitor" crm_feature_set="3.20.5" transition-key="3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="elm" call-id="3" rc-code="0" op-status="0" interval="10000" last-rc-change="1767225600" exec-time="0" queue-time="0" op-digest="873ed4f07792aa8ff18f3254244675ea" />
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
  </status>
</cib>
