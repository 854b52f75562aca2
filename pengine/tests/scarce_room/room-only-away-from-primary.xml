<cib validate-with="pacemaker-4.0" crm_feature_set="3.20.5" epoch="1" num_updates="0" admin_epoch="0">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair name="no-quorum-policy" value="freeze" id="cib-bootstrap-options-no-quorum-policy"/>
        <nvpair name="fencing-enabled" value="true" id="cib-bootstrap-options-fencing-enabled"/>
        <nvpair name="placement-strategy" value="balanced" id="cib-bootstrap-options-placement-strategy"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node uname="a" id="a">
        <utilization id="a-utilization">
          <nvpair name="cpu" value="3" id="a-utilization-cpu"/>
        </utilization>
      </node>
      <node uname="b" id="b">
        <utilization id="b-utilization">
          <nvpair name="cpu" value="3" id="b-utilization-cpu"/>
        </utilization>
      </node>
      <node uname="c" id="c">
        <utilization id="c-utilization">
          <nvpair name="cpu" value="3" id="c-utilization-cpu"/>
        </utilization>
      </node>
      <node uname="d" id="d">
        <utilization id="d-utilization">
          <nvpair name="cpu" value="5" id="d-utilization-cpu"/>
        </utilization>
      </node>
    </nodes>
    <resources>
      <primitive id="fence-a" class="stonith" type="fence_x">
        <instance_attributes id="fence-a-instance_attributes">
          <nvpair name="pcmk_host_list" value="a" id="fence-a-instance_attributes-pcmk_host_list"/>
        </instance_attributes>
      </primitive>
      <primitive id="fence-b" class="stonith" type="fence_x">
        <instance_attributes id="fence-b-instance_attributes">
          <nvpair name="pcmk_host_list" value="b" id="fence-b-instance_attributes-pcmk_host_list"/>
        </instance_attributes>
      </primitive>
      <primitive id="fence-c" class="stonith" type="fence_x">
        <instance_attributes id="fence-c-instance_attributes">
          <nvpair name="pcmk_host_list" value="c" id="fence-c-instance_attributes-pcmk_host_list"/>
        </instance_attributes>
      </primitive>
      <primitive id="fence-d" class="stonith" type="fence_x">
        <instance_attributes id="fence-d-instance_attributes">
          <nvpair name="pcmk_host_list" value="d" id="fence-d-instance_attributes-pcmk_host_list"/>
        </instance_attributes>
      </primitive>
      <primitive id="mail" class="ocf" provider="x" type="service">
        <operations>
          <op name="monitor" interval="7s" id="mail-monitor-7s"/>
        </operations>
        <utilization id="mail-utilization">
          <nvpair name="cpu" value="2" id="mail-utilization-cpu"/>
        </utilization>
      </primitive>
      <primitive id="web" class="ocf" provider="x" type="service">
        <meta_attributes id="web-meta_attributes">
          <nvpair name="migration-threshold" value="1" id="web-meta_attributes-migration-threshold"/>
        </meta_attributes>
        <operations>
          <op name="monitor" interval="2500ms" id="web-monitor-2500ms"/>
        </operations>
        <utilization id="web-utilization">
          <nvpair name="cpu" value="2" id="web-utilization-cpu"/>
        </utilization>
      </primitive>
      <bundle id="shops">
        <docker image="shop" replicas="1"/>
        <network control-port="3121"/>
        <primitive id="shop" class="ocf" provider="x" type="service">
          <operations>
            <op name="monitor" interval="20s" id="shop-monitor-20s"/>
          </operations>
        </primitive>
      </bundle>
      <group id="site">
        <primitive id="address" class="ocf" provider="x" type="service">
          <operations>
            <op name="monitor" interval="10s" id="address-monitor-10s"/>
          </operations>
          <utilization id="address-utilization">
            <nvpair name="cpu" value="0" id="address-utilization-cpu"/>
          </utilization>
        </primitive>
        <primitive id="server" class="ocf" provider="x" type="service">
          <operations>
            <op name="monitor" interval="2min" id="server-monitor-2min"/>
          </operations>
          <utilization id="server-utilization">
            <nvpair name="cpu" value="2" id="server-utilization-cpu"/>
          </utilization>
        </primitive>
      </group>
      <clone id="dbs">
        <meta_attributes id="dbs-meta_attributes">
          <nvpair name="promotable" value="true" id="dbs-meta_attributes-promotable"/>
        </meta_attributes>
        <primitive id="db" class="ocf" provider="x" type="database">
          <operations>
            <op name="monitor" interval="7s" role="Unpromoted" id="db-monitor-7s"/>
          </operations>
          <utilization id="db-utilization">
            <nvpair name="cpu" value="2" id="db-utilization-cpu"/>
          </utilization>
        </primitive>
      </clone>
    </resources>
    <constraints>
      <rsc_location id="not-a" rsc="fence-a" score="-INFINITY" node="a"/>
      <rsc_location id="not-b" rsc="fence-b" score="-INFINITY" node="c"/>
      <rsc_location id="not-c" rsc="fence-c" score="-INFINITY" node="c"/>
      <rsc_location id="not-d" rsc="fence-d" score="-INFINITY" node="d"/>
      <rsc_location id="place-dbs" rsc="dbs" score="50" node="b"/>
      <rsc_colocation id="with-site" score="500" rsc="site" with-rsc="dbs" with-rsc-role="Promoted"/>
      <rsc_order id="after-site" kind="Mandatory" first="dbs" first-action="promote" then="site" then-action="start"/>
      <rsc_colocation id="with-mail" score="500" rsc="mail" with-rsc="dbs" with-rsc-role="Promoted"/>
      <rsc_order id="after-mail" kind="Mandatory" first="dbs" first-action="promote" then="mail" then-action="start"/>
      <rsc_location id="place-web" rsc="web" score="-INFINITY" node="d"/>
      <rsc_order id="after-web" kind="Mandatory" first="mail" then="web" then-action="start"/>
    </constraints>
    <rsc_defaults>
      <meta_attributes id="rsc-options">
        <nvpair name="resource-stickiness" value="1" id="rsc-options-resource-stickiness"/>
      </meta_attributes>
    </rsc_defaults>
  </configuration>
  <status/>
</cib>
