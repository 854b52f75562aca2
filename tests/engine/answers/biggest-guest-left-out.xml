<cib crm_feature_set="3.20.5" validate-with="pacemaker-4.0" epoch="1" num_updates="0" admin_epoch="0" have-quorum="1" dc-uuid="1" execution-date="1780300800">
  <!-- warehouse: Why is the biggest guest not started, though there is memory for all? -->
  <configuration>
    <crm_config>
      <cluster_property_set id="options">
        <nvpair id="options-fencing-enabled" name="fencing-enabled" value="false"/>
        <nvpair id="options-placement-strategy" name="placement-strategy" value="utilization"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="host1">
        <utilization id="host1-utilization">
          <nvpair id="host1-memory" name="memory" value="3072"/>
        </utilization>
      </node>
      <node id="2" uname="host2">
        <utilization id="host2-utilization">
          <nvpair id="host2-memory" name="memory" value="7168"/>
        </utilization>
      </node>
    </nodes>
    <resources>
      <primitive id="test" class="ocf" provider="heartbeat" type="VirtualDomain">
        <instance_attributes id="test-parameters">
          <nvpair id="test-config" name="config" value="/etc/libvirt/qemu/test.xml"/>
        </instance_attributes>
        <utilization id="test-utilization">
          <nvpair id="test-memory" name="memory" value="1024"/>
        </utilization>
      </primitive>
      <primitive id="office" class="ocf" provider="heartbeat" type="VirtualDomain">
        <instance_attributes id="office-parameters">
          <nvpair id="office-config" name="config" value="/etc/libvirt/qemu/office.xml"/>
        </instance_attributes>
        <utilization id="office-utilization">
          <nvpair id="office-memory" name="memory" value="3072"/>
        </utilization>
      </primitive>
      <primitive id="warehouse" class="ocf" provider="heartbeat" type="VirtualDomain">
        <instance_attributes id="warehouse-parameters">
          <nvpair id="warehouse-config" name="config" value="/etc/libvirt/qemu/warehouse.xml"/>
        </instance_attributes>
        <utilization id="warehouse-utilization">
          <nvpair id="warehouse-memory" name="memory" value="6144"/>
        </utilization>
      </primitive>
    </resources>
    <constraints/>
  </configuration>
  <status>
    <node_state id="1" uname="host1" in_ccm="1780214400" crmd="1780214400" join="member" expected="member">
      <lrm id="1">
        <lrm_resources/>
      </lrm>
    </node_state>
    <node_state id="2" uname="host2" in_ccm="1780214400" crmd="1780214400" join="member" expected="member">
      <lrm id="2">
        <lrm_resources/>
      </lrm>
    </node_state>
  </status>
</cib>
