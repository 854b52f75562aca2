<cib crm_feature_set="3.20.5" validate-with="pacemaker-4.0" epoch="1" num_updates="0" admin_epoch="0" have-quorum="1" dc-uuid="1" execution-date="1780300800">
  <!-- gateway-ip: Why does the address start nowhere, though the network works? -->
  <configuration>
    <crm_config>
      <cluster_property_set id="options">
        <nvpair id="options-fencing-enabled" name="fencing-enabled" value="false"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="gw1"/>
      <node id="2" uname="gw2"/>
    </nodes>
    <resources>
      <primitive id="gateway-ip" class="ocf" provider="heartbeat" type="IPaddr2">
        <instance_attributes id="gateway-ip-parameters">
          <nvpair id="gateway-ip-ip" name="ip" value="198.51.100.1"/>
        </instance_attributes>
      </primitive>
    </resources>
    <constraints>
      <rsc_location id="gateway-connected" rsc="gateway-ip">
        <rule id="gateway-connected-rule" score="-INFINITY" boolean-op="or">
          <expression id="gateway-no-pingd" attribute="pingd" operation="not_defined"/>
          <expression id="gateway-pingd-low" attribute="pingd" operation="lt" value="1" type="number"/>
        </rule>
      </rsc_location>
    </constraints>
  </configuration>
  <status>
    <node_state id="1" uname="gw1" in_ccm="1780214400" crmd="1780214400" join="member" expected="member">
      <lrm id="1">
        <lrm_resources/>
      </lrm>
    </node_state>
    <node_state id="2" uname="gw2" in_ccm="1780214400" crmd="1780214400" join="member" expected="member">
      <lrm id="2">
        <lrm_resources/>
      </lrm>
    </node_state>
  </status>
</cib>
