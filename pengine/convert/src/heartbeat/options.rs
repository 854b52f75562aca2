//! What `ha.cf` means for the cluster: options, fence devices, pinged hosts, and corosync.

use super::super::corosync::{Corosync, CorosyncNode};
use super::super::draft::Draft;
use super::super::input::{InputFile, Word};
use super::super::notes::{Advice, Note};
use super::fence_plugins::{FencePlugin, convert_parameters};
use super::ha_cf::HaCf;
use pengine::agent::ActionTime;
use pengine::cib::Score;
use pengine::crm_language::draft::{Command, Pairs, Place, Rule, Test, pairs};

/// Keeps a service where it is, against the score of its preferred node (OLD-6).
const STAY: &str = "200";

/// The attribute that the agent `ping` sets by default.
const PING_ATTRIBUTE: &str = "pingd";

/// Decides whether services return to their preferred node. `ha_cf` is missing if there is no such file.
pub(crate) fn set_stickiness(haresources: InputFile<'_>, ha_cf: Option<&HaCf<'_>>, draft: &mut Draft<'_>) {
    let returns_home = ha_cf.and_then(|ha_cf| ha_cf.returns_home);
    if returns_home.is_none() {
        draft.notes.push(Note { file: haresources.name.to_owned(), line: None, advice: Advice::NoFailback });
    }
    if returns_home != Some(true) {
        draft.rsc_defaults.extend(pairs(&[("resource-stickiness", STAY)]));
    }
}

impl HaCf<'_> {
    /// Adds options, fence devices, and the rules about pinged hosts. Call this when all services are there. A `cib.xml` has such rules
    /// itself.
    pub(crate) fn convert(&self, file: InputFile<'_>, has_cib: bool, draft: &mut Draft<'_>) {
        if let Some(ms) = self.initdead_ms {
            draft.properties.extend(pairs(&[("dc-deadtime", &ActionTime { ms }.to_string())]));
        }
        self.convert_pings(file, has_cib, draft);
        for device in &self.fence_devices {
            convert_fence_device(file.name, device, draft);
        }
    }

    fn convert_pings(&self, file: InputFile<'_>, has_cib: bool, draft: &mut Draft<'_>) {
        let Some(first) = self.pinged.first() else { return };
        if !self.has_ping_program {
            return draft.note(file.name, first.line, Advice::UnusedPing);
        }
        let services = if has_cib { Vec::new() } else { top_resources(&draft.commands) };
        let hosts: Vec<&str> = self.pinged.iter().map(|host| host.text).collect();
        let id = draft.ids.take("ping");
        let primitive = draft.primitive(&id, "ocf:pacemaker:ping", pairs(&[("host_list", &hosts.join(" "))]));
        draft.commands.push(Command::Primitive(primitive));
        let clone = draft.ids.take("ping-clone");
        draft.commands.push(Command::Clone { id: clone, resource: id, meta: Pairs::new() });
        for resource in services {
            let tests = vec![
                Test::Presence("not_defined".to_owned(), PING_ATTRIBUTE.to_owned()),
                Test::Comparison(PING_ATTRIBUTE.to_owned(), "number:lte".to_owned(), "0".to_owned()),
            ];
            let place = Place::Rules(vec![Rule { score: Score::MINUS_INFINITY, is_any: true, tests }]);
            let id = draft.ids.take(&format!("{resource}-needs-network"));
            draft.commands.push(Command::Location { id, resource, role: None, place });
        }
    }

    /// Returns the settings of corosync.
    pub(crate) fn corosync(&self, file: InputFile<'_>, draft: &mut Draft<'_>) -> Corosync {
        let mut nodes: Vec<CorosyncNode> =
            self.nodes.iter().map(|node| CorosyncNode { name: node.text.to_owned(), ..CorosyncNode::default() }).collect();
        for link in &self.links {
            // Each node's address is there, but not whose it is.
            if !nodes.is_empty() && link.peers.len() == nodes.len() {
                nodes.iter_mut().zip(&link.peers).for_each(|(node, peer)| node.addresses.push((*peer).to_owned()));
                draft.note(file.name, link.device.line, Advice::GuessedAddresses);
            } else if !link.peers.is_empty() {
                draft.note(file.name, link.device.line, Advice::IncompleteAddresses);
            }
        }
        let known = nodes.first().map_or(0, |node| node.addresses.len()).max(1);
        for link in self.links.iter().skip(known) {
            draft.note(file.name, link.device.line, Advice::SecondLink { device: link.device.text.to_owned() });
        }
        Corosync {
            cluster_name: self.cluster.map(str::to_owned),
            nodes,
            token_ms: self.deadtime_ms,
            port: self.port,
            logging: self.logging.clone(),
        }
    }
}

/// Converts `stonith_host HOST TYPE PARAMETER...`.
fn convert_fence_device(file: &str, words: &[Word<'_>], draft: &mut Draft<'_>) {
    let [host, plugin_name, values @ ..] = words else {
        let line = words.first().map_or(1, |word| word.line);
        return draft.note(file, line, Advice::NoValue { name: "stonith_host".to_owned() });
    };
    let (line, plugin_name) = (host.line, plugin_name.text);
    if FencePlugin::is_for_tests(plugin_name) {
        return draft.note(file, line, Advice::TestFencing { plugin: plugin_name.to_owned() });
    }
    let (agent, parameters) = match FencePlugin::find(plugin_name) {
        Some(plugin) => {
            let old: Pairs = (plugin.parameters.iter().zip(values))
                .map(|((name, _), value)| ((*name).to_owned(), value.text.to_owned()))
                .collect();
            if plugin.needs_outlets() {
                draft.note(file, line, Advice::Outlets { agent: plugin.agent.to_owned() });
            }
            (plugin.agent, convert_parameters(plugin, &old).0)
        }
        None => {
            draft.note(file, line, Advice::FencePlugin { plugin: plugin_name.to_owned() });
            (plugin_name, Pairs::new())
        }
    };
    let target = parameters.iter().find(|(name, _)| name == "pcmk_host_list").map(|(_, node)| node.as_str());
    let id = draft.ids.take(&format!("fence-{}", target.unwrap_or_else(|| agent.trim_start_matches("fence_"))));
    let primitive = draft.primitive(&id, &format!("stonith:{agent}"), parameters);
    draft.commands.push(Command::Primitive(primitive));
    if host.text != "*" {
        let tests = vec![Test::Comparison("#uname".to_owned(), "ne".to_owned(), host.text.to_owned())];
        let place = Place::Rules(vec![Rule { score: Score::MINUS_INFINITY, is_any: false, tests }]);
        let location = draft.ids.take(&format!("{id}-connection"));
        draft.commands.push(Command::Location { id: location, resource: id, role: None, place });
    }
}

/// Returns the resources that have a place of their own: groups, and primitives outside of groups and clones.
fn top_resources(commands: &[Command]) -> Vec<String> {
    let mut inside = rustc_hash::FxHashSet::default();
    for command in commands {
        match command {
            Command::Group { members, .. } => inside.extend(members.iter().map(String::as_str)),
            Command::Clone { resource, .. } => {
                inside.insert(resource.as_str());
            }
            _ => {}
        }
    }
    let top = commands.iter().filter_map(|command| match command {
        Command::Primitive(primitive) => Some(&primitive.id),
        Command::Group { id, .. } => Some(id),
        _ => None,
    });
    top.filter(|id| !inside.contains(id.as_str())).cloned().collect()
}
