<cib crm_feature_set="3.20.5" validate-with="pacemaker-4.0" epoch="1" num_updates="0" admin_epoch="0" have-quorum="1" dc-uuid="1" execution-date="1780300800">
  <!-- payments: Why does the service not start at this site? -->
  <configuration>
    <crm_config>
      <cluster_property_set id="options">
        <nvpair id="options-fencing-enabled" name="fencing-enabled" value="false"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="paris1"/>
      <node id="2" uname="paris2"/>
    </nodes>
    <resources>
      <primitive id="payments" class="systemd" type="payments"/>
    </resources>
    <constraints>
      <rsc_ticket id="payments-needs-site" rsc="payments" ticket="main-site" loss-policy="stop"/>
    </constraints>
  </configuration>
  <status>
    <node_state id="1" uname="paris1" in_ccm="1780214400" crmd="1780214400" join="member" expected="member">
      <lrm id="1">
        <lrm_resources/>
      </lrm>
    </node_state>
    <node_state id="2" uname="paris2" in_ccm="1780214400" crmd="1780214400" join="member" expected="member">
      <lrm id="2">
        <lrm_resources/>
      </lrm>
    </node_state>
  </status>
</cib>
