//! The changes between the configurations that a node has saved, and how one of them is taken back.

use std::collections::{BTreeMap, BTreeSet};

use pengine::agent::SecretNames;
use pengine::cib::{EditableCib, ElementRef, TimeZone, format_utc};
use pengine::crm_language::{ChangeKind, CommandChange, difference, difference_hiding};
use pengine::report::lists::listed;
use pengine::{AgentRecords, CibError};
use pengine_control::SavedConfiguration;
use serde::Serialize;

use crate::core::DAEMON;

/// What earlier versions have put after the program's name in the record of a stop that only prepares a removal.
const REMOVAL_STEP: &str = ", before a removal";

/// How many changed elements a summary names.
const NAMED: usize = 3;

/// The tools with which agents write node attributes.
pub const TOOLS_OF_AGENTS: [&str; 2] = ["crm_attribute", "crm_master"];

/// The settings with which people steer a cluster. Their values are never secret.
const SWITCHES: [&str; 5] = ["standby", "maintenance", "maintenance-mode", "target-role", "is-managed"];

/// A change of the configuration.
#[derive(Debug, Serialize)]
pub struct Entry {
    /// The epoch after it.
    pub number: u32,
    /// When it was made, in UTC.
    pub time: Option<String>,
    /// The same in seconds since the epoch.
    #[serde(skip)]
    pub seconds: Option<i64>,
    /// None if the cluster itself has made it.
    pub user: Option<String>,
    pub program: Option<String>,
    pub node: Option<String>,
    /// Stars stand for secrets.
    pub changes: Vec<CommandChange>,
    #[serde(skip)]
    before: EditableCib,
    #[serde(skip)]
    after: EditableCib,
}

/// Why a change should not be taken back: that would also take back a part of a later one.
#[derive(Debug, thiserror::Error)]
#[error("{} changed {} again", .number.map_or("somebody".to_owned(), |number| format!("change {number}")), .elements.join(", "))]
pub struct LaterChange {
    /// The change that has to be undone next, if the log has it.
    number: Option<u32>,
    /// What both changes concern.
    elements: Vec<String>,
    may_be_of_agent: bool,
}

impl LaterChange {
    /// What the user can do instead, as a sentence.
    #[must_use]
    pub fn advice(&self) -> String {
        match self.number {
            Some(number) if self.may_be_of_agent => {
                format!(
                    "A resource agent may have made change {number}, so leave it in place, and reverse your own change by hand."
                )
            }
            Some(number) => format!("Undo change {number} first."),
            None => "Undo the later change first.".to_owned(),
        }
    }
}

impl Entry {
    fn between(before: EditableCib, after: EditableCib, number: u32, secrets: &SecretNames) -> Self {
        let [written, user, program, node] = ["cib-last-written", "update-user", "update-client", "update-origin"]
            .map(|name| after.root().attr(name).map(str::to_owned));
        let seconds = written.as_deref().and_then(|text| TimeZone::default().read_date_text(text));
        let time = seconds.map(format_utc).or(written);
        Self { number, time, seconds, user, program, node, changes: difference_hiding(&before, &after, secrets), before, after }
    }

    /// Whether a resource agent may have made it. Agents such as `pgsql` record in node attributes which node has the current data,
    /// so an old value could get outdated data promoted.
    #[must_use]
    pub fn may_be_of_agent(&self) -> bool {
        // Unlike a file, the log knows the program. So it also protects the node attributes whose names tell nothing.
        let is_of_node = self.changes.iter().any(|change| change.element.starts_with("node "));
        let records = || AgentRecords::between(&self.before, &self.after);
        match self.program.as_deref() {
            // Between two saved configurations, a score may have gone up and down again.
            Some(tool) if TOOLS_OF_AGENTS.contains(&tool) => self.changes.is_empty() || is_of_node || !records().is_empty(),
            // DRBD's handler uses the same programs as people do.
            _ => self.changes.len() == 1 && records().has_guard(),
        }
    }

    /// Whether a person has made it, and neither the cluster nor an agent. People set a standby with the agents' tool, too.
    #[must_use]
    pub fn is_of_person(&self) -> bool {
        self.user.is_some() && (!self.may_be_of_agent() || self.changed_pairs().into_iter().any(|(pair, _)| is_switch(pair)))
    }

