<cib crm_feature_set="3.20.5" validate-with="pacemaker-4.0" epoch="1" num_updates="0" admin_epoch="0" have-quorum="1" dc-uuid="1" execution-date="1780300800">
  <!-- worker-clone: Do the constraints count, though they name the resource in the clone? -->
  <configuration>
    <crm_config>
      <cluster_property_set id="options">
        <nvpair id="options-fencing-enabled" name="fencing-enabled" value="false"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="c1"/>
      <node id="2" uname="c2"/>
    </nodes>
    <resources>
      <clone id="api-clone">
        <meta_attributes id="api-clone-meta">
          <nvpair id="api-clone-interleave" name="interleave" value="true"/>
        </meta_attributes>
        <primitive id="api" class="systemd" type="api"/>
      </clone>
      <clone id="worker-clone">
        <meta_attributes id="worker-clone-meta">
          <nvpair id="worker-clone-interleave" name="interleave" value="true"/>
        </meta_attributes>
        <primitive id="worker" class="systemd" type="worker"/>
      </clone>
    </resources>
    <constraints>
      <rsc_order id="api-then-worker" first="api" then="worker"/>
      <rsc_location id="worker-not-c2" rsc="worker" node="c2" score="-INFINITY"/>
    </constraints>
  </configuration>
  <status>
    <node_state id="1" uname="c1" in_ccm="1780214400" crmd="1780214400" join="member" expected="member">
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="api" class="systemd" type="api">
            <lrm_rsc_op id="api_last_0" operation_key="api_monitor_0" operation="monitor" crm_feature_set="3.20.5" transition-key="1:1:7:6d1b0c5e-3f27-4a98-b1d4-90e2c7a85f36" transition-magic="0:7;1:1:7:6d1b0c5e-3f27-4a98-b1d4-90e2c7a85f36" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1780293600"/>
          </lrm_resource>
          <lrm_resource id="worker" class="systemd" type="worker">
            <lrm_rsc_op id="worker_last_0" operation_key="worker_monitor_0" operation="monitor" crm_feature_set="3.20.5" transition-key="2:1:7:6d1b0c5e-3f27-4a98-b1d4-90e2c7a85f36" transition-magic="0:7;2:1:7:6d1b0c5e-3f27-4a98-b1d4-90e2c7a85f36" call-id="2" rc-code="7" op-status="0" interval="0" last-rc-change="1780293600"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="2" uname="c2" in_ccm="1780214400" crmd="1780214400" join="member" expected="member">
      <lrm id="2">
        <lrm_resources>
          <lrm_resource id="api" class="systemd" type="api">
            <lrm_rsc_op id="api_last_0" operation_key="api_monitor_0" operation="monitor" crm_feature_set="3.20.5" transition-key="1:1:7:6d1b0c5e-3f27-4a98-b1d4-90e2c7a85f36" transition-magic="0:7;1:1:7:6d1b0c5e-3f27-4a98-b1d4-90e2c7a85f36" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1780293600"/>
          </lrm_resource>
          <lrm_resource id="worker" class="systemd" type="worker">
            <lrm_rsc_op id="worker_last_0" operation_key="worker_monitor_0" operation="monitor" crm_feature_set="3.20.5" transition-key="2:1:7:6d1b0c5e-3f27-4a98-b1d4-90e2c7a85f36" transition-magic="0:7;2:1:7:6d1b0c5e-3f27-4a98-b1d4-90e2c7a85f36" call-id="2" rc-code="7" op-status="0" interval="0" last-rc-change="1780293600"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
  </status>
</cib>
