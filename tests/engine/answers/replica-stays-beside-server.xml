<!-- g-replica: After a takeover both groups run on elm. oak is back, but g-replica doesn't leave, in spite of keep-apart. -->
<cib validate-with="pacemaker-4.0" crm_feature_set="3.20.5" epoch="22" num_updates="4" admin_epoch="0" have-quorum="1" dc-uuid="2" execution-date="1767225960">
  <configuration>
    <crm_config />
    <nodes>
      <node id="1" uname="oak">
        <instance_attributes id="nodes-1">
          <nvpair id="nodes-1-standby" name="standby" value="off" />
        </instance_attributes>
      </node>
      <node id="2" uname="elm" />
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
      <group id="g-locks">
        <meta_attributes id="g-locks-meta_attributes">
          <nvpair name="resource-stickiness" value="3000" id="g-locks-meta_attributes-resource-stickiness" />
        </meta_attributes>
        <primitive id="locks-ip" class="ocf" provider="heartbeat" type="IPaddr2">
          <instance_attributes id="locks-ip-instance_attributes">
            <nvpair name="ip" value="192.0.2.11" id="locks-ip-instance_attributes-ip" />
          </instance_attributes>
          <operations>
            <op name="monitor" interval="10s" id="locks-ip-monitor-10s" />
          </operations>
        </primitive>
        <primitive id="locks" class="systemd" type="locks">
          <meta_attributes id="locks-meta_attributes">
            <nvpair name="resource-stickiness" value="5000" id="locks-meta_attributes-resource-stickiness" />
          </meta_attributes>
          <operations>
            <op name="monitor" interval="30s" id="locks-monitor-30s" />
          </operations>
        </primitive>
      </group>
      <group id="g-replica">
        <meta_attributes id="g-replica-meta_attributes">
          <nvpair name="resource-stickiness" value="3000" id="g-replica-meta_attributes-resource-stickiness" />
        </meta_attributes>
        <primitive id="replica-ip" class="ocf" provider="heartbeat" type="IPaddr2">
          <instance_attributes id="replica-ip-instance_attributes">
            <nvpair name="ip" value="192.0.2.12" id="replica-ip-instance_attributes-ip" />
          </instance_attributes>
          <operations>
            <op name="monitor" interval="10s" id="replica-ip-monitor-10s" />
          </operations>
        </primitive>
        <primitive id="replica" class="systemd" type="replica">
          <operations>
            <op name="monitor" interval="30s" id="replica-monitor-30s" />
          </operations>
        </primitive>
      </group>
    </resources>
    <constraints>
      <rsc_colocation id="keep-apart" score="-5000" rsc="g-replica" with-rsc="g-locks" />
      <rsc_location id="locks-home" rsc="g-locks" score="10" node="oak" />
      <rsc_order id="locks-first" kind="Optional" symmetrical="false" first="g-locks" first-action="start" then="g-replica" then-action="stop" />
    </constraints>
    <rsc_defaults>
      <meta_attributes id="rsc-options">
        <nvpair name="resource-stickiness" value="1" id="rsc-options-resource-stickiness" />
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
          <lrm_resource id="locks-ip" class="ocf" provider="heartbeat" type="IPaddr2">
            <lrm_rsc_op id="locks-ip_last_0" operation_key="locks-ip_stop_0" operation="stop" crm_feature_set="3.20.5" transition-key="4:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;4:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="oak" call-id="4" rc-code="0" op-status="0" interval="0" last-rc-change="1767225720" exec-time="0" queue-time="0" op-digest="c6b06f96bb1ee8f909e6dcb4d1af35da" />
            <lrm_rsc_op id="locks-ip_monitor_10000" operation_key="locks-ip_monitor_10000" operation="monitor" crm_feature_set="3.20.5" transition-key="3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="oak" call-id="3" rc-code="0" op-status="0" interval="10000" last-rc-change="1767225600" exec-time="0" queue-time="0" op-digest="749f9545691c07c37aa421e0bf99d8e3" />
          </lrm_resource>
          <lrm_resource id="locks" class="systemd" type="locks">
            <lrm_rsc_op id="locks_last_0" operation_key="locks_stop_0" operation="stop" crm_feature_set="3.20.5" transition-key="4:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;4:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="oak" call-id="4" rc-code="0" op-status="0" interval="0" last-rc-change="1767225720" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
            <lrm_rsc_op id="locks_monitor_30000" operation_key="locks_monitor_30000" operation="monitor" crm_feature_set="3.20.5" transition-key="3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="oak" call-id="3" rc-code="0" op-status="0" interval="30000" last-rc-change="1767225600" exec-time="0" queue-time="0" op-digest="873ed4f07792aa8ff18f3254244675ea" />
          </lrm_resource>
          <lrm_resource id="replica-ip" class="ocf" provider="heartbeat" type="IPaddr2">
            <lrm_rsc_op id="replica-ip_last_0" operation_key="replica-ip_monitor_0" operation="monitor" crm_feature_set="3.20.5" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="oak" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1767225600" exec-time="0" queue-time="0" op-digest="8072d982f22459ff95236072e15989c1" />
          </lrm_resource>
          <lrm_resource id="replica" class="systemd" type="replica">
            <lrm_rsc_op id="replica_last_0" operation_key="replica_monitor_0" operation="monitor" crm_feature_set="3.20.5" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="oak" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1767225600" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="2" uname="elm" in_ccm="1767222000" crmd="1767222000" join="member" expected="member">
      <lrm id="2">
        <lrm_resources>
          <lrm_resource id="fence" class="stonith" type="fence_sbd">
            <lrm_rsc_op id="fence_last_0" operation_key="fence_start_0" operation="start" crm_feature_set="3.20.5" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="elm" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1767225600" exec-time="0" queue-time="0" op-digest="0261bad40976e63407c8966dc59eaaaa" />
            <lrm_rsc_op id="fence_monitor_3600000" operation_key="fence_monitor_3600000" operation="monitor" crm_feature_set="3.20.5" transition-key="3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="elm" call-id="3" rc-code="0" op-status="0" interval="3600000" last-rc-change="1767225600" exec-time="0" queue-time="0" op-digest="56482444f227245594c3364530c91390" />
          </lrm_resource>
          <lrm_resource id="locks-ip" class="ocf" provider="heartbeat" type="IPaddr2">
            <lrm_rsc_op id="locks-ip_last_0" operation_key="locks-ip_start_0" operation="start" crm_feature_set="3.20.5" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="elm" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1767225720" exec-time="0" queue-time="0" op-digest="c6b06f96bb1ee8f909e6dcb4d1af35da" />
            <lrm_rsc_op id="locks-ip_monitor_10000" operation_key="locks-ip_monitor_10000" operation="monitor" crm_feature_set="3.20.5" transition-key="3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="elm" call-id="3" rc-code="0" op-status="0" interval="10000" last-rc-change="1767225720" exec-time="0" queue-time="0" op-digest="749f9545691c07c37aa421e0bf99d8e3" />
          </lrm_resource>
          <lrm_resource id="locks" class="systemd" type="locks">
            <lrm_rsc_op id="locks_last_0" operation_key="locks_start_0" operation="start" crm_feature_set="3.20.5" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="elm" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1767225720" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
            <lrm_rsc_op id="locks_monitor_30000" operation_key="locks_monitor_30000" operation="monitor" crm_feature_set="3.20.5" transition-key="3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="elm" call-id="3" rc-code="0" op-status="0" interval="30000" last-rc-change="1767225720" exec-time="0" queue-time="0" op-digest="873ed4f07792aa8ff18f3254244675ea" />
          </lrm_resource>
          <lrm_resource id="replica-ip" class="ocf" provider="heartbeat" type="IPaddr2">
            <lrm_rsc_op id="replica-ip_last_0" operation_key="replica-ip_start_0" operation="start" crm_feature_set="3.20.5" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="elm" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1767225600" exec-time="0" queue-time="0" op-digest="8072d982f22459ff95236072e15989c1" />
            <lrm_rsc_op id="replica-ip_monitor_10000" operation_key="replica-ip_monitor_10000" operation="monitor" crm_feature_set="3.20.5" transition-key="3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="elm" call-id="3" rc-code="0" op-status="0" interval="10000" last-rc-change="1767225600" exec-time="0" queue-time="0" op-digest="ef35987f6c87396488b912b1c1736eee" />
          </lrm_resource>
          <lrm_resource id="replica" class="systemd" type="replica">
            <lrm_rsc_op id="replica_last_0" operation_key="replica_start_0" operation="start" crm_feature_set="3.20.5" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="elm" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1767225600" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
            <lrm_rsc_op id="replica_monitor_30000" operation_key="replica_monitor_30000" operation="monitor" crm_feature_set="3.20.5" transition-key="3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="elm" call-id="3" rc-code="0" op-status="0" interval="30000" last-rc-change="1767225600" exec-time="0" queue-time="0" op-digest="873ed4f07792aa8ff18f3254244675ea" />
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
  </status>
</cib>