    /// Whether it is a score or a similar value, which an agent may write every minute.
    #[must_use]
    pub fn is_routine(&self) -> bool {
        self.program.as_deref().is_some_and(|program| TOOLS_OF_AGENTS.contains(&program)) && !self.is_of_person()
    }

    /// Whether it only stops resources, and their removal may still follow.
    #[must_use]
    pub fn prepares_removal(&self) -> bool {
        prepares_removal(&self.after)
    }

    /// The parameters and attributes that have got another value, each with that value, unless it was removed.
    fn changed_pairs(&self) -> Vec<(ElementRef<'_>, Option<&str>)> {
        let (before, after) = (values(&self.before), values(&self.after));
        let mut changed = BTreeMap::new();
        for cib in [&self.before, &self.after] {
            for element in cib.section("configuration").into_iter().flat_map(ElementRef::descendants) {
                if let Some(id) = element.id().filter(|id| before.get(id) != after.get(id)) {
                    changed.insert(id, (element, after.get(id).copied()));
                }
            }
        }
        changed.into_values().collect()
    }

    /// The summary, with the names of the changed settings. It has no value that could be a secret.
    #[must_use]
    pub fn summary_with_settings(&self) -> String {
        let mut settings = BTreeSet::new();
        for (pair, value) in self.changed_pairs() {
            let name = pair.attr("name").unwrap_or_default();
            settings.insert(match value {
                Some(value) if is_switch(pair) => format!("{name}={value}"),
                Some(_) => name.to_owned(),
                None => format!("without {name}"),
            });
        }
        // The settings of a resource that comes or goes as a whole are no news.
        let is_whole = |change: &CommandChange| change.kind != ChangeKind::Changed && change.element.starts_with("primitive ");
        if settings.is_empty() || self.changes.iter().any(is_whole) {
            return self.summary();
        }
        let list = |texts: &[String]| listed(&Vec::from_iter(texts.iter().map(String::as_str)));
        let subjects = self.subjects();
        let summary =
            if self.changes.is_empty() && !subjects.is_empty() { format!("changed {}", list(&subjects)) } else { self.summary() };
        format!("{summary} ({})", list(&Vec::from_iter(settings)))
    }

    /// The ids of the changed elements, and the names of the changed nodes.
    #[must_use]
    pub fn subjects(&self) -> Vec<String> {
        let names = self.changes.iter().map(|change| self.name(&change.element));
        let mut subjects: BTreeSet<String> = names.filter_map(|name| name.split_once(' ').map(|(_, id)| id.to_owned())).collect();
        // A difference doesn't show that a secret has another value.
        for (pair, _) in self.changed_pairs() {
            let owner = pair.parent().and_then(ElementRef::parent);
            subjects.extend(owner.and_then(|owner| owner.attr("uname").or(owner.id())).map(str::to_owned));
        }
        subjects.into_iter().collect()
    }

    /// What it did, as a sentence without subject.
    #[must_use]
    pub fn summary(&self) -> String {
        let verb = |kind| match kind {
            ChangeKind::Added => "added",
            ChangeKind::Removed => "removed",
            ChangeKind::Changed => "changed",
        };
        let named = self.changes.iter().take(NAMED).map(|change| format!("{} {}", verb(change.kind), self.name(&change.element)));
        let more = self.changes.len().checked_sub(NAMED).filter(|&more| more > 0).map(|more| format!("and {more} more"));
        let parts: Vec<String> = named.chain(more).collect();
        if parts.is_empty()
            && self
                .before
                .root()
                .attr("admin_epoch")
                .zip(self.after.root().attr("admin_epoch"))
                .is_some_and(|(old, new)| old != new)
        {
            return "raised admin_epoch".to_owned();
        }
        if parts.is_empty() {
            "changed only secrets, or settings that the configuration language doesn't \
            show"
                .to_owned()
        } else {
            parts.join(", ")
        }
    }

    /// An element as people know it. A difference calls a node by its id.
    fn name(&self, element: &str) -> String {
        let mut nodes =
            [&self.after, &self.before].into_iter().filter_map(|cib| cib.section("nodes")).flat_map(ElementRef::children);
        let name = element.strip_prefix("node ").and_then(|id| nodes.find(|node| node.id() == Some(id))?.attr("uname"));
        name.map_or_else(|| element.to_owned(), |name| format!("node {name}"))
    }

