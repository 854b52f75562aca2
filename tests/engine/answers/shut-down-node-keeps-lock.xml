<cib crm_feature_set="3.20.5" validate-with="pacemaker-4.0" epoch="1" num_updates="0" admin_epoch="0" have-quorum="1" dc-uuid="2" execution-date="1780300800">
  <!-- ledger: Why is the database not started on the other node, when its node was shut down? -->
  <configuration>
    <crm_config>
      <cluster_property_set id="options">
        <nvpair id="options-fencing-enabled" name="fencing-enabled" value="false"/>
        <nvpair id="options-shutdown-lock" name="shutdown-lock" value="true"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="north"/>
      <node id="2" uname="south"/>
    </nodes>
    <resources>
      <primitive id="ledger" class="ocf" provider="heartbeat" type="mysql"/>
    </resources>
    <constraints/>
  </configuration>
  <status>
    <node_state id="1" uname="north" in_ccm="0" crmd="0" join="down" expected="down">
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="ledger" class="ocf" provider="heartbeat" type="mysql" shutdown-lock="1780300200">
            <lrm_rsc_op id="ledger_last_0" operation_key="ledger_stop_0" operation="stop" crm_feature_set="3.20.5" transition-key="1:1:0:6d1b0c5e-3f27-4a98-b1d4-90e2c7a85f36" transition-magic="0:0;1:1:0:6d1b0c5e-3f27-4a98-b1d4-90e2c7a85f36" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1780300200"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="2" uname="south" in_ccm="1780214400" crmd="1780214400" join="member" expected="member">
      <lrm id="2">
        <lrm_resources/>
      </lrm>
    </node_state>
  </status>
</cib>
