<cib validate-with="pacemaker-4.0" epoch="1" num_updates="0" admin_epoch="0">
  <configuration>
    <crm_config/>
    <nodes/>
    <resources>
      <bundle id="web">
        <podman image="httpd" replicas="101"/>
      </bundle>
    </resources>
    <constraints/>
  </configuration>
  <status/>
</cib>
