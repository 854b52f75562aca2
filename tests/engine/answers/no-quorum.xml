<cib crm_feature_set="3.20.5" validate-with="pacemaker-4.0" epoch="1" num_updates="0" admin_epoch="0" have-quorum="0" dc-uuid="1" execution-date="1780300800">
  <!-- ldap: Why is it stopped on the node that still works? -->
  <configuration>
    <crm_config>
      <cluster_property_set id="options">
        <nvpair id="options-fencing-enabled" name="fencing-enabled" value="false"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="l1"/>
      <node id="2" uname="l2"/>
      <node id="3" uname="l3"/>
    </nodes>
    <resources>
      <primitive id="ldap" class="systemd" type="slapd">
        <operations>
          <op id="ldap-monitor" name="monitor" interval="10s"/>
        </operations>
      </primitive>
    </resources>
    <constraints/>
  </configuration>
  <status>
    <node_state id="1" uname="l1" in_ccm="1780214400" crmd="1780214400" join="member" expected="member">
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="ldap" class="systemd" type="slapd">
            <lrm_rsc_op id="ldap_monitor_10000" operation_key="ldap_monitor_10000" operation="monitor" crm_feature_set="3.20.5" transition-key="1:1:0:6d1b0c5e-3f27-4a98-b1d4-90e2c7a85f36" transition-magic="0:0;1:1:0:6d1b0c5e-3f27-4a98-b1d4-90e2c7a85f36" call-id="1" rc-code="0" op-status="0" interval="10000" last-rc-change="1780293600"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="2" uname="l2" in_ccm="0" crmd="0" join="down" expected="down"/>
    <node_state id="3" uname="l3" in_ccm="0" crmd="0" join="down" expected="down"/>
  </status>
</cib>
