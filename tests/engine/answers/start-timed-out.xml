<!-- fence-oak: Why does the fence device not start? -->
<cib validate-with="pacemaker-4.0" crm_feature_set="3.20.5" epoch="20" num_updates="3" admin_epoch="0" have-quorum="1" dc-uuid="2" execution-date="1767225840">
  <configuration>
    <crm_config />
    <nodes>
      <node id="1" uname="oak" />
      <node id="2" uname="elm" />
    </nodes>
    <resources>
      <primitive id="fence-oak" class="stonith" type="fence_ipmilan">
        <instance_attributes id="fence-oak-instance_attributes">
          <nvpair name="ip" value="192.0.2.200" id="fence-oak-instance_attributes-ip" />
          <nvpair name="pcmk_host_list" value="oak" id="fence-oak-instance_attributes-pcmk_host_list" />
          <nvpair name="pcmk_delay_base" value="0" id="fence-oak-instance_attributes-pcmk_delay_base" />
        </instance_attributes>
        <operations>
          <op name="monitor" interval="60s" id="fence-oak-monitor-60s" />
        </operations>
      </primitive>
      <primitive id="fence-elm" class="stonith" type="fence_ipmilan">
        <instance_attributes id="fence-elm-instance_attributes">
          <nvpair name="ip" value="192.0.2.201" id="fence-elm-instance_attributes-ip" />
          <nvpair name="pcmk_host_list" value="elm" id="fence-elm-instance_attributes-pcmk_host_list" />
          <nvpair name="pcmk_delay_base" value="10" id="fence-elm-instance_attributes-pcmk_delay_base" />
        </instance_attributes>
        <operations>
          <op name="monitor" interval="60s" id="fence-elm-monitor-60s" />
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
      <rsc_location id="fence-oak-away" rsc="fence-oak" score="-INFINITY" node="oak" />
      <rsc_location id="fence-elm-away" rsc="fence-elm" score="-INFINITY" node="elm" />
      <rsc_location id="web-home" rsc="web" score="50" node="oak" />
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
          <lrm_resource id="fence-oak" class="stonith" type="fence_ipmilan">
            <lrm_rsc_op id="fence-oak_last_0" operation_key="fence-oak_monitor_0" operation="monitor" crm_feature_set="3.20.5" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="oak" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1767225600" exec-time="0" queue-time="0" op-digest="376a5e6ba27774c3380f338c544f498a" />
          </lrm_resource>
          <lrm_resource id="fence-elm" class="stonith" type="fence_ipmilan">
            <lrm_rsc_op id="fence-elm_last_0" operation_key="fence-elm_stop_0" operation="stop" crm_feature_set="3.20.5" transition-key="5:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;5:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="oak" call-id="5" rc-code="0" op-status="0" interval="0" last-rc-change="1767225720" exec-time="0" queue-time="0" op-digest="45b48ba4ab0a85379aa7375fb678beca" />
            <lrm_rsc_op id="fence-elm_last_failure_0" operation_key="fence-elm_start_0" operation="start" crm_feature_set="3.20.1" transition-key="4:1:0:2f0c3ad5-8a63-4c8f-9a4e-5d3c1f6f7a10" transition-magic="2:1;4:1:0:2f0c3ad5-8a63-4c8f-9a4e-5d3c1f6f7a10" exit-reason="" on_node="oak" call-id="4" rc-code="1" op-status="2" interval="0" last-rc-change="1767225720" exec-time="60000" queue-time="0" op-digest="45b48ba4ab0a85379aa7375fb678beca" />
          </lrm_resource>
          <lrm_resource id="vip" class="ocf" provider="heartbeat" type="IPaddr2">
            <lrm_rsc_op id="vip_last_0" operation_key="vip_start_0" operation="start" crm_feature_set="3.20.5" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="oak" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1767225600" exec-time="0" queue-time="0" op-digest="00b33024faa29667a75591f76303da03" />
            <lrm_rsc_op id="vip_monitor_10000" operation_key="vip_monitor_10000" operation="monitor" crm_feature_set="3.20.5" transition-key="3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="oak" call-id="3" rc-code="0" op-status="0" interval="10000" last-rc-change="1767225600" exec-time="0" queue-time="0" op-digest="c7adccb94eadd1497c8c883d63e4cfd3" />
          </lrm_resource>
          <lrm_resource id="shop" class="systemd" type="shop">
            <lrm_rsc_op id="shop_last_0" operation_key="shop_start_0" operation="start" crm_feature_set="3.20.5" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="oak" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1767225600" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
            <lrm_rsc_op id="shop_monitor_30000" operation_key="shop_monitor_30000" operation="monitor" crm_feature_set="3.20.5" transition-key="3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="oak" call-id="3" rc-code="0" op-status="0" interval="30000" last-rc-change="1767225600" exec-time="0" queue-time="0" op-digest="873ed4f07792aa8ff18f3254244675ea" />
          </lrm_resource>
        </lrm_resources>
      </lrm>
      <transient_attributes id="1">
        <instance_attributes id="status-1">
          <nvpair id="status-1-fail-count-fence-elm.start_0" name="fail-count-fence-elm#start_0" value="INFINITY" />
          <nvpair id="status-1-last-failure-fence-elm.start_0" name="last-failure-fence-elm#start_0" value="1767225720" />
        </instance_attributes>
      </transient_attributes>
    </node_state>
    <node_state id="2" uname="elm" in_ccm="1767222000" crmd="1767222000" join="member" expected="member">
      <lrm id="2">
        <lrm_resources>
          <lrm_resource id="fence-oak" class="stonith" type="fence_ipmilan">
            <lrm_rsc_op id="fence-oak_last_0" operation_key="fence-oak_stop_0" operation="stop" crm_feature_set="3.20.5" transition-key="5:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;5:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="elm" call-id="5" rc-code="0" op-status="0" interval="0" last-rc-change="1767225720" exec-time="0" queue-time="0" op-digest="376a5e6ba27774c3380f338c544f498a" />
            <lrm_rsc_op id="fence-oak_last_failure_0" operation_key="fence-oak_start_0" operation="start" crm_feature_set="3.20.1" transition-key="4:1:0:2f0c3ad5-8a63-4c8f-9a4e-5d3c1f6f7a10" transition-magic="2:1;4:1:0:2f0c3ad5-8a63-4c8f-9a4e-5d3c1f6f7a10" exit-reason="" on_node="elm" call-id="4" rc-code="1" op-status="2" interval="0" last-rc-change="1767225720" exec-time="60000" queue-time="0" op-digest="376a5e6ba27774c3380f338c544f498a" />
          </lrm_resource>
          <lrm_resource id="fence-elm" class="stonith" type="fence_ipmilan">
            <lrm_rsc_op id="fence-elm_last_0" operation_key="fence-elm_monitor_0" operation="monitor" crm_feature_set="3.20.5" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="elm" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1767225600" exec-time="0" queue-time="0" op-digest="45b48ba4ab0a85379aa7375fb678beca" />
          </lrm_resource>
          <lrm_resource id="vip" class="ocf" provider="heartbeat" type="IPaddr2">
            <lrm_rsc_op id="vip_last_0" operation_key="vip_monitor_0" operation="monitor" crm_feature_set="3.20.5" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="elm" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1767225600" exec-time="0" queue-time="0" op-digest="00b33024faa29667a75591f76303da03" />
          </lrm_resource>
          <lrm_resource id="shop" class="systemd" type="shop">
            <lrm_rsc_op id="shop_last_0" operation_key="shop_monitor_0" operation="monitor" crm_feature_set="3.20.5" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="elm" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1767225600" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
          </lrm_resource>
        </lrm_resources>
      </lrm>
      <transient_attributes id="2">
        <instance_attributes id="status-2">
          <nvpair id="status-2-fail-count-fence-oak.start_0" name="fail-count-fence-oak#start_0" value="INFINITY" />
          <nvpair id="status-2-last-failure-fence-oak.start_0" name="last-failure-fence-oak#start_0" value="1767225720" />
        </instance_attributes>
      </transient_attributes>
    </node_state>
  </status>
</cib>
