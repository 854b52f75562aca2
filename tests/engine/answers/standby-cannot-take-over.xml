<!-- db-clone: The promotion score of db on elm is -INFINITY. Does that matter? -->
<cib validate-with="pacemaker-4.0" crm_feature_set="3.20.5" epoch="20" num_updates="3" admin_epoch="0" have-quorum="1" dc-uuid="2" execution-date="1767225840">
  <configuration>
    <crm_config />
    <nodes>
      <node id="1" uname="oak" />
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
      <primitive id="vip" class="ocf" provider="heartbeat" type="IPaddr2">
        <instance_attributes id="vip-instance_attributes">
          <nvpair name="ip" value="192.0.2.10" id="vip-instance_attributes-ip" />
        </instance_attributes>
        <operations>
          <op name="monitor" interval="10s" id="vip-monitor-10s" />
        </operations>
      </primitive>
      <clone id="db-clone">
        <meta_attributes id="db-clone-meta_attributes">
          <nvpair name="promotable" value="true" id="db-clone-meta_attributes-promotable" />
          <nvpair name="interleave" value="true" id="db-clone-meta_attributes-interleave" />
        </meta_attributes>
        <primitive id="db" class="ocf" provider="example" type="sqldb">
          <operations>
            <op name="monitor" interval="15s" role="Promoted" timeout="10s" id="db-monitor-15s" />
            <op name="monitor" interval="16s" role="Unpromoted" timeout="10s" id="db-monitor-16s" />
          </operations>
        </primitive>
      </clone>
    </resources>
    <constraints>
      <rsc_colocation id="vip-with-db" score="2000" rsc="vip" with-rsc="db-clone" with-rsc-role="Promoted" />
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
      <transient_attributes id="1">
        <instance_attributes id="status-1">
          <nvpair id="status-1-master-db" name="master-db" value="150" />
        </instance_attributes>
      </transient_attributes>
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="fence" class="stonith" type="fence_sbd">
            <lrm_rsc_op id="fence_last_0" operation_key="fence_monitor_0" operation="monitor" crm_feature_set="3.20.5" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="oak" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1767225600" exec-time="0" queue-time="0" op-digest="0261bad40976e63407c8966dc59eaaaa" />
          </lrm_resource>
          <lrm_resource id="vip" class="ocf" provider="heartbeat" type="IPaddr2">
            <lrm_rsc_op id="vip_last_0" operation_key="vip_start_0" operation="start" crm_feature_set="3.20.5" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="oak" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1767225600" exec-time="0" queue-time="0" op-digest="00b33024faa29667a75591f76303da03" />
            <lrm_rsc_op id="vip_monitor_10000" operation_key="vip_monitor_10000" operation="monitor" crm_feature_set="3.20.5" transition-key="3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="oak" call-id="3" rc-code="0" op-status="0" interval="10000" last-rc-change="1767225600" exec-time="0" queue-time="0" op-digest="c7adccb94eadd1497c8c883d63e4cfd3" />
          </lrm_resource>
          <lrm_resource id="db" class="ocf" provider="example" type="sqldb">
            <lrm_rsc_op id="db_last_0" operation_key="db_promote_0" operation="promote" crm_feature_set="3.20.5" transition-key="3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="oak" call-id="3" rc-code="0" op-status="0" interval="0" last-rc-change="1767225600" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
            <lrm_rsc_op id="db_monitor_15000" operation_key="db_monitor_15000" operation="monitor" crm_feature_set="3.20.5" transition-key="4:-1:8:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:8;4:-1:8:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="oak" call-id="4" rc-code="8" op-status="0" interval="15000" last-rc-change="1767225600" exec-time="0" queue-time="0" op-digest="19240b0a103493c96459e91c1a816b50" />
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="2" uname="elm" in_ccm="1767222000" crmd="1767222000" join="member" expected="member">
      <transient_attributes id="2">
        <instance_attributes id="status-2">
          <nvpair id="status-2-master-db" name="master-db" value="-INFINITY" />
        </instance_attributes>
      </transient_attributes>
      <lrm id="2">
        <lrm_resources>
          <lrm_resource id="fence" class="stonith" type="fence_sbd">
            <lrm_rsc_op id="fence_last_0" operation_key="fence_start_0" operation="start" crm_feature_set="3.20.5" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="elm" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1767225600" exec-time="0" queue-time="0" op-digest="0261bad40976e63407c8966dc59eaaaa" />
            <lrm_rsc_op id="fence_monitor_3600000" operation_key="fence_monitor_3600000" operation="monitor" crm_feature_set="3.20.5" transition-key="3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="elm" call-id="3" rc-code="0" op-status="0" interval="3600000" last-rc-change="1767225600" exec-time="0" queue-time="0" op-digest="56482444f227245594c3364530c91390" />
          </lrm_resource>
          <lrm_resource id="vip" class="ocf" provider="heartbeat" type="IPaddr2">
            <lrm_rsc_op id="vip_last_0" operation_key="vip_monitor_0" operation="monitor" crm_feature_set="3.20.5" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="elm" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1767225600" exec-time="0" queue-time="0" op-digest="00b33024faa29667a75591f76303da03" />
          </lrm_resource>
          <lrm_resource id="db" class="ocf" provider="example" type="sqldb">
            <lrm_rsc_op id="db_last_0" operation_key="db_start_0" operation="start" crm_feature_set="3.20.5" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="elm" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1767225600" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
            <lrm_rsc_op id="db_monitor_16000" operation_key="db_monitor_16000" operation="monitor" crm_feature_set="3.20.5" transition-key="3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="elm" call-id="3" rc-code="0" op-status="0" interval="16000" last-rc-change="1767225600" exec-time="0" queue-time="0" op-digest="19240b0a103493c96459e91c1a816b50" />
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
  </status>
</cib>