    /// Whether the change can be taken back without touching a later one.
    ///
    /// # Errors
    ///
    /// [`LaterChange`].
    pub fn check_undo(&self, log: &[Self], present: &EditableCib) -> Result<(), LaterChange> {
        let later: BTreeSet<String> = difference(&self.after, present).into_iter().map(|change| change.element).collect();
        let mut both: Vec<String> =
            self.changes.iter().filter_map(|change| later.get(&change.element).map(|element| self.name(element))).collect();
        if both.is_empty() {
            // A difference doesn't show that a secret has another value.
            let [before, after, present] = [&self.before, &self.after, present].map(values);
            let changed_twice =
                after.iter().filter(|(id, value)| [&before, &present].iter().all(|other| other.get(*id) != Some(value)));
            both.extend(changed_twice.map(|(id, _)| (*id).to_owned()));
        }
        if both.is_empty() {
            return self.check_reach(log, present);
        }
        // The first change that still holds comes next. The newest one may only be the undo of a change that was in the way before.
        let in_the_way = |entry: &Self| {
            let mut elements: Vec<&String> = entry.changes.iter().map(|change| &change.element).collect();
            elements.retain(|element| both.contains(&entry.name(element)));
            let holds = || difference(&entry.after, present).iter().all(|since| !elements.contains(&&since.element));
            (!elements.is_empty() && holds()).then(|| LaterChange {
                number: Some(entry.number),
                elements: elements.iter().map(|element| entry.name(element)).collect(),
                may_be_of_agent: entry.may_be_of_agent(),
            })
        };
        let next = log.iter().filter(|entry| entry.number > self.number).find_map(in_the_way);
        Err(next.unwrap_or(LaterChange { number: None, elements: both, may_be_of_agent: false }))
    }

    /// Fails if a part of the change would stay. A resource has the same text after it has joined a group, for example, but is no
    /// longer where it was added.
    fn check_reach(&self, log: &[Self], present: &EditableCib) -> Result<(), LaterChange> {
        let staying = |cib: &EditableCib| self.undone(cib).lacks_of_change(&self.after, &self.before);
        let elements = Vec::from_iter(staying(present));
        if elements.is_empty() {
            return Ok(());
        }
        let cause = log.iter().rfind(|entry| entry.number > self.number && staying(&entry.before).is_empty());
        let may_be_of_agent = cause.is_some_and(Self::may_be_of_agent);
        Err(LaterChange { number: cause.map(|entry| entry.number), elements, may_be_of_agent })
    }

    /// The present configuration without this change.
    #[must_use]
    pub fn undone(&self, present: &EditableCib) -> EditableCib {
        let mut undone = present.clone();
        undone.merge(&self.after, &self.before);
        undone
    }
}

fn is_switch(pair: ElementRef<'_>) -> bool {
    pair.attr("name").is_some_and(|name| SWITCHES.contains(&name))
}

/// The values of the parameters and attributes of a configuration, by their ids.
fn values(cib: &EditableCib) -> BTreeMap<&str, &str> {
    let elements = cib.section("configuration").into_iter().flat_map(ElementRef::descendants);
    elements.filter(|element| element.name() == "nvpair").filter_map(|pair| pair.id().zip(pair.attr("value"))).collect()
}

