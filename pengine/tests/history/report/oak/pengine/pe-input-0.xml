<cib validate-with="pacemaker-4.0" crm_feature_set="3.20.5" epoch="20" num_updates="1" admin_epoch="0" have-quorum="1" dc-uuid="1" execution-date="1767225660">
  <configuration>
    <crm_config />
    <nodes>
      <node id="1" uname="oak" />
      <node id="2" uname="elm" />
    </nodes>
    <resources>
      <primitive id="fence" class="stonith" type="fence_sbd">
        <instance_attributes id="fence-instance_attributes">
          <nvpair name="devices" value="/dev/sdx" id="fence-instance_attributes-devices" />
          <nvpair name="pcmk_delay_max" value="15" id="fence-instance_attributes-pcmk_delay_max" />
        </instance_attributes>
        <operations>
          <op name="monitor" interval="1h" id="fence-monitor-1h" />
        </operations>
      </primitive>
      <group id="web">
        <primitive id="vip" class="ocf" provider="heartbeat" type="IPaddr2">
          <instance_attributes id="vip-instance_attributes">
            <nvpair name="ip" value="192.0.2.10" id="vip-instance_attributes-ip" />
          </instance_attributes>
          <operations>
            <op name="monitor" interval="10s" id="vip-monitor-10s" />
          </operations>
        </primitive>
        <primitive id="shop" class="systemd" type="shop">
          <operations>
            <op name="monitor" interval="30s" id="shop-monitor-30s" />
          </operations>
        </primitive>
      </group>
    </resources>
    <constraints>
      <rsc_location id="web-home" rsc="web" score="50" node="oak" />
    </constraints>
    <rsc_defaults>
      <meta_attributes id="rsc-options">
        <nvpair name="resource-stickiness" value="100" id="rsc-options-resource-stickiness" />
      </meta_attributes>
    </rsc_defaults>
    <op_defaults>
      <meta_attributes id="op-options">
        <nvpair name="timeout" value="60s" id="op-options-timeout" />
      </meta_attributes>
    </op_defaults>
  </configuration>
  <status>
    <node_state id="1" uname="oak" in_ccm="1767222000" crmd="1767222000" join="member" expected="member" />
    <node_state id="2" uname="elm" in_ccm="1767222000" crmd="1767222000" join="member" expected="member" />
  </status>
</cib>
