//! Brings the inputs of all nodes into one order, and gives each a name.

use std::collections::{BTreeMap, HashSet, VecDeque};
use std::hash::{DefaultHasher, Hash as _, Hasher as _};
use std::path::Path;
use std::sync::OnceLock;

use pengine::history::{ActionLog, Moment, Timeline};
use pengine::{Cib, Settings};
use pengine_host::pacemaker::{FoundInput, Report};

use super::super::output::print_warning;
use super::super::{CommandError, parallel, real_now, status};
use super::inputs::{self, Unusable};

/// By how many seconds the clocks of two nodes may differ, at most.
const CLOCK_DIFFERENCE: u64 = 3600;

/// The inputs of a cluster, each once, the oldest first.
pub(crate) struct Sequence<'i> {
    pub inputs: Vec<Named<'i>>,
    /// It has the same positions as `inputs`, and may end with the present.
    pub timeline: Timeline,
    /// The inputs that can't be used, each with the reason.
    pub unusable: Vec<(&'i FoundInput, CommandError)>,
}

/// An input with its name: `7`, or `alice/7` if several nodes have saved inputs.
pub(crate) struct Named<'i> {
    pub name: String,
    pub time: i64,
    pub found: &'i FoundInput,
    /// The node that saved it.
    node: String,
}

struct Recorded<'i> {
    found: &'i FoundInput,
    moment: Moment,
    /// Tells inputs with the same number and version apart. Copies may differ in their masked passwords, so the time is better than
    /// the content.
    mark: u64,
}

impl<'i> Sequence<'i> {
    /// Reads all inputs and plans for them. `present` is the CIB of the running cluster, if they are its inputs.
    pub(crate) fn read(report: &'i Report, present: Option<Cib>, jobs: Option<u16>) -> Result<Self, CommandError> {
        let refusal = OnceLock::new();
        let positions: Vec<&FoundInput> = report.inputs.iter().collect();
        let results = parallel::map(&positions, jobs, "inputs", |&input| {
            let result = refusal.get().is_none().then(|| Recorded::read(input))?;
            // A small archive may have thousands of huge inputs.
            if let Err(Unusable { error, is_too_large: true }) = &result
                && input.is_archived()
            {
                refusal.get_or_init(|| error.message.clone());
            }
            Some(result.map_err(|unusable| (input, unusable.error)))
        })?;
        if let Some(reason) = refusal.into_inner() {
            return Err(CommandError::new(status::UNREADABLE, reason));
        }
        let (mut recorded, mut unusable) = (Vec::new(), Vec::new());
        for result in results.into_iter().flatten() {
            match result {
                Ok(input) => recorded.push(input),
                Err(error) => unusable.push(error),
            }
        }
        let by_node = by_node(without_copies(recorded));
        let has_several_nodes = by_node.len() > 1;
        let (mut inputs, mut moments, mut uses) = (Vec::new(), Vec::new(), BTreeMap::new());
        for (node, Recorded { found, moment, .. }) in merge(by_node) {
            let name = if has_several_nodes { format!("{node}/{}", found.input.short_name()) } else { found.input.short_name() };
            // A series begins again at 0, so two reports of one node may use a number for different inputs.
            let count = *uses.entry(name.clone()).and_modify(|count| *count += 1).or_insert(1_usize);
            let name = if count > 1 { format!("{name}.{count}") } else { name };
            inputs.push(Named { name: name.clone(), time: moment.time, found, node });
            moments.push((name, moment));
        }
        let timeline = match present {
            Some(cib) => Timeline::until_now(moments, cib, &Settings { now: real_now(), ..Settings::default() }),
            None => Timeline::of(moments),
        };
        let log = action_log(report);
        Ok(Self { inputs, timeline: timeline.with_log(log), unusable })
    }

    /// The text of the input at a position.
    pub(crate) fn text(&self, at: usize) -> Option<String> {
        self.inputs.get(at)?.found.text().ok()
    }

