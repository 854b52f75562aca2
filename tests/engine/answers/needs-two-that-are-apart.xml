<!-- shop: shop has to be with data and with logs. Both run, but shop never starts. -->
<cib validate-with="pacemaker-4.0" crm_feature_set="3.20.5" epoch="20" num_updates="2" admin_epoch="0" have-quorum="1" dc-uuid="2" execution-date="1767225720">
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
      <primitive id="data" class="ocf" provider="heartbeat" type="Filesystem">
        <instance_attributes id="data-instance_attributes">
          <nvpair name="device" value="/dev/sdb1" id="data-instance_attributes-device" />
          <nvpair name="directory" value="/srv/data" id="data-instance_attributes-directory" />
          <nvpair name="fstype" value="xfs" id="data-instance_attributes-fstype" />
          <nvpair name="options" value="noatime" id="data-instance_attributes-options" />
        </instance_attributes>
        <operations>
          <op name="monitor" interval="20s" id="data-monitor-20s" />
        </operations>
      </primitive>
      <primitive id="logs" class="ocf" provider="heartbeat" type="Filesystem">
        <instance_attributes id="logs-instance_attributes">
          <nvpair name="device" value="/dev/sdc1" id="logs-instance_attributes-device" />
          <nvpair name="directory" value="/srv/logs" id="logs-instance_attributes-directory" />
          <nvpair name="fstype" value="xfs" id="logs-instance_attributes-fstype" />
          <nvpair name="options" value="noatime" id="logs-instance_attributes-options" />
        </instance_attributes>
        <operations>
          <op name="monitor" interval="20s" id="logs-monitor-20s" />
        </operations>
      </primitive>
      <primitive id="shop" class="systemd" type="shop">
        <operations>
          <op name="monitor" interval="30s" id="shop-monitor-30s" />
        </operations>
      </primitive>
    </resources>
    <constraints>
      <rsc_colocation id="shop-with-data" score="INFINITY" rsc="shop" with-rsc="data" />
      <rsc_colocation id="shop-with-logs" score="INFINITY" rsc="shop" with-rsc="logs" />
      <rsc_location id="data-home" rsc="data" score="10" node="oak" />
      <rsc_location id="logs-home" rsc="logs" score="10" node="elm" />
    </constraints>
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
          <lrm_resource id="data" class="ocf" provider="heartbeat" type="Filesystem">
            <lrm_rsc_op id="data_last_0" operation_key="data_start_0" operation="start" crm_feature_set="3.20.5" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="oak" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1767225600" exec-time="0" queue-time="0" op-digest="699d09b9ff0f589c1a90e30f889bdaf3" />
            <lrm_rsc_op id="data_monitor_20000" operation_key="data_monitor_20000" operation="monitor" crm_feature_set="3.20.5" transition-key="3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="oak" call-id="3" rc-code="0" op-status="0" interval="20000" last-rc-change="1767225600" exec-time="0" queue-time="0" op-digest="f9866497608526e01f6b776b2d3b9cd6" />
          </lrm_resource>
          <lrm_resource id="logs" class="ocf" provider="heartbeat" type="Filesystem">
            <lrm_rsc_op id="logs_last_0" operation_key="logs_monitor_0" operation="monitor" crm_feature_set="3.20.5" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="oak" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1767225600" exec-time="0" queue-time="0" op-digest="45372cf8ab7e39b4d7901ff176819f8e" />
          </lrm_resource>
          <lrm_resource id="shop" class="systemd" type="shop">
            <lrm_rsc_op id="shop_last_0" operation_key="shop_monitor_0" operation="monitor" crm_feature_set="3.20.5" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="oak" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1767225600" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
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
          <lrm_resource id="data" class="ocf" provider="heartbeat" type="Filesystem">
            <lrm_rsc_op id="data_last_0" operation_key="data_monitor_0" operation="monitor" crm_feature_set="3.20.5" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="elm" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1767225600" exec-time="0" queue-time="0" op-digest="699d09b9ff0f589c1a90e30f889bdaf3" />
          </lrm_resource>
          <lrm_resource id="logs" class="ocf" provider="heartbeat" type="Filesystem">
            <lrm_rsc_op id="logs_last_0" operation_key="logs_start_0" operation="start" crm_feature_set="3.20.5" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="elm" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1767225600" exec-time="0" queue-time="0" op-digest="45372cf8ab7e39b4d7901ff176819f8e" />
            <lrm_rsc_op id="logs_monitor_20000" operation_key="logs_monitor_20000" operation="monitor" crm_feature_set="3.20.5" transition-key="3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="elm" call-id="3" rc-code="0" op-status="0" interval="20000" last-rc-change="1767225600" exec-time="0" queue-time="0" op-digest="a6f923cf2df0ed7fbff2c60562e0dc4e" />
          </lrm_resource>
          <lrm_resource id="shop" class="systemd" type="shop">
            <lrm_rsc_op id="shop_last_0" operation_key="shop_monitor_0" operation="monitor" crm_feature_set="3.20.5" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="elm" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1767225600" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
  </status>
</cib>
