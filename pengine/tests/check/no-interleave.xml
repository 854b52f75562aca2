<cib validate-with="pacemaker-4.0" crm_feature_set="3.20.5" epoch="1" num_updates="0" admin_epoch="0" have-quorum="1" dc-uuid="1">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="options-fencing-enabled" name="fencing-enabled" value="true"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="alice"/>
      <node id="2" uname="bob"/>
    </nodes>
    <resources>
      <primitive id="fence" class="stonith" type="fence_ipmilan"/>
      <clone id="locks">
        <primitive id="lock" class="ocf" provider="pacemaker" type="Dummy"/>
      </clone>
      <clone id="volumes">
        <primitive id="volume" class="ocf" provider="heartbeat" type="lvmlockd"/>
      </clone>
      <primitive id="web" class="ocf" provider="heartbeat" type="apache">
        <meta_attributes id="web-meta">
          <nvpair id="web-meta-0" name="resource-stickiness" value="100"/>
          <nvpair id="web-meta-1" name="migration-threshold" value="3"/>
          <nvpair id="web-meta-2" name="rack" value="7"/>
        </meta_attributes>
        <operations>
          <op id="web-start" name="start" interval="0s" timeout="60s"/>
          <op id="web-monitor" name="monitor" interval="30s" timeout="20s"/>
        </operations>
      </primitive>
      <primitive id="ip" class="ocf" provider="heartbeat" type="IPaddr2">
        <instance_attributes id="ip-parameters">
          <nvpair id="ip-address" name="ip" value="192.168.1.8"/>
        </instance_attributes>
      </primitive>
    </resources>
    <constraints>
      <rsc_order id="locks-then-volumes" first="locks" then="volumes"/>
    </constraints>
  </configuration>
  <status/>
</cib>
