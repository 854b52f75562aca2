//! Masks the secrets in a set of CIBs, so that others may read them, and the scheduler still decides the same.
//!
//! Each secret gets its own mask, so a changed password is still a change. The digests in the histories are made to match.

mod digests;
mod view;

use std::cmp::Reverse;
use std::collections::BTreeSet;
use std::ops::Range;

use crate::agent::{
    HIDDEN_VALUE, NUMBERED_MASK, SHORTEST_SEARCHED, SecretNames, is_parameter, masked, places_of, readings, set_all,
};
use crate::cib::{Cib, ElementRef, attributes_of};
use crate::model::Settings;
use digests::NewDigests;

pub use view::Audience;

/// The attributes that the scheduler passes on without reading them. In its other ones, a word that equals a secret is a chance match.
const TEXTS: [&str; 9] =
    ["description", "exit-reason", "options", "run-command", "image", "path", "source-dir", "source-dir-root", "target-dir"];

/// What to put in the place of secrets.
#[derive(Debug, Default)]
pub struct Masks {
    names: SecretNames,
    /// Each with its mask, the longest first, because one may be part of another.
    secrets: Vec<(String, String)>,
    /// The ids and the names of nodes.
    ids: BTreeSet<String>,
    digests: NewDigests,
}

impl Masks {
    /// Finds the secrets in some documents. A secret in one of them may show in all others, so they are read several times.
    pub fn of<I: Iterator<Item = Cib>>(names: SecretNames, documents: impl Fn() -> I) -> Self {
        let mut masks = Self { names: documents().fold(names, |names, cib| names.with_history(cib.root())), ..Self::default() };
        for cib in documents() {
            masks.find_secrets(cib.root());
        }
        masks.secrets.sort_by_key(|(secret, _)| Reverse(secret.len()));
        if !masks.secrets.is_empty() {
            documents().for_each(|cib| masks.find_digests(&cib));
        }
        masks
    }

    fn find_secrets(&mut self, cib: ElementRef<'_>) {
        for element in cib.descendants() {
            for (attribute, value) in element.attributes() {
                if matches!(attribute, "id" | "uname") && !self.ids.contains(value) {
                    self.ids.insert(value.to_owned());
                }
                let whole = self.names.is_whole_secret(element, attribute, value).then_some(value);
                let parts =
                    if whole.is_some() { self.names.embedded_in(value) } else { self.names.places_in(element, attribute, value) };
                for secret in whole.into_iter().chain(readings(value, parts)) {
                    // A node has already masked the reasons of its failures, and one number for all would suggest one password.
                    if !secret.is_empty() && secret != HIDDEN_VALUE && self.mask_of(secret).is_none() {
                        self.secrets.push((secret.to_owned(), format!("{NUMBERED_MASK}{}]", self.secrets.len() + 1)));
                    }
                }
            }
        }
    }

    /// Whether the scheduler may read a value as a name, a keyword or a number, so that a chance match must not change it.
    fn may_be_read(&self, element: ElementRef<'_>, attribute: &str, value: &str) -> bool {
        if attribute != "value" {
            let is_unknown = attributes_of(element.name()).is_some_and(|mut known| known.all(|name| name != attribute));
            return !TEXTS.contains(&attribute) && !is_unknown;
        }
        let name = element.attr("name").unwrap_or_default();
        if is_parameter(element) {
            return name.starts_with("pcmk_") || name == "reconnect_interval";
        }
        let is_keyword = value.chars().all(|letter| letter.is_ascii_alphabetic() || "-+_".contains(letter));
        let is_amount = value.trim_start_matches(['+', '-']).trim_end_matches(char::is_alphabetic).parse::<f64>().is_ok();
        element.name() != "recipient" && (is_keyword || is_amount || name.starts_with('#') || self.ids.contains(value))
    }

    fn find_digests(&mut self, cib: &Cib) {
        let mut masked = cib.clone();
        self.mask_values(&mut masked);
        self.digests.learn(cib, &masked, &Settings::default());
    }

    fn mask_of(&self, secret: &str) -> Option<&str> {
        self.secrets.iter().find(|(known, _)| known == secret).map(|(_, mask)| mask.as_str())
    }

    /// A text without the secrets of the documents, and without whatever else looks like one.
    #[must_use]
    pub fn hide(&self, text: &str) -> String {
        self.hide_with(self.names.embedded_in(text), &self.secrets, text)
    }