    /// Says which inputs are damaged or missing.
    pub(super) fn report_problems(&self) {
        self.unusable.iter().for_each(|(_, error)| print_warning(&error.message));
        let mut latest = BTreeMap::new();
        let mut gaps = self.inputs.iter().filter_map(|now| {
            let before = latest.insert((&now.node, now.found.input.series), now)?;
            (now.found.input.number.saturating_sub(before.found.input.number) > 1).then_some((before, now))
        });
        if let Some((before, now)) = gaps.next() {
            let more = match gaps.count() {
                0 => String::new(),
                1 => " and in 1 more place".to_owned(),
                count => format!(" and in {count} more places"),
            };
            print_warning(format!(
                "inputs are missing between {} and {}{more}; what they planned is unknown",
                before.name, now.name
            ));
        }
    }
}

impl<'i> Recorded<'i> {
    fn read(found: &'i FoundInput) -> Result<Self, Unusable> {
        let content = inputs::read(found)?;
        let mut mark = DefaultHasher::new();
        if content.has_time {
            content.settings.now.hash(&mut mark)
        } else {
            content.cib.to_xml().hash(&mut mark)
        }
        Ok(Self { found, moment: Moment::of(&content.cib, &content.settings), mark: mark.finish() })
    }

    /// The node whose folder it is in. Reports have the layout `NODE/pengine/`, some with the domain in the name.
    fn node_of_folder(&self) -> Option<&str> {
        let folders =
            self.found.input.path.ancestors().skip(1).take(2).filter_map(Path::file_name).filter_map(|name| name.to_str());
        let host = |name: &'_ str| name.split('.').next().map(str::to_owned);
        folders.into_iter().find_map(|folder| {
            let exact = self.moment.node_names().find(|node| *node == folder);
            exact.or_else(|| self.moment.node_names().find(|node| host(node) == host(folder)))
        })
    }
}

/// Keeps one of the copies of an input: if possible, that of the node that decided.
fn without_copies(mut recorded: Vec<Recorded<'_>>) -> Vec<Recorded<'_>> {
    recorded.sort_by_cached_key(|at| at.node_of_folder() != at.moment.coordinator());
    let mut seen = HashSet::new();
    recorded.retain(|Recorded { found, moment, mark }| {
        seen.insert((found.input.series, found.input.number, moment.version, moment.coordinator().map(str::to_owned), *mark))
    });
    recorded
}

/// The inputs that each node has saved, in their order. Their numbers don't tell it: each series has its own, and begins again at 0.
fn by_node(mut recorded: Vec<Recorded<'_>>) -> BTreeMap<String, VecDeque<Recorded<'_>>> {
    recorded.sort_by_key(|at| (at.moment.time, at.moment.version, at.found.modified, at.found.input.number));
    let is_one_folder = inputs::is_one_folder(recorded.iter().map(|at| at.found));
    let mut nodes: BTreeMap<String, VecDeque<Recorded<'_>>> = BTreeMap::new();
    for input in recorded {
        let node = input.node_of_folder().or_else(|| input.moment.coordinator()).unwrap_or("unknown");
        nodes.entry(if is_one_folder { String::new() } else { node.to_owned() }).or_default().push_back(input);
    }
    nodes
}

/// Puts the inputs of all nodes in the order of their times. Where clocks may differ, an older configuration comes first.
fn merge(mut nodes: BTreeMap<String, VecDeque<Recorded<'_>>>) -> Vec<(String, Recorded<'_>)> {
    // A restored backup takes the version back, so that it says nothing about the order.
    let is_rising = |inputs: &VecDeque<Recorded<'_>>| inputs.iter().map(|input| &input.moment.version[..2]).is_sorted();
    let trusts_versions = nodes.values().all(is_rising);
    let order = |one: &Moment, other: &Moment| {
        let by_time = (one.time, one.version).cmp(&(other.time, other.version));
        if trusts_versions && one.time.abs_diff(other.time) <= CLOCK_DIFFERENCE {
            one.version[..2].cmp(&other.version[..2]).then(by_time)
        } else {
            by_time
        }
    };
    let mut merged = Vec::new();
    loop {
        let waiting = nodes.iter().filter_map(|(node, inputs)| Some((node, &inputs.front()?.moment)));
        let Some(node) = waiting.min_by(|one, other| order(one.1, other.1)).map(|(node, _)| node.clone()) else { return merged };
        merged.extend(nodes.get_mut(&node).and_then(VecDeque::pop_front).map(|input| (node, input)));
    }
}

pub(super) fn action_log(report: &Report) -> ActionLog {
    ActionLog::of(report.action_logs.iter().map(|(_, text)| ActionLog::parse(text)))
}
