<cib crm_feature_set="3.20.5" validate-with="pacemaker-4.0" epoch="1" num_updates="0" admin_epoch="0" have-quorum="1" dc-uuid="1" execution-date="1780300800">
  <!-- mail: Why does the group not return to its preferred node? -->
  <configuration>
    <crm_config>
      <cluster_property_set id="options">
        <nvpair id="options-fencing-enabled" name="fencing-enabled" value="false"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="left"/>
      <node id="2" uname="right"/>
    </nodes>
    <resources>
      <group id="mail">
        <primitive id="mail-ip" class="ocf" provider="heartbeat" type="IPaddr2">
          <instance_attributes id="mail-ip-parameters">
            <nvpair id="mail-ip-ip" name="ip" value="198.51.100.25"/>
          </instance_attributes>
          <operations>
            <op id="mail-ip-monitor" name="monitor" interval="10s"/>
          </operations>
        </primitive>
        <primitive id="smtp" class="systemd" type="postfix">
          <operations>
            <op id="smtp-monitor" name="monitor" interval="10s"/>
          </operations>
        </primitive>
        <primitive id="imap" class="systemd" type="dovecot">
          <operations>
            <op id="imap-monitor" name="monitor" interval="10s"/>
          </operations>
        </primitive>
      </group>
    </resources>
    <constraints>
      <rsc_location id="mail-left" rsc="mail" node="left" score="100"/>
    </constraints>
    <rsc_defaults>
      <meta_attributes id="defaults">
        <nvpair id="defaults-resource-stickiness" name="resource-stickiness" value="60"/>
      </meta_attributes>
    </rsc_defaults>
  </configuration>
  <status>
    <node_state id="1" uname="left" in_ccm="1780214400" crmd="1780214400" join="member" expected="member">
      <lrm id="1">
        <lrm_resources/>
      </lrm>
    </node_state>
    <node_state id="2" uname="right" in_ccm="1780214400" crmd="1780214400" join="member" expected="member">
      <lrm id="2">
        <lrm_resources>
          <lrm_resource id="mail-ip" class="ocf" provider="heartbeat" type="IPaddr2">
            <lrm_rsc_op id="mail-ip_monitor_10000" operation_key="mail-ip_monitor_10000" operation="monitor" crm_feature_set="3.20.5" transition-key="1:1:0:6d1b0c5e-3f27-4a98-b1d4-90e2c7a85f36" transition-magic="0:0;1:1:0:6d1b0c5e-3f27-4a98-b1d4-90e2c7a85f36" call-id="1" rc-code="0" op-status="0" interval="10000" last-rc-change="1780293600"/>
          </lrm_resource>
          <lrm_resource id="smtp" class="systemd" type="postfix">
            <lrm_rsc_op id="smtp_monitor_10000" operation_key="smtp_monitor_10000" operation="monitor" crm_feature_set="3.20.5" transition-key="2:1:0:6d1b0c5e-3f27-4a98-b1d4-90e2c7a85f36" transition-magic="0:0;2:1:0:6d1b0c5e-3f27-4a98-b1d4-90e2c7a85f36" call-id="2" rc-code="0" op-status="0" interval="10000" last-rc-change="1780293600"/>
          </lrm_resource>
          <lrm_resource id="imap" class="systemd" type="dovecot">
            <lrm_rsc_op id="imap_monitor_10000" operation_key="imap_monitor_10000" operation="monitor" crm_feature_set="3.20.5" transition-key="3:1:0:6d1b0c5e-3f27-4a98-b1d4-90e2c7a85f36" transition-magic="0:0;3:1:0:6d1b0c5e-3f27-4a98-b1d4-90e2c7a85f36" call-id="3" rc-code="0" op-status="0" interval="10000" last-rc-change="1780293600"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
  </status>
</cib>
