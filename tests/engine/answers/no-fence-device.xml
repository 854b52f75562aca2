<cib crm_feature_set="3.20.5" validate-with="pacemaker-4.0" epoch="1" num_updates="0" admin_epoch="0" have-quorum="1" dc-uuid="1" execution-date="1780300800">
  <!-- shop-ip: Why does the new address stay stopped? -->
  <configuration>
    <crm_config/>
    <nodes>
      <node id="1" uname="shop1"/>
      <node id="2" uname="shop2"/>
    </nodes>
    <resources>
      <primitive id="shop-ip" class="ocf" provider="heartbeat" type="IPaddr2">
        <instance_attributes id="shop-ip-parameters">
          <nvpair id="shop-ip-ip" name="ip" value="198.51.100.7"/>
        </instance_attributes>
      </primitive>
    </resources>
    <constraints/>
  </configuration>
  <status>
    <node_state id="1" uname="shop1" in_ccm="1780214400" crmd="1780214400" join="member" expected="member">
      <lrm id="1">
        <lrm_resources/>
      </lrm>
    </node_state>
    <node_state id="2" uname="shop2" in_ccm="1780214400" crmd="1780214400" join="member" expected="member">
      <lrm id="2">
        <lrm_resources/>
      </lrm>
    </node_state>
  </status>
</cib>
