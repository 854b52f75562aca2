<cib crm_feature_set="3.20.5" validate-with="pacemaker-4.0" epoch="1" num_updates="0" admin_epoch="0" have-quorum="1" dc-uuid="1" execution-date="1780300800">
  <!-- files: Why do both groups change their nodes, when one server failed? -->
  <configuration>
    <crm_config>
      <cluster_property_set id="options">
        <nvpair id="options-fencing-enabled" name="fencing-enabled" value="false"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="b1"/>
      <node id="2" uname="b2"/>
    </nodes>
    <resources>
      <group id="backup">
        <primitive id="tape" class="systemd" type="tape">
          <operations>
            <op id="tape-monitor" name="monitor" interval="10s"/>
          </operations>
        </primitive>
        <primitive id="bacula" class="systemd" type="bacula-sd">
          <operations>
            <op id="bacula-monitor" name="monitor" interval="10s"/>
          </operations>
        </primitive>
      </group>
      <group id="files">
        <primitive id="index" class="systemd" type="index">
          <operations>
            <op id="index-monitor" name="monitor" interval="10s"/>
          </operations>
        </primitive>
        <primitive id="ftp" class="systemd" type="vsftpd"/>
      </group>
    </resources>
    <constraints>
      <rsc_colocation id="files-not-with-backup" rsc="files" with-rsc="backup" score="-2000"/>
    </constraints>
  </configuration>
  <status>
    <node_state id="1" uname="b1" in_ccm="1780214400" crmd="1780214400" join="member" expected="member">
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="tape" class="systemd" type="tape">
            <lrm_rsc_op id="tape_monitor_10000" operation_key="tape_monitor_10000" operation="monitor" crm_feature_set="3.20.5" transition-key="1:1:0:6d1b0c5e-3f27-4a98-b1d4-90e2c7a85f36" transition-magic="0:0;1:1:0:6d1b0c5e-3f27-4a98-b1d4-90e2c7a85f36" call-id="1" rc-code="0" op-status="0" interval="10000" last-rc-change="1780293600"/>
          </lrm_resource>
          <lrm_resource id="bacula" class="systemd" type="bacula-sd">
            <lrm_rsc_op id="bacula_monitor_10000" operation_key="bacula_monitor_10000" operation="monitor" crm_feature_set="3.20.5" transition-key="2:1:0:6d1b0c5e-3f27-4a98-b1d4-90e2c7a85f36" transition-magic="0:0;2:1:0:6d1b0c5e-3f27-4a98-b1d4-90e2c7a85f36" call-id="2" rc-code="0" op-status="0" interval="10000" last-rc-change="1780293600"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="2" uname="b2" in_ccm="1780214400" crmd="1780214400" join="member" expected="member">
      <transient_attributes id="2">
        <instance_attributes id="status-2">
          <nvpair id="status-2-fail-count-ftp.start_0" name="fail-count-ftp#start_0" value="INFINITY"/>
          <nvpair id="status-2-last-failure-ftp.start_0" name="last-failure-ftp#start_0" value="1780298400"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="2">
        <lrm_resources>
          <lrm_resource id="index" class="systemd" type="index">
            <lrm_rsc_op id="index_monitor_10000" operation_key="index_monitor_10000" operation="monitor" crm_feature_set="3.20.5" transition-key="1:1:0:6d1b0c5e-3f27-4a98-b1d4-90e2c7a85f36" transition-magic="0:0;1:1:0:6d1b0c5e-3f27-4a98-b1d4-90e2c7a85f36" call-id="1" rc-code="0" op-status="0" interval="10000" last-rc-change="1780293600"/>
          </lrm_resource>
          <lrm_resource id="ftp" class="systemd" type="vsftpd">
            <lrm_rsc_op id="ftp_last_failure_0" operation_key="ftp_start_0" operation="start" crm_feature_set="3.20.5" transition-key="2:1:0:6d1b0c5e-3f27-4a98-b1d4-90e2c7a85f36" transition-magic="0:1;2:1:0:6d1b0c5e-3f27-4a98-b1d4-90e2c7a85f36" call-id="2" rc-code="1" op-status="0" interval="0" last-rc-change="1780298400"/>
            <lrm_rsc_op id="ftp_last_0" operation_key="ftp_stop_0" operation="stop" crm_feature_set="3.20.5" transition-key="3:1:0:6d1b0c5e-3f27-4a98-b1d4-90e2c7a85f36" transition-magic="0:0;3:1:0:6d1b0c5e-3f27-4a98-b1d4-90e2c7a85f36" call-id="3" rc-code="0" op-status="0" interval="0" last-rc-change="1780298405"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
  </status>
</cib>
