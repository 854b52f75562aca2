<cib crm_feature_set="3.20.5" validate-with="pacemaker-4.0" epoch="1" num_updates="0" admin_epoch="0" have-quorum="1" dc-uuid="1" execution-date="1780300800">
  <!-- orders-clone: Is an instance promoted yet? -->
  <configuration>
    <crm_config>
      <cluster_property_set id="options">
        <nvpair id="options-fencing-enabled" name="fencing-enabled" value="false"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="sql1"/>
      <node id="2" uname="sql2"/>
    </nodes>
    <resources>
      <clone id="orders-clone">
        <meta_attributes id="orders-clone-meta">
          <nvpair id="orders-clone-promotable" name="promotable" value="true"/>
        </meta_attributes>
        <primitive id="orders" class="ocf" provider="heartbeat" type="mariadb">
          <operations>
            <op id="orders-monitor-promoted" name="monitor" interval="10s" role="Promoted"/>
            <op id="orders-monitor-unpromoted" name="monitor" interval="11s" role="Unpromoted"/>
          </operations>
        </primitive>
      </clone>
      <primitive id="orders-ip" class="ocf" provider="heartbeat" type="IPaddr2">
        <instance_attributes id="orders-ip-parameters">
          <nvpair id="orders-ip-ip" name="ip" value="203.0.113.77"/>
        </instance_attributes>
      </primitive>
    </resources>
    <constraints>
      <rsc_colocation id="ip-with-primary" rsc="orders-ip" with-rsc="orders-clone" with-rsc-role="Promoted" score="INFINITY"/>
    </constraints>
  </configuration>
  <status>
    <node_state id="1" uname="sql1" in_ccm="1780214400" crmd="1780214400" join="member" expected="member">
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="orders" class="ocf" provider="heartbeat" type="mariadb">
            <lrm_rsc_op id="orders_monitor_11000" operation_key="orders_monitor_11000" operation="monitor" crm_feature_set="3.20.5" transition-key="1:1:0:6d1b0c5e-3f27-4a98-b1d4-90e2c7a85f36" transition-magic="0:0;1:1:0:6d1b0c5e-3f27-4a98-b1d4-90e2c7a85f36" call-id="1" rc-code="0" op-status="0" interval="11000" last-rc-change="1780293600"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="2" uname="sql2" in_ccm="1780214400" crmd="1780214400" join="member" expected="member">
      <transient_attributes id="2">
        <instance_attributes id="status-2">
          <nvpair id="status-2-master-orders" name="master-orders" value="500"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="2">
        <lrm_resources>
          <lrm_resource id="orders" class="ocf" provider="heartbeat" type="mariadb">
            <lrm_rsc_op id="orders_monitor_11000" operation_key="orders_monitor_11000" operation="monitor" crm_feature_set="3.20.5" transition-key="1:1:0:6d1b0c5e-3f27-4a98-b1d4-90e2c7a85f36" transition-magic="0:0;1:1:0:6d1b0c5e-3f27-4a98-b1d4-90e2c7a85f36" call-id="1" rc-code="0" op-status="0" interval="11000" last-rc-change="1780293600"/>
            <lrm_rsc_op id="orders_last_0" operation_key="orders_promote_0" operation="promote" crm_feature_set="3.20.5" transition-key="2:2:0:6d1b0c5e-3f27-4a98-b1d4-90e2c7a85f36" transition-magic="-1:193;2:2:0:6d1b0c5e-3f27-4a98-b1d4-90e2c7a85f36" call-id="-1" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" rc-code="193" op-status="-1" interval="0" last-rc-change="1780300790"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
  </status>
</cib>