    /// Masks some places of a text, and these secrets in any place.
    fn hide_with(&self, places: Vec<Range<usize>>, searched: &[(String, String)], text: &str) -> String {
        let with_mask = |place: Range<usize>| (place.clone(), self.mask_of(&text[place]).unwrap_or(HIDDEN_VALUE));
        let mut places: Vec<_> = places.into_iter().map(with_mask).collect();
        for (secret, mask) in searched {
            // Logs have a secret of several lines line by line.
            for line in secret.lines().map(str::trim).filter(|line| line.len() >= SHORTEST_SEARCHED) {
                places.extend(places_of(line, text).map(|place| (place, mask.as_str())));
            }
        }
        masked(text, places)
    }

    /// The text of one of the documents, with masks.
    pub fn masked_xml(&mut self, mut cib: Cib) -> String {
        self.apply(&mut cib);
        // In a document, only a comment can have these marks unescaped.
        let without_secrets = |part: &str| match part.split_once("-->") {
            Some((comment, rest)) => format!("{}-->{rest}", self.hide(comment)),
            None => part.to_owned(),
        };
        cib.to_xml().split_inclusive("<!--").map(without_secrets).collect()
    }

    fn apply(&mut self, cib: &mut Cib) {
        self.mask_values(cib);
        self.digests.replace(cib);
    }

