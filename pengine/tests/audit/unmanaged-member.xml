<cib validate-with="pacemaker-4.0" crm_feature_set="3.20.5" epoch="1" num_updates="27" admin_epoch="0" have-quorum="1" dc-uuid="a">
  <configuration>
    <crm_config/>
    <nodes>
      <node uname="a" id="a">
        <instance_attributes id="a-instance_attributes">
          <nvpair name="master-disk" value="100" id="a-instance_attributes-master-disk"/>
        </instance_attributes>
      </node>
      <node uname="b" id="b">
        <instance_attributes id="b-instance_attributes">
          <nvpair name="master-disk" value="10" id="b-instance_attributes-master-disk"/>
        </instance_attributes>
      </node>
    </nodes>
    <resources>
      <primitive id="fence" class="stonith" type="fence_x"/>
      <group id="share">
        <primitive id="fs" class="ocf" provider="heartbeat" type="Dummy">
          <operations>
            <op name="monitor" interval="10s" id="fs-monitor-10s"/>
          </operations>
        </primitive>
        <primitive id="nfs" class="ocf" provider="heartbeat" type="Dummy">
          <operations>
            <op name="monitor" interval="10s" id="nfs-monitor-10s"/>
          </operations>
          <meta_attributes id="nfs-meta_attributes">
            <nvpair name="is-managed" value="false" id="nfs-meta_attributes-is-managed"/>
          </meta_attributes>
        </primitive>
      </group>
      <clone id="disks">
        <meta_attributes id="disks-meta_attributes">
          <nvpair name="promotable" value="true" id="disks-meta_attributes-promotable"/>
          <nvpair name="notify" value="true" id="disks-meta_attributes-notify"/>
        </meta_attributes>
        <primitive id="disk" class="ocf" provider="heartbeat" type="Stateful">
          <operations>
            <op name="monitor" interval="10s" id="disk-monitor-10s"/>
            <op name="monitor" interval="11s" role="Promoted" id="disk-monitor-11s"/>
          </operations>
        </primitive>
      </clone>
    </resources>
    <constraints>
      <rsc_colocation id="with-disk" score="INFINITY" rsc="share" with-rsc="disks" with-rsc-role="Promoted"/>
      <rsc_order id="after-disk" kind="Mandatory" first="disks" first-action="promote" then="share" then-action="start"/>
    </constraints>
  </configuration>
  <status>
    <node_state id="a" uname="a" in_ccm="true" crmd="online" join="member" expected="member" crm-debug-origin="crm_simulate">
      <lrm id="a">
        <lrm_resources>
          <lrm_resource id="fence" class="stonith" type="fence_x">
            <lrm_rsc_op id="fence_last_0" operation_key="fence_start_0" operation="start" crm-debug-origin="crm_simulate" crm_feature_set="3.20.5" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="a" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1798305051" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="fs" class="ocf" provider="heartbeat" type="Dummy">
            <lrm_rsc_op id="fs_last_0" operation_key="fs_start_0" operation="start" crm-debug-origin="crm_simulate" crm_feature_set="3.20.5" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="a" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1798305051" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="fs_monitor_10000" operation_key="fs_monitor_10000" operation="monitor" crm-debug-origin="crm_simulate" crm_feature_set="3.20.5" transition-key="3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="a" call-id="3" rc-code="0" op-status="0" interval="10000" last-rc-change="1798305051" exec-time="0" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="nfs" class="ocf" provider="heartbeat" type="Dummy">
            <lrm_rsc_op id="nfs_last_0" operation_key="nfs_start_0" operation="start" crm-debug-origin="crm_simulate" crm_feature_set="3.20.5" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="a" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1798305051" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="nfs_monitor_10000" operation_key="nfs_monitor_10000" operation="monitor" crm-debug-origin="crm_simulate" crm_feature_set="3.20.5" transition-key="3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="a" call-id="3" rc-code="0" op-status="0" interval="10000" last-rc-change="1798305051" exec-time="0" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="disk" class="ocf" provider="heartbeat" type="Stateful">
            <lrm_rsc_op id="disk_last_0" operation_key="disk_promote_0" operation="promote" crm-debug-origin="crm_simulate" crm_feature_set="3.20.5" transition-key="5:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;5:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="a" call-id="5" rc-code="0" op-status="0" interval="0" last-rc-change="1798305051" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="disk_post_notify_start_0" operation_key="disk_notify_0" operation="notify" crm-debug-origin="crm_simulate" crm_feature_set="3.20.5" transition-key="3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="a" call-id="3" rc-code="0" op-status="0" interval="0" last-rc-change="1798305051" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="disk_pre_notify_promote_0" operation_key="disk_notify_0" operation="notify" crm-debug-origin="crm_simulate" crm_feature_set="3.20.5" transition-key="4:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;4:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="a" call-id="4" rc-code="0" op-status="0" interval="0" last-rc-change="1798305051" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="disk_post_notify_promote_0" operation_key="disk_notify_0" operation="notify" crm-debug-origin="crm_simulate" crm_feature_set="3.20.5" transition-key="6:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;6:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="a" call-id="6" rc-code="0" op-status="0" interval="0" last-rc-change="1798305051" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="disk_monitor_11000" operation_key="disk_monitor_11000" operation="monitor" crm-debug-origin="crm_simulate" crm_feature_set="3.20.5" transition-key="7:-1:8:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:8;7:-1:8:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="a" call-id="7" rc-code="8" op-status="0" interval="11000" last-rc-change="1798305051" exec-time="0" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="b" uname="b" in_ccm="true" crmd="online" join="member" expected="member" crm-debug-origin="crm_simulate">
      <lrm id="b">
        <lrm_resources>
          <lrm_resource id="fence" class="stonith" type="fence_x">
            <lrm_rsc_op id="fence_last_0" operation_key="fence_monitor_0" operation="monitor" crm-debug-origin="crm_simulate" crm_feature_set="3.20.5" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="b" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1798305051" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="fs" class="ocf" provider="heartbeat" type="Dummy">
            <lrm_rsc_op id="fs_last_0" operation_key="fs_monitor_0" operation="monitor" crm-debug-origin="crm_simulate" crm_feature_set="3.20.5" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="b" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1798305051" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="nfs" class="ocf" provider="heartbeat" type="Dummy">
            <lrm_rsc_op id="nfs_last_0" operation_key="nfs_monitor_0" operation="monitor" crm-debug-origin="crm_simulate" crm_feature_set="3.20.5" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="b" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1798305051" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="disk" class="ocf" provider="heartbeat" type="Stateful">
            <lrm_rsc_op id="disk_last_0" operation_key="disk_start_0" operation="start" crm-debug-origin="crm_simulate" crm_feature_set="3.20.5" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="b" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1798305051" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="disk_post_notify_start_0" operation_key="disk_notify_0" operation="notify" crm-debug-origin="crm_simulate" crm_feature_set="3.20.5" transition-key="3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="b" call-id="3" rc-code="0" op-status="0" interval="0" last-rc-change="1798305051" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="disk_pre_notify_promote_0" operation_key="disk_notify_0" operation="notify" crm-debug-origin="crm_simulate" crm_feature_set="3.20.5" transition-key="4:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;4:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="b" call-id="4" rc-code="0" op-status="0" interval="0" last-rc-change="1798305051" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="disk_post_notify_promote_0" operation_key="disk_notify_0" operation="notify" crm-debug-origin="crm_simulate" crm_feature_set="3.20.5" transition-key="5:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;5:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="b" call-id="5" rc-code="0" op-status="0" interval="0" last-rc-change="1798305051" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="disk_monitor_10000" operation_key="disk_monitor_10000" operation="monitor" crm-debug-origin="crm_simulate" crm_feature_set="3.20.5" transition-key="6:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;6:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" on_node="b" call-id="6" rc-code="0" op-status="0" interval="10000" last-rc-change="1798305051" exec-time="0" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
  </status>
</cib>
