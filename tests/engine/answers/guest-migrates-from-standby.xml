<cib crm_feature_set="3.20.5" validate-with="pacemaker-4.0" epoch="1" num_updates="0" admin_epoch="0" have-quorum="1" dc-uuid="1" execution-date="1780300800">
  <!-- desktop: Does the guest migrate or restart, and when does libvirtd stop? -->
  <configuration>
    <crm_config>
      <cluster_property_set id="options">
        <nvpair id="options-fencing-enabled" name="fencing-enabled" value="false"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="kvm1"/>
      <node id="2" uname="kvm2">
        <instance_attributes id="kvm2-attributes">
          <nvpair id="kvm2-standby" name="standby" value="on"/>
        </instance_attributes>
      </node>
    </nodes>
    <resources>
      <clone id="virt-clone">
        <meta_attributes id="virt-clone-meta">
          <nvpair id="virt-clone-interleave" name="interleave" value="true"/>
        </meta_attributes>
        <primitive id="virt" class="systemd" type="libvirtd">
          <operations>
            <op id="virt-monitor" name="monitor" interval="10s"/>
          </operations>
        </primitive>
      </clone>
      <primitive id="desktop" class="ocf" provider="heartbeat" type="VirtualDomain">
        <instance_attributes id="desktop-parameters">
          <nvpair id="desktop-config" name="config" value="/etc/libvirt/qemu/desktop.xml"/>
        </instance_attributes>
        <meta_attributes id="desktop-meta">
          <nvpair id="desktop-allow-migrate" name="allow-migrate" value="true"/>
        </meta_attributes>
        <operations>
          <op id="desktop-monitor" name="monitor" interval="10s"/>
        </operations>
      </primitive>
    </resources>
    <constraints>
      <rsc_colocation id="desktop-with-virt" rsc="desktop" with-rsc="virt-clone" score="INFINITY"/>
      <rsc_order id="virt-then-desktop" first="virt-clone" then="desktop"/>
    </constraints>
  </configuration>
  <status>
    <node_state id="1" uname="kvm1" in_ccm="1780214400" crmd="1780214400" join="member" expected="member">
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="virt" class="systemd" type="libvirtd">
            <lrm_rsc_op id="virt_monitor_10000" operation_key="virt_monitor_10000" operation="monitor" crm_feature_set="3.20.5" transition-key="1:1:0:6d1b0c5e-3f27-4a98-b1d4-90e2c7a85f36" transition-magic="0:0;1:1:0:6d1b0c5e-3f27-4a98-b1d4-90e2c7a85f36" call-id="1" rc-code="0" op-status="0" interval="10000" last-rc-change="1780293600"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="2" uname="kvm2" in_ccm="1780214400" crmd="1780214400" join="member" expected="member">
      <lrm id="2">
        <lrm_resources>
          <lrm_resource id="virt" class="systemd" type="libvirtd">
            <lrm_rsc_op id="virt_monitor_10000" operation_key="virt_monitor_10000" operation="monitor" crm_feature_set="3.20.5" transition-key="1:1:0:6d1b0c5e-3f27-4a98-b1d4-90e2c7a85f36" transition-magic="0:0;1:1:0:6d1b0c5e-3f27-4a98-b1d4-90e2c7a85f36" call-id="1" rc-code="0" op-status="0" interval="10000" last-rc-change="1780293600"/>
          </lrm_resource>
          <lrm_resource id="desktop" class="ocf" provider="heartbeat" type="VirtualDomain">
            <lrm_rsc_op id="desktop_monitor_10000" operation_key="desktop_monitor_10000" operation="monitor" crm_feature_set="3.20.5" transition-key="2:1:0:6d1b0c5e-3f27-4a98-b1d4-90e2c7a85f36" transition-magic="0:0;2:1:0:6d1b0c5e-3f27-4a98-b1d4-90e2c7a85f36" call-id="2" rc-code="0" op-status="0" interval="10000" last-rc-change="1780293600"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
  </status>
</cib>