    fn mask_values(&self, cib: &mut Cib) {
        let mut changes = Vec::new();
        for element in cib.root().descendants() {
            for (attribute, value) in element.attributes() {
                let places = self.names.places_in(element, attribute, value);
                let searched = if self.may_be_read(element, attribute, value) { &[] } else { &self.secrets[..] };
                let masked = self.hide_with(places, searched, value);
                if masked != value {
                    changes.push((element.element_id(), attribute.to_owned(), masked));
                }
            }
        }
        set_all(cib.tree_mut(), &changes);
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;
    use crate::actions::digest::parameter_digest;
    use crate::schedule::{Snapshot, schedule};

    /// `db` is configured with one token, and was started with another.
    fn cluster(configured: &str, started: &str) -> Cib {
        let url = "postgres://ann:url-secret@db/shop";
        let digest = parameter_digest([("api_token", started), ("url", url)], 0);
        Cib::parse(format!(
            r#"<cib validate-with="none" have-quorum="1"><configuration>
                 <crm_config><cluster_property_set id="o"><nvpair id="f" name="stonith-enabled" value="false"/></cluster_property_set></crm_config>
                 <nodes><node id="1" uname="a"/></nodes>
                 <resources><primitive id="db" class="lsb" type="db" description="uses {configured}"><instance_attributes id="p">
                   <nvpair id="t" name="api_token" value="{configured}"/><nvpair id="u" name="url" value="{url}"/>
                 </instance_attributes></primitive></resources><constraints/>
                 <alerts><alert id="l" path="/bin/true"><recipient id="r" value="https://ann:hook-one@host"/></alert></alerts></configuration>
               <status><node_state id="1" uname="a" in_ccm="true" crmd="online" join="member" expected="member"><lrm id="1"><lrm_resources>
                 <lrm_resource id="db" class="lsb" type="db"><lrm_rsc_op id="db_last_0" operation_key="db_start_0" operation="start" interval="0"
                   call-id="2" rc-code="0" op-status="0" transition-key="1:1:0:x" transition-magic="0:0;1:1:0:x" op-digest="{digest}"/>
               </lrm_resource></lrm_resources></lrm></node_state></status></cib>"#
        ))
        .unwrap()
    }

    /// Elements of all kinds. The weak password `postgres` is also an id, and `secret-db` is no secret.
    const ALL_KINDS: &str = r##"<!-- c --><cib validate-with="none" have-quorum="1"><configuration>
      <crm_config><cluster_property_set id="o"><nvpair id="o1" name="stonith-enabled" value="false"/></cluster_property_set></crm_config>
      <nodes><node id="1" uname="a"/><node id="2" uname="b">
        <instance_attributes id="n"><nvpair id="n1" name="site_token" value="north-1"/></instance_attributes>
        <utilization id="u"><nvpair id="u1" name="token" value="4"/></utilization></node></nodes>
      <resources><template id="t" class="lsb" type="postgres"/>
        <group id="g"><primitive id="postgres" template="t">
          <instance_attributes id="p"><nvpair id="p1" name="password" value="postgres"/><nvpair id="p2" name="erlang_cookie" value="Started"/></instance_attributes>
          <meta_attributes id="m"><nvpair id="m1" name="target-role" value="Started"/></meta_attributes>
          <operations><op id="op" name="monitor" interval="10s"/></operations></primitive></group>
        <clone id="c"><meta_attributes id="cm"><nvpair id="cm1" name="promotable" value="true"/></meta_attributes>
          <primitive id="secret-db" class="ocf" provider="x" type="y"/></clone>
        <bundle id="box"><podman image="i" replicas="1" options="-e ROOT_PASSWORD=one,two" run-command="app --password three"/>
          <network control-port="3124"><port-mapping id="pm" port="80"/></network>
          <storage><storage-mapping id="sm" source-dir="/a" target-dir="/b"/></storage></bundle></resources>
      <constraints><rsc_location id="l" rsc="postgres"><rule id="r" score="100">
          <expression id="e" attribute="site_token" operation="eq" value="north-1"/>
          <date_expression id="d" operation="date_spec"><date_spec id="ds" years="1970-9999"/></date_expression>
          <date_expression id="d2" operation="in_range" start="1970-01-01"><duration id="du" years="999"/></date_expression></rule></rsc_location>
        <rsc_colocation id="co" rsc="box" with-rsc="g" score="5"/><rsc_ticket id="ti" rsc="box" ticket="k"/>
        <rsc_order id="or"><resource_set id="s"><resource_ref id="c"/><resource_ref id="g"/></resource_set></rsc_order></constraints>
      <rsc_defaults/><op_defaults><meta_attributes id="od"><rule id="odr" score="1"><rsc_expression id="re" class="lsb"/>
        <op_expression id="oe" name="stop"/></rule></meta_attributes></op_defaults>
      <fencing-topology><fencing-level id="f" target="a" index="1" devices="postgres"/></fencing-topology>
      <tags><tag id="tag"><obj_ref id="g"/></tag></tags>
      <alerts><alert id="al" path="/bin/true"><select><select_nodes/><select_fencing/><select_resources/>
        <select_attributes><attribute id="sa" name="x"/></select_attributes></select><recipient id="rc" value="x"/></alert></alerts>
      <acls><acl_role id="ro"><acl_permission id="pe" kind="read" xpath="/"/></acl_role><acl_target id="ta"><role id="ro"/></acl_target>
        <acl_group id="gr"/></acls></configuration>
      <status><tickets><ticket_state id="k" granted="true"/></tickets>
        <node_state id="1" uname="a" in_ccm="true" crmd="online" join="member" expected="member"/>
        <node_state id="2" uname="b" in_ccm="true" crmd="online" join="member" expected="member">
          <transient_attributes id="2"><instance_attributes id="st"><nvpair id="st1" name="master-secret-db" value="10"/></instance_attributes></transient_attributes>
          <lrm id="2"><lrm_resources><lrm_resource id="secret-db:0" class="ocf" provider="x" type="y"><lrm_rsc_op id="secret-db:0_last_0"
            operation_key="secret-db:0_monitor_0" operation="monitor" interval="0" call-id="2" rc-code="7" op-status="0" exit-reason=""
            transition-key="1:1:7:x" transition-magic="0:7;1:1:7:x"/></lrm_resource>
            <lrm_resource id="box-podman-0" class="ocf" provider="heartbeat" type="podman"><lrm_rsc_op id="box-podman-0_last_0"
              operation_key="box-podman-0_start_0" operation="start" interval="0" call-id="3" rc-code="0" op-status="0" op-digest="DIGEST"
              transition-key="2:1:0:x" transition-magic="0:0;2:1:0:x"/></lrm_resource></lrm_resources></lrm></node_state></status></cib>"##;

    fn masked(cib: &Cib) -> String {
        Masks::of(SecretNames::default(), || std::iter::once(cib.clone())).masked_xml(cib.clone())
    }

    #[test]
    fn no_attribute_of_any_element_keeps_a_password() {
        for form in [
            "-e DB_PASSWORD=HEAD,TAIL;TAIL&TAIL",
            "-e 'DB_PASSWORD=HEAD TAIL'",
            "app --password HEAD,TAIL",
            r#"app --password="HEAD TAIL""#,
            "db://ann:HEAD;TAIL@oak/shop",
            "mysql -pHEAD&TAIL",
            r#"{"secret": "HEAD TAIL"}"#,
        ] {
            let comment = format!("<!-- {} -->", form.replace("--", "-"));
            let text =
                ALL_KINDS.replace("<!-- c -->", &comment).replace("<nodes>", &format!("<nodes>{comment}<![CDATA[{form}]]>"));
            let (mut cib, mut changes) = (Cib::parse(text).unwrap(), Vec::new());
            for (number, element) in cib.root().descendants().enumerate() {
                let present = element.attributes().map(|(name, _)| name);
                let names =
                    attributes_of(element.name()).into_iter().flatten().map(str::to_owned).chain(present.map(str::to_owned));
                // Each place has a secret of its own, so that no other place gives it away.
                for (place, name) in names.chain(["custom".to_owned()]).enumerate() {
                    changes.push((element.element_id(), name, form.replace("HEAD", &format!("HEAD{number}x{place}"))));
                }
            }
            set_all(cib.tree_mut(), &changes);
            let text = masked(&cib);
            assert_eq!(text.lines().find(|line| line.contains("HEAD") || line.contains("TAIL")), None, "{form}");
        }
    }

    #[test]
    fn masks_leave_ids_and_plans_as_they_are() {
        let settings = Settings::default();
        let outdated = Cib::parse(ALL_KINDS).unwrap();
        let (_, digest) =
            Snapshot::read(&outdated, &settings).expected_digests().into_iter().find(|(id, _)| id == "box-podman-0").unwrap();
        let current = Cib::parse(ALL_KINDS.replace("DIGEST", &digest)).unwrap();
        let plan = |cib: &Cib| format!("{:?}", schedule(cib, &settings).summary());
        assert_ne!(plan(&outdated), plan(&current));
        for cib in [outdated, current] {
            let text = masked(&cib);
            assert!(["one,two", "three", "north-1"].iter().all(|secret| !text.contains(secret)), "{text}");
            assert_eq!(text.matches(r#"value="Started""#).count(), 1, "{text}");
            let masked = Cib::parse(text).unwrap();
            let ids = |cib: &Cib| cib.root().descendants().filter_map(ElementRef::id).map(str::to_owned).collect::<Vec<_>>();
            assert_eq!(ids(&masked), ids(&cib));
            assert_eq!(plan(&masked), plan(&cib));
        }
    }

    #[test]
    fn a_reader_gets_no_secret_and_the_same_plan() {
        let settings = Settings::default();
        for (cib, actions) in [(cluster("first-one", "first-one"), 0), (cluster("second-one", "first-one"), 1)] {
            let view = SecretNames::default().view_for(Audience::Reader, &cib, &settings);
            assert_eq!(schedule(&view, &settings).summary().len(), actions);
            let digest = cib.root().descendants().find_map(|entry| entry.attr("op-digest")).unwrap();
            assert!(
                [r#""first-one"#, r#""second-one"#, "url-secret", digest].iter().all(|secret| !view.to_xml().contains(secret))
            );
        }
    }

    #[test]
    fn what_a_node_has_masked_gets_no_number() {
        let masks = Masks::of(SecretNames::default(), || [cluster(HIDDEN_VALUE, HIDDEN_VALUE)].into_iter());
        assert_eq!(masks.hide("tried ****** and ******"), "tried ****** and ******");
    }

    #[test]
    fn masked_documents_have_no_secret_and_get_the_same_plans() {
        let documents = [cluster("first-one", "first-one"), cluster("second-one", "first-one"), cluster("second-one", "unknown")];
        let mut masks = Masks::of(SecretNames::default(), || documents.clone().into_iter());
        let actions = |cib: &Cib| schedule(cib, &Settings::default()).summary().len();
        for (cib, expected) in documents.iter().zip([0, 1, 1]) {
            let mut masked = cib.clone();
            masks.apply(&mut masked);
            assert_eq!((actions(cib), actions(&masked)), (expected, expected));
            let digest = cib.root().descendants().find_map(|entry| entry.attr("op-digest")).unwrap();
            assert!(["-one", "url-secret", digest].iter().all(|secret| !masked.to_xml().contains(secret)), "{}", masked.to_xml());
        }
        let forms = r#"{"password": "a"} --password b secret: c token: 3000 password d"#;
        assert_eq!(masks.hide(forms), r#"{"password": "******"} --password ****** secret: ****** token: 3000 password d"#);
        assert_eq!(
            masks.hide("mysql -u root -pabc; curl -u me:def\nssh -p22"),
            "mysql -u root -p****** curl -u me:******\nssh -p22"
        );
        let log = "login with first-one failed\nDB_PASSWORD='a b' http://x:y@z é=";
        assert_eq!(masks.hide(log), "login with [masked 1] failed\nDB_PASSWORD='******' http://x:******@z é=");
    }
}
