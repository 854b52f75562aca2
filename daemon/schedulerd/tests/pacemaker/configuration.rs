//! The configurations of the clusters.

/// A configuration with options, resources and constraints.
pub fn cib(options: &[(&str, &str)], resources: &str, constraints: &str) -> String {
    // The cluster decides for the first time when it has waited this long for an older one.
    let all = [("dc-deadtime", "5s")].iter().chain(options);
    let options: String =
        all.map(|(name, value)| format!(r#"<nvpair id="option-{name}" name="{name}" value="{value}"/>"#)).collect();
    format!(
        r#"<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" admin_epoch="0" epoch="1" num_updates="0"><configuration>
             <crm_config><cluster_property_set id="options">{options}</cluster_property_set></crm_config>
             <nodes/>
             <resources>{resources}</resources>
             <constraints>{constraints}</constraints>
           </configuration><status/></cib>"#
    )
}

/// The web service of the fixture, with a lock that only one machine can hold.
pub fn web_service() -> String {
    let fixture = include_str!("../../../../fixtures/daemon-web/cib.xml");
    let (_, rest) = fixture.split_once("<group id=\"web\">").unwrap();
    let (group, _) = rest.split_once("</group>").unwrap();
    format!(
        r#"<group id="web">
             <primitive id="lock" class="ocf" provider="test" type="Lock">
               <instance_attributes id="lock-parameters"><nvpair id="lock-file" name="file" value="LOCK"/></instance_attributes>
               <operations><op id="lock-monitor" name="monitor" interval="5s"/></operations>
             </primitive>
             {group}
           </group>"#
    )
}

/// A promotable resource, and one that runs everywhere.
pub fn clones() -> &'static str {
    r#"<clone id="roles-clone">
         <meta_attributes id="roles-meta"><nvpair id="roles-promotable" name="promotable" value="true"/></meta_attributes>
         <primitive id="roles" class="ocf" provider="pacemaker" type="Stateful">
           <operations>
             <op id="roles-promoted" name="monitor" role="Master" interval="4s"/>
             <op id="roles-unpromoted" name="monitor" role="Slave" interval="6s"/>
           </operations>
         </primitive>
       </clone>
       <clone id="everywhere-clone">
         <primitive id="everywhere" class="ocf" provider="heartbeat" type="Dummy">
           <operations><op id="everywhere-monitor" name="monitor" interval="6s"/></operations>
         </primitive>
       </clone>"#
}

/// A device that cuts the power of any machine.
pub fn power_switch() -> &'static str {
    r#"<primitive id="power" class="stonith" type="fence_box">
         <instance_attributes id="power-parameters"><nvpair id="power-hosts" name="pcmk_host_list" value="n1 n2 n3"/></instance_attributes>
       </primitive>"#
}

/// A service that costs almost nothing.
pub fn flag(id: &str) -> String {
    format!(
        r#"<primitive id="{id}" class="ocf" provider="test" type="Flag">
             <instance_attributes id="{id}-parameters"><nvpair id="{id}-note" name="note" value="0"/></instance_attributes>
           </primitive>"#
    )
}
