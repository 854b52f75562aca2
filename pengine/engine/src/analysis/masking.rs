//! Masks the secrets in a set of CIBs, so that others may read them, and the scheduler still decides the same.
//!
//! Each secret gets its own mask, so a changed password is still a change. The digests in the histories are made to match.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use super::digests::histories;
use crate::agent::{HIDDEN_VALUE, NUMBERED_MASK, STORED_SECRET, SecretNames};
use crate::cib::{Cib, ElementId, ElementRef};
use crate::model::Settings;
use crate::read::history::matching::base_name;
use crate::schedule::Snapshot;

/// A shorter secret is masked only where its name gives it away, because it would match all over a text.
const SHORTEST_SEARCHED: usize = 4;
const DIGESTS: [&str; 3] = ["op-digest", "op-restart-digest", "op-secure-digest"];
/// The attributes with free text, in which people and agents may repeat a secret.
const TEXTS: [&str; 2] = ["description", "exit-reason"];

/// What to put in the place of secrets.
#[derive(Debug, Default)]
pub struct Masks {
    names: SecretNames,
    /// Each with its mask, the longest first, because one may be part of another.
    secrets: Vec<(String, String)>,
    /// The primitives whose parameters have a secret.
    primitives: BTreeSet<String>,
    /// The new digest for each old one of these.
    digests: BTreeMap<String, String>,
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
        let recipients = cib.descendants().filter_map(recipient).map(|value| ("recipient", value));
        for (name, value) in cib.descendants().filter_map(pair).chain(recipients).filter(|(_, value)| *value != STORED_SECRET) {
            let embedded = self.names.embedded_in(value).into_iter().map(|place| &value[place]);
            // A script may have the secret in its command line, so such a parameter is masked as a whole.
            for secret in self.names.hides(name).then_some(value).into_iter().chain(embedded) {
                if !secret.is_empty() && self.mask_of(secret).is_none() {
                    self.secrets.push((secret.to_owned(), format!("{NUMBERED_MASK}{}]", self.secrets.len() + 1)));
                }
            }
        }
    }

    fn find_digests(&mut self, cib: &Cib) {
        let mut masked = cib.clone();
        self.mask_values(&mut masked);
        let settings = Settings::default();
        let [old, new] = [cib, &masked].map(|cib| Snapshot::read(cib, &settings).expected_digests());
        self.primitives.extend(old.iter().zip(&new).filter(|(old, new)| old != new).map(|((id, _), _)| id.clone()));
        self.digests.extend(old.into_iter().zip(new).map(|((_, old), (_, new))| (old, new)));
    }

    fn mask_of(&self, secret: &str) -> Option<&str> {
        self.secrets.iter().find(|(known, _)| known == secret).map(|(_, mask)| mask.as_str())
    }

    /// A text without the secrets of the documents, and without whatever else looks like one.
    #[must_use]
    pub fn hide(&self, text: &str) -> String {
        let mut places: Vec<_> = self.names.embedded_in(text).into_iter().map(|place| (place, None)).collect();
        for (secret, mask) in &self.secrets {
            // Logs have a secret of several lines line by line.
            for line in secret.lines().map(str::trim).filter(|line| line.len() >= SHORTEST_SEARCHED) {
                places.extend(text.match_indices(line).map(|(at, _)| (at..at + line.len(), Some(mask.as_str()))));
            }
        }
        places.sort_by_key(|(place, _)| (place.start, Reverse(place.end)));
        let (mut hidden, mut done) = (String::with_capacity(text.len()), 0);
        for (place, mask) in places {
            if place.start >= done {
                hidden += &text[done..place.start];
                hidden += mask.or_else(|| self.mask_of(&text[place.clone()])).unwrap_or(HIDDEN_VALUE);
            }
            done = done.max(place.end);
        }
        hidden + &text[done..]
    }

    /// Masks one of the documents.
    pub fn apply(&mut self, cib: &mut Cib) {
        self.mask_values(cib);
        let mut changes = Vec::new();
        for (_, history) in histories(cib.root()) {
            if history.id().is_some_and(|id| self.primitives.contains(base_name(id))) {
                for (entry, name) in history.children().flat_map(|entry| DIGESTS.map(|name| (entry, name))) {
                    changes.extend(entry.attr(name).map(|old| (entry.element_id(), name, self.digest_for(old))));
                }
            }
        }
        for element in cib.root().children_named("status").flat_map(ElementRef::descendants) {
            let Some((_, list)) = pair(element).filter(|(name, _)| name.starts_with("#digests-")) else { continue };
            let devices = list.split(',').map(|device| match device.rsplit_once(':') {
                Some((name, old)) if self.primitives.iter().any(|id| name.starts_with(&format!("{id}:"))) => {
                    format!("{name}:{}", self.digest_for(old))
                }
                _ => device.to_owned(),
            });
            changes.push((element.element_id(), "value", devices.collect::<Vec<_>>().join(",")));
        }
        set_all(cib, changes);
    }

    /// A digest of parameters that no document has would let somebody guess an earlier password, so it gets a number.
    fn digest_for(&mut self, old: &str) -> String {
        let number = self.digests.len();
        self.digests.entry(old.to_owned()).or_insert_with(|| format!("{number:032x}")).clone()
    }

    fn mask_values(&self, cib: &mut Cib) {
        let mut changes = Vec::new();
        for element in cib.root().descendants() {
            changes
                .extend(TEXTS.into_iter().filter_map(|name| Some((element.element_id(), name, self.hide(element.attr(name)?)))));
            changes.extend(recipient(element).map(|value| (element.element_id(), "value", self.hide(value))));
            let Some((name, value)) = pair(element) else { continue };
            let is_parameter = element.parent().is_some_and(|set| set.name() == "instance_attributes" && is_for_agent(set));
            let masked = match self.mask_of(value).filter(|_| self.names.hides(name)) {
                Some(mask) => mask.to_owned(),
                // The scheduler compares other values with names and rules, so a chance match must not change them.
                None if is_parameter || !self.names.embedded_in(value).is_empty() => self.hide(value),
                None => continue,
            };
            changes.push((element.element_id(), "value", masked));
        }
        set_all(cib, changes);
    }
}

fn pair(element: ElementRef<'_>) -> Option<(&str, &str)> {
    element.attr("name").zip(element.attr("value")).filter(|_| element.name() == "nvpair")
}

fn recipient(element: ElementRef<'_>) -> Option<&str> {
    element.attr("value").filter(|_| element.name() == "recipient")
}

fn is_for_agent(set: ElementRef<'_>) -> bool {
    set.parent().is_some_and(|owner| !matches!(owner.name(), "node" | "transient_attributes"))
}

fn set_all(cib: &mut Cib, changes: Vec<(ElementId, &str, String)>) {
    for (element, name, value) in changes {
        cib.tree_mut().set(element, name, &value);
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;
    use crate::actions::digest::parameter_digest;
    use crate::schedule::schedule;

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
            "mysql -u root -p******; curl -u me:******\nssh -p22"
        );
        let log = "login with first-one failed\nDB_PASSWORD='a b' http://x:y@z é=";
        assert_eq!(masks.hide(log), "login with [masked 1] failed\nDB_PASSWORD='******' http://x:******@z é=");
    }
}
