//! The CIB as it is shown to those who may not change it: without the secrets that they have no use for.

use std::cell::OnceCell;
use std::collections::BTreeSet;

use super::digests::NewDigests;
use crate::agent::SecretNames;
use crate::analysis::record::{is_bundle_node, is_made_for};
use crate::cib::edit::is_resource;
use crate::cib::{Cib, ElementRef, Score};
use crate::model::Settings;
use crate::place::{location, node_criteria};
use crate::read::constraints;
use crate::schedule::Snapshot;

/// Who gets a CIB without being allowed to change it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Audience<'n> {
    /// A user, who gets no secret.
    Reader,
    /// The remote, guest or bundle node with this name. It gets the secrets of the resources that it may run.
    Node(&'n str),
}

impl SecretNames {
    /// A copy of a CIB with stars for the secrets that an audience may not see. The scheduler decides the same for both.
    #[doc(hidden)]
    #[must_use]
    pub fn view_for(&self, audience: Audience<'_>, cib: &Cib, settings: &Settings) -> Cib {
        let (mut view, own) = (cib.clone(), OnceCell::new());
        let keeps = |element: ElementRef<'_>| match audience {
            Audience::Reader => false,
            Audience::Node(node) => is_for_node(element, own.get_or_init(|| needed_on(node, cib, settings))),
        };
        if self.mask_except(view.tree_mut(), cib.root().element_id(), keeps) {
            let mut digests = NewDigests::default();
            digests.learn(cib, &view, settings);
            digests.replace(&mut view);
        }
        view
    }
}

/// Outside of resources and alerts, a node gets everything, because agents keep their state in attributes and properties.
fn is_for_node(element: ElementRef<'_>, needed: &BTreeSet<String>) -> bool {
    for outer in std::iter::successors(Some(element), |inner| inner.parent()) {
        if outer.id().is_some_and(|id| needed.contains(id)) {
            return true;
        }
        if is_resource(outer.name()) || matches!(outer.name(), "resources" | "alerts") {
            return false;
        }
    }
    true
}

/// The ids of the resources that a node may run, and of the templates, sets and pairs that these refer to.
fn needed_on(node: &str, cib: &Cib, settings: &Settings) -> BTreeSet<String> {
    let elements = || cib.resources().into_iter().flat_map(ElementRef::descendants);
    let mut needed: BTreeSet<String> = if is_bundle_node(cib, node) {
        let is_inside = |inner: &ElementRef<'_>| {
            inner.name() == "primitive"
                && inner.parent().is_some_and(|outer| outer.name() == "bundle" && is_made_for(node, outer))
        };
        elements().filter(is_inside).filter_map(ElementRef::id).map(str::to_owned).collect()
    } else {
        allowed_on(node, Snapshot::read(cib, settings))
    };
    let mut referred = Vec::new();
    for element in elements() {
        referred.extend(element.attr("template").or(element.attr("id-ref")).filter(|_| is_for_node(element, &needed)));
    }
    needed.extend(referred.into_iter().map(str::to_owned));
    needed
}

/// The resources that are active on a node, or that no location constraint keeps away from it.
fn allowed_on(node: &str, snapshot: Snapshot<'_>) -> BTreeSet<String> {
    let mut run = snapshot.run;
    let Some(node) = run.cluster.node_named(node) else { return BTreeSet::new() };
    constraints::read(&mut run);
    location::apply_all(&mut run);
    for top in run.cluster.top.clone() {
        node_criteria::exclude_from_discovery(&mut run, top, node);
    }
    let mut allowed = BTreeSet::new();
    for resource in run.cluster.resources.ids() {
        let score = |id| run.cluster.allowed[id].score(node);
        let mut around = std::iter::successors(Some(resource), |&inner| run[inner].parent);
        let is_banned = score(resource).is_none() || around.any(|id| score(id) == Some(Score::MINUS_INFINITY));
        // Fence devices and the connections of remote nodes run only on cluster nodes.
        let is_of_cluster = run[resource].fencing_device || run[resource].is_connection;
        if !is_of_cluster && (!is_banned || run[resource].active_on.contains(&node)) {
            allowed.insert(run[resource].xml_id.clone());
        }
    }
    allowed
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    fn primitive(id: &str, agent: &str) -> String {
        format!(
            r#"<primitive id="{id}" {agent}><instance_attributes id="{id}-p">
                 <nvpair id="{id}-w" name="password" value="WORD:{id}:"/></instance_attributes></primitive>"#
        )
    }

    #[test]
    fn a_node_gets_the_secrets_of_what_it_may_run() {
        let service = r#"class="lsb" type="a""#;
        let [power, free, banned, bound, first, second, inner] = [
            ("power", r#"class="stonith" type="fence_a""#),
            ("free", service),
            ("banned", service),
            ("bound", service),
            ("first", service),
            ("second", service),
            ("inner", service),
        ]
        .map(|(id, agent)| primitive(id, agent));
        let cib = Cib::parse(format!(
            r#"<cib validate-with="none"><configuration><crm_config/><nodes><node id="1" uname="a"/></nodes><resources>
                 <primitive id="r1" class="ocf" provider="pacemaker" type="remote"/>{power}{free}{banned}{bound}<group id="g">{first}{second}</group>
                 <bundle id="box"><podman image="i" options="-e PASSWORD=WORD:box:"/><network control-port="3124"/>{inner}</bundle></resources>
               <constraints><rsc_location id="l1" rsc="banned" node="r1" score="-INFINITY"/>
                 <rsc_location id="l2" rsc="g" node="r1" score="-INFINITY"/><rsc_location id="l3" rsc="box" node="r1" score="-INFINITY"/>
                 <rsc_location id="l4" rsc="bound" node="a" score="1" resource-discovery="exclusive"/>
               </constraints><alerts><alert id="al" path="/a"><recipient id="rc" value="http://chat/WORD:hook:"/></alert></alerts>
               </configuration><status/></cib>"#
        ))
        .unwrap();
        for (audience, expected) in [
            (Audience::Node("r1"), vec!["free"]),
            (Audience::Node("box-0"), vec!["inner"]),
            (Audience::Node("unknown"), vec![]),
            (Audience::Reader, vec![]),
        ] {
            let text = SecretNames::default().view_for(audience, &cib, &Settings::default()).to_xml();
            let seen: Vec<&str> = text.split("WORD:").skip(1).filter_map(|rest| rest.split(':').next()).collect();
            assert_eq!(seen, expected, "{audience:?}");
        }
    }
}
