<cib crm_feature_set="3.20.5" validate-with="pacemaker-4.0" epoch="1" num_updates="0" admin_epoch="0" have-quorum="1" dc-uuid="2" execution-date="1780300800">
  <!-- cart-clone: Why is no instance promoted since the other node is down? -->
  <configuration>
    <crm_config>
      <cluster_property_set id="options">
        <nvpair id="options-fencing-enabled" name="fencing-enabled" value="false"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="db1"/>
      <node id="2" uname="db2"/>
    </nodes>
    <resources>
      <clone id="cart-clone">
        <meta_attributes id="cart-clone-meta">
          <nvpair id="cart-clone-promotable" name="promotable" value="true"/>
        </meta_attributes>
        <primitive id="cart" class="ocf" provider="heartbeat" type="mariadb">
          <operations>
            <op id="cart-monitor-promoted" name="monitor" interval="10s" role="Promoted"/>
            <op id="cart-monitor-unpromoted" name="monitor" interval="11s" role="Unpromoted"/>
          </operations>
        </primitive>
      </clone>
    </resources>
    <constraints>
      <rsc_location id="cli-ban-cart-clone-on-db2" rsc="cart-clone" role="Promoted" node="db2" score="-INFINITY"/>
    </constraints>
  </configuration>
  <status>
    <node_state id="1" uname="db1" in_ccm="0" crmd="0" join="down" expected="down"/>
    <node_state id="2" uname="db2" in_ccm="1780214400" crmd="1780214400" join="member" expected="member">
      <transient_attributes id="2">
        <instance_attributes id="status-2">
          <nvpair id="status-2-master-cart" name="master-cart" value="100"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="2">
        <lrm_resources>
          <lrm_resource id="cart" class="ocf" provider="heartbeat" type="mariadb">
            <lrm_rsc_op id="cart_monitor_11000" operation_key="cart_monitor_11000" operation="monitor" crm_feature_set="3.20.5" transition-key="1:1:0:6d1b0c5e-3f27-4a98-b1d4-90e2c7a85f36" transition-magic="0:0;1:1:0:6d1b0c5e-3f27-4a98-b1d4-90e2c7a85f36" call-id="1" rc-code="0" op-status="0" interval="11000" last-rc-change="1780293600"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
  </status>
</cib>