/// The changes between configurations, the oldest first. The stops before a removal are part of it. `secrets` tells which
/// parameters of the configurations are secret.
///
/// # Errors
///
/// A configuration can't be read.
pub fn entries(
    configurations: &[SavedConfiguration],
    secrets: impl FnOnce(Vec<ElementRef<'_>>) -> SecretNames,
) -> Result<Vec<Entry>, CibError> {
    let mut saved = Vec::new();
    for configuration in configurations {
        saved.push((configuration.version.epoch, EditableCib::parse(&configuration.xml)?));
    }
    let secrets = secrets(saved.iter().map(|(_, cib)| cib.root()).collect());
    let mut entries = Vec::new();
    let mut saved = saved.into_iter().peekable();
    let Some((_, mut before)) = saved.next() else { return Ok(entries) };
    while let Some((number, after)) = saved.next() {
        let user = after.root().attr("update-user");
        let goes_on =
            |(_, next): &(u32, EditableCib)| next.root().attr("update-user") == user && is_part_of_removal(&after, next);
        if !(prepares_removal(&after) && saved.peek().is_some_and(goes_on)) {
            let entry = Entry::between(std::mem::replace(&mut before, after.clone()), after, number, &secrets);
            // A removal that was taken back has changed nothing.
            if !(entry.changes.is_empty() && prepares_removal(&entry.after)) {
                entries.push(entry);
            }
        }
    }
    Ok(entries)
}

/// Whether a configuration comes from a step of a removal. Only then does the daemon sign for a user.
fn prepares_removal(cib: &EditableCib) -> bool {
    let is_for_user = cib.root().attr("update-user").is_some();
    cib.root().attr("update-client").is_some_and(|client| (client == DAEMON && is_for_user) || client.ends_with(REMOVAL_STEP))
}

/// Whether a change stops a resource before a removal, or is that removal.
fn is_part_of_removal(before: &EditableCib, after: &EditableCib) -> bool {
    prepares_removal(after) || difference(before, after).iter().any(|change| change.kind == ChangeKind::Removed)
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use pengine_control::Version;

    use super::*;

    #[test]
    fn a_refused_undo_names_the_change_that_is_in_the_way() {
        let saved = [(1, 1, 1), (2, 2, 1), (3, 3, 1), (4, 3, 2)].map(|(epoch, web, db)| {
            let text = format!("primitive web ocf:test:Web params size={web}\nprimitive db ocf:test:Db params size={db}");
            SavedConfiguration::new(
                Version { epoch, ..Version::default() },
                pengine::crm_language::parse(&text).unwrap().0.to_xml(),
            )
        });
        let (log, present) = (entries(&saved, |_| SecretNames::default()).unwrap(), EditableCib::parse(&saved[3].xml).unwrap());
        assert_eq!(log[0].check_undo(&log, &present).unwrap_err().to_string(), "change 3 changed primitive web again");
    }

    #[test]
    fn a_refused_undo_protects_the_record_of_an_agent() {
        let saved = [(1, "", 1, 1), (2, "pengine", 2, 2), (3, "crm_attribute", 3, 2), (4, "pengine", 3, 3)];
        let saved = saved.map(|(epoch, program, rack, size)| {
            let text = format!("node 1: alice attributes rack={rack}\nprimitive web ocf:test:Web params size={size}");
            let xml = pengine::crm_language::parse(&text).unwrap().0.to_xml();
            let xml = xml.replacen("<cib ", &format!("<cib update-client=\"{program}\" "), 1);
            SavedConfiguration::new(Version { epoch, ..Version::default() }, xml)
        });
        let log = entries(&saved, |_| SecretNames::default()).unwrap();
        assert_eq!([log[0].may_be_of_agent(), log[1].may_be_of_agent()], [false, true]);
        let later = log[0].check_undo(&log, &EditableCib::parse(&saved[3].xml).unwrap()).unwrap_err();
        assert_eq!(later.to_string(), "change 3 changed node alice again");
        assert!(later.advice().starts_with("A resource agent may have made change 3"), "{}", later.advice());
    }

    #[test]
    fn the_advice_of_a_refused_undo_does_not_lead_in_a_circle() {
        // Change 5 is the undo of change 4.
        let saved = [(1, 1), (2, 2), (3, 3), (4, 4), (5, 3)].map(|(epoch, size)| {
            let (cib, _) = pengine::crm_language::parse(&format!("primitive web ocf:test:Web params size={size}")).unwrap();
            SavedConfiguration::new(Version { epoch, ..Version::default() }, cib.to_xml())
        });
        let (log, present) = (entries(&saved, |_| SecretNames::default()).unwrap(), EditableCib::parse(&saved[4].xml).unwrap());
        assert_eq!(log[0].check_undo(&log, &present).unwrap_err().advice(), "Undo change 3 first.");
        assert!(log[1].check_undo(&log, &present).is_ok());
    }

    #[test]
    fn an_old_change_of_a_secret_does_not_undo_a_later_one() {
        let with_password = |(epoch, password)| {
            let (cib, _) =
                pengine::crm_language::parse(&format!("primitive db ocf:heartbeat:mysql params passwd={password}")).unwrap();
            SavedConfiguration::new(Version { epoch, ..Version::default() }, cib.to_xml())
        };
        let saved = [(1, "first"), (2, "second"), (3, "third")].map(with_password);
        let (log, present) = (entries(&saved, |_| SecretNames::default()).unwrap(), EditableCib::parse(&saved[2].xml).unwrap());
        assert!(log[0].check_undo(&log, &present).unwrap_err().to_string().contains("passwd"));
        assert!(log[1].check_undo(&log, &present).is_ok());
        assert!(log[1].undone(&present).to_xml().contains("second"));
    }
}
