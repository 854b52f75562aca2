<cib crm_feature_set="3.20.5" validate-with="pacemaker-4.0" epoch="1" num_updates="0" admin_epoch="0" have-quorum="1" dc-uuid="1" execution-date="1780300800">
  <!-- radius: Why was it stopped on both nodes after the maintenance? -->
  <configuration>
    <crm_config>
      <cluster_property_set id="options">
        <nvpair id="options-fencing-enabled" name="fencing-enabled" value="false"/>
        <nvpair id="options-stop-all-resources" name="stop-all-resources" value="true"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="a1"/>
      <node id="2" uname="a2"/>
    </nodes>
    <resources>
      <primitive id="radius" class="systemd" type="freeradius"/>
    </resources>
    <constraints/>
  </configuration>
  <status>
    <node_state id="1" uname="a1" in_ccm="1780214400" crmd="1780214400" join="member" expected="member">
      <lrm id="1">
        <lrm_resources/>
      </lrm>
    </node_state>
    <node_state id="2" uname="a2" in_ccm="1780214400" crmd="1780214400" join="member" expected="member">
      <lrm id="2">
        <lrm_resources/>
      </lrm>
    </node_state>
  </status>
</cib>
