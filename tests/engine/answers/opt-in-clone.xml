<cib crm_feature_set="3.20.5" validate-with="pacemaker-4.0" epoch="1" num_updates="0" admin_epoch="0" have-quorum="1" dc-uuid="1" execution-date="1780300800">
  <!-- chrony-clone: Why does the new clone run nowhere? -->
  <configuration>
    <crm_config>
      <cluster_property_set id="options">
        <nvpair id="options-fencing-enabled" name="fencing-enabled" value="false"/>
        <nvpair id="options-symmetric-cluster" name="symmetric-cluster" value="false"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="east"/>
      <node id="2" uname="west"/>
    </nodes>
    <resources>
      <primitive id="nfs" class="systemd" type="nfs-server">
        <operations>
          <op id="nfs-monitor" name="monitor" interval="10s"/>
        </operations>
      </primitive>
      <clone id="chrony-clone">
        <primitive id="chrony" class="systemd" type="chronyd"/>
      </clone>
    </resources>
    <constraints>
      <rsc_location id="nfs-east" rsc="nfs" node="east" score="50"/>
    </constraints>
  </configuration>
  <status>
    <node_state id="1" uname="east" in_ccm="1780214400" crmd="1780214400" join="member" expected="member">
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="nfs" class="systemd" type="nfs-server">
            <lrm_rsc_op id="nfs_monitor_10000" operation_key="nfs_monitor_10000" operation="monitor" crm_feature_set="3.20.5" transition-key="1:1:0:6d1b0c5e-3f27-4a98-b1d4-90e2c7a85f36" transition-magic="0:0;1:1:0:6d1b0c5e-3f27-4a98-b1d4-90e2c7a85f36" call-id="1" rc-code="0" op-status="0" interval="10000" last-rc-change="1780293600"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="2" uname="west" in_ccm="1780214400" crmd="1780214400" join="member" expected="member">
      <lrm id="2">
        <lrm_resources/>
      </lrm>
    </node_state>
  </status>
</cib>
