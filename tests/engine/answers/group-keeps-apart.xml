<cib crm_feature_set="3.20.5" validate-with="pacemaker-4.0" epoch="1" num_updates="0" admin_epoch="0" have-quorum="1" dc-uuid="1" execution-date="1780300800">
  <!-- crm: Why does the group not move to the other node after the failure? -->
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
      <group id="shop">
        <primitive id="shop-db" class="systemd" type="mariadb">
          <operations>
            <op id="shop-db-monitor" name="monitor" interval="10s"/>
          </operations>
        </primitive>
        <primitive id="shop-web" class="systemd" type="nginx">
          <operations>
            <op id="shop-web-monitor" name="monitor" interval="10s"/>
          </operations>
        </primitive>
      </group>
      <group id="crm">
        <primitive id="crm-db" class="systemd" type="postgresql">
          <operations>
            <op id="crm-db-monitor" name="monitor" interval="10s"/>
          </operations>
        </primitive>
        <primitive id="crm-web" class="systemd" type="httpd"/>
      </group>
    </resources>
    <constraints>
      <rsc_colocation id="crm-not-with-shop" rsc="crm" with-rsc="shop" score="-INFINITY"/>
      <rsc_location id="shop-b1" rsc="shop" node="b1" score="INFINITY"/>
    </constraints>
  </configuration>
  <status>
    <node_state id="1" uname="b1" in_ccm="1780214400" crmd="1780214400" join="member" expected="member">
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="shop-db" class="systemd" type="mariadb">
            <lrm_rsc_op id="shop-db_monitor_10000" operation_key="shop-db_monitor_10000" operation="monitor" crm_feature_set="3.20.5" transition-key="1:1:0:6d1b0c5e-3f27-4a98-b1d4-90e2c7a85f36" transition-magic="0:0;1:1:0:6d1b0c5e-3f27-4a98-b1d4-90e2c7a85f36" call-id="1" rc-code="0" op-status="0" interval="10000" last-rc-change="1780293600"/>
          </lrm_resource>
          <lrm_resource id="shop-web" class="systemd" type="nginx">
            <lrm_rsc_op id="shop-web_monitor_10000" operation_key="shop-web_monitor_10000" operation="monitor" crm_feature_set="3.20.5" transition-key="2:1:0:6d1b0c5e-3f27-4a98-b1d4-90e2c7a85f36" transition-magic="0:0;2:1:0:6d1b0c5e-3f27-4a98-b1d4-90e2c7a85f36" call-id="2" rc-code="0" op-status="0" interval="10000" last-rc-change="1780293600"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="2" uname="b2" in_ccm="1780214400" crmd="1780214400" join="member" expected="member">
      <transient_attributes id="2">
        <instance_attributes id="status-2">
          <nvpair id="status-2-fail-count-crm-web.start_0" name="fail-count-crm-web#start_0" value="INFINITY"/>
          <nvpair id="status-2-last-failure-crm-web.start_0" name="last-failure-crm-web#start_0" value="1780298400"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="2">
        <lrm_resources>
          <lrm_resource id="crm-db" class="systemd" type="postgresql">
            <lrm_rsc_op id="crm-db_monitor_10000" operation_key="crm-db_monitor_10000" operation="monitor" crm_feature_set="3.20.5" transition-key="1:1:0:6d1b0c5e-3f27-4a98-b1d4-90e2c7a85f36" transition-magic="0:0;1:1:0:6d1b0c5e-3f27-4a98-b1d4-90e2c7a85f36" call-id="1" rc-code="0" op-status="0" interval="10000" last-rc-change="1780293600"/>
          </lrm_resource>
          <lrm_resource id="crm-web" class="systemd" type="httpd">
            <lrm_rsc_op id="crm-web_last_failure_0" operation_key="crm-web_start_0" operation="start" crm_feature_set="3.20.5" transition-key="2:1:0:6d1b0c5e-3f27-4a98-b1d4-90e2c7a85f36" transition-magic="0:1;2:1:0:6d1b0c5e-3f27-4a98-b1d4-90e2c7a85f36" call-id="2" rc-code="1" op-status="0" interval="0" last-rc-change="1780298400"/>
            <lrm_rsc_op id="crm-web_last_0" operation_key="crm-web_stop_0" operation="stop" crm_feature_set="3.20.5" transition-key="3:1:0:6d1b0c5e-3f27-4a98-b1d4-90e2c7a85f36" transition-magic="0:0;3:1:0:6d1b0c5e-3f27-4a98-b1d4-90e2c7a85f36" call-id="3" rc-code="0" op-status="0" interval="0" last-rc-change="1780298405"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
  </status>
</cib>
