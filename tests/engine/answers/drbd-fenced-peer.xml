<cib crm_feature_set="3.20.5" validate-with="pacemaker-4.0" epoch="1" num_updates="0" admin_epoch="0" have-quorum="1" dc-uuid="1" execution-date="1780300800">
  <!-- disk-clone: Why is the disk not promoted, now that the other node is down? -->
  <configuration>
    <crm_config>
      <cluster_property_set id="options">
        <nvpair id="options-fencing-enabled" name="fencing-enabled" value="false"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="san1"/>
      <node id="2" uname="san2"/>
    </nodes>
    <resources>
      <clone id="disk-clone">
        <meta_attributes id="disk-clone-meta">
          <nvpair id="disk-clone-promotable" name="promotable" value="true"/>
          <nvpair id="disk-clone-notify" name="notify" value="true"/>
        </meta_attributes>
        <primitive id="disk" class="ocf" provider="linbit" type="drbd">
          <instance_attributes id="disk-parameters">
            <nvpair id="disk-drbd_resource" name="drbd_resource" value="export"/>
          </instance_attributes>
          <operations>
            <op id="disk-monitor-promoted" name="monitor" interval="10s" role="Promoted"/>
            <op id="disk-monitor-unpromoted" name="monitor" interval="11s" role="Unpromoted"/>
          </operations>
        </primitive>
      </clone>
      <primitive id="export" class="systemd" type="nfs-server"/>
    </resources>
    <constraints>
      <rsc_colocation id="export-with-disk" rsc="export" with-rsc="disk-clone" with-rsc-role="Promoted" score="INFINITY"/>
      <rsc_order id="disk-then-export" first="disk-clone" first-action="promote" then="export" then-action="start"/>
      <rsc_location id="drbd-fence-by-handler-export-disk-clone" rsc="disk-clone">
        <rule id="drbd-fence-by-handler-export-rule-disk-clone" role="Promoted" score="-INFINITY">
          <expression id="drbd-fence-by-handler-export-expr-disk-clone" attribute="#uname" operation="ne" value="san2"/>
        </rule>
      </rsc_location>
    </constraints>
  </configuration>
  <status>
    <node_state id="1" uname="san1" in_ccm="1780214400" crmd="1780214400" join="member" expected="member">
      <transient_attributes id="1">
        <instance_attributes id="status-1">
          <nvpair id="status-1-master-disk" name="master-disk" value="1000"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="disk" class="ocf" provider="linbit" type="drbd">
            <lrm_rsc_op id="disk_monitor_11000" operation_key="disk_monitor_11000" operation="monitor" crm_feature_set="3.20.5" transition-key="1:1:0:6d1b0c5e-3f27-4a98-b1d4-90e2c7a85f36" transition-magic="0:0;1:1:0:6d1b0c5e-3f27-4a98-b1d4-90e2c7a85f36" call-id="1" rc-code="0" op-status="0" interval="11000" last-rc-change="1780293600"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="2" uname="san2" in_ccm="0" crmd="0" join="down" expected="down"/>
  </status>
</cib>
