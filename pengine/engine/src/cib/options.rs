//! Reads the cluster options.

use smol_str::SmolStr;

use super::option_table::SCHEDULER_OPTIONS;
use super::{
    Cib, HealthWords, IdScope, NameValues, NextChange, RuleInput, Score, is_true, parse_integer, parse_interval_ms, read_sets,
};

/// What the cluster does without quorum (`no-quorum-policy`).
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
#[allow(missing_docs)]
pub enum NoQuorumPolicy {
    #[default]
    Stop,
    Freeze,
    Ignore,
    Demote,
    Fence,
}

/// How the health attributes of a node affect its resources (`node-health-strategy`).
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
#[allow(missing_docs)]
pub enum HealthStrategy {
    #[default]
    None,
    Custom,
    OnlyGreen,
    Progressive,
    MigrateOnRed,
}

/// How the capacity of nodes affects where resources run (`placement-strategy`).
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
#[allow(missing_docs)]
pub enum PlacementStrategy {
    #[default]
    Default,
    Utilization,
    Minimal,
    Balanced,
}

/// Cluster options (CIB section 8).
#[derive(Debug, Clone, Default)]
#[allow(missing_docs)]
pub struct Options {
    /// The text of each option: the configured value or the default.
    pub texts: NameValues,
    pub no_quorum_policy: NoQuorumPolicy,
    pub shutdown_lock: bool,
    /// In milliseconds; 0 means no limit.
    pub shutdown_lock_limit_ms: u32,
    pub symmetric_cluster: bool,
    pub maintenance_mode: bool,
    pub start_failure_is_fatal: bool,
    pub enable_startup_probes: bool,
    pub fence_remote_without_quorum: bool,
    pub fencing_enabled: bool,
    /// `reboot` or `off`.
    pub fencing_action: String,
    pub have_watchdog: bool,
    pub concurrent_fencing: bool,
    /// Always false if fencing is disabled (CIB-96).
    pub startup_fencing: bool,
    /// In milliseconds.
    pub priority_fencing_delay_ms: u32,
    /// In milliseconds; 0 means no timeout.
    pub node_pending_timeout_ms: u32,
    pub stop_all_resources: bool,
    pub stop_removed_resources: bool,
    pub cancel_removed_actions: bool,
    pub health_strategy: HealthStrategy,
    pub health_base: Score,
    pub health_words: HealthWords,
    pub placement_strategy: PlacementStrategy,
    pub cluster_name: Option<String>,
}

impl Options {
    /// The option and the value with which a standalone daemon says that fencing is off unless somebody sets it.
    pub const STANDALONE: (&str, &str) = ("cluster-infrastructure", "standalone");

    /// Returns the text of an option.
    #[must_use]
    pub fn text(&self, name: &str) -> &str {
        self.given(name).unwrap_or_default()
    }

    /// Returns the text of an option that is set or has a default.
    pub(crate) fn given(&self, name: &str) -> Option<&str> {
        self.texts.get(name)
    }
}

/// An option whose value or name isn't as it should be.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum OptionProblem {
    /// The value isn't valid, so the default counts.
    Invalid { name: &'static str, value: String },
    /// It is set under its old name.
    OldName { name: &'static str, old: &'static str },
}

/// Finds out what is wrong with the options that are set.
pub(crate) fn option_problems(cib: &Cib, input: &RuleInput<'_>) -> Vec<OptionProblem> {
    let texts = configured_texts(cib, input, &mut NextChange::default());
    let mut problems = Vec::new();
    for option in SCHEDULER_OPTIONS {
        let old = option.old_name.filter(|old| !texts.contains_key(option.name) && texts.contains_key(old));
        problems.extend(old.map(|old| OptionProblem::OldName { name: option.name, old }));
        let value = texts.get(old.unwrap_or(option.name)).filter(|text| !option.accepts.accepts(text));
        problems.extend(value.map(|value| OptionProblem::Invalid { name: option.name, value: value.to_owned() }));
    }
    problems
}

/// The options as they are set, under the names that they are set with.
fn configured_texts(cib: &Cib, input: &RuleInput<'_>, change: &mut NextChange) -> NameValues {
    let mut texts = NameValues::default();
    if let Some(section) = cib.section("crm_config") {
        let scope = IdScope { cib, own: None };
        read_sets(section.children(), "cluster_property_set", scope, input, HealthWords::default(), &mut texts, change);
    }
    texts
}

/// Whether the document is of a machine that a standalone daemon manages, and that has nobody to fence (STON-49). The mark stays in a
/// copy of the configuration, so it stops counting as soon as there is a second node.
fn is_standalone(cib: &Cib, texts: &NameValues) -> bool {
    let (name, value) = Options::STANDALONE;
    texts.get(name) == Some(value) && cib.section("nodes").is_none_or(|nodes| nodes.children_named("node").count() <= 1)
}

/// Completes the options (CIB-89). A value under an old name moves to the new one, and a missing or invalid value becomes the default.
fn complete(texts: &mut NameValues) {
    for option in SCHEDULER_OPTIONS {
        let old = || option.old_name.and_then(|old| texts.get(old));
        let given = texts.get(option.name).or_else(old).filter(|text| option.accepts.accepts(text));
        let text = given.map_or_else(|| SmolStr::new_static(option.default), SmolStr::new);
        texts.insert(SmolStr::new_static(option.name), text);
    }
}

impl Options {
    /// The options for a document that isn't read (CIB-7). The graph of its empty transition still has the default texts.
    #[must_use]
    pub fn unread() -> Self {
        let mut texts = NameValues::default();
        complete(&mut texts);
        Self { texts, ..Self::default() }
    }

    /// Reads the options from `crm_config` (CIB-88 to CIB-97).
    #[must_use]
    pub fn read(cib: &Cib, input: &RuleInput<'_>, has_quorum: bool, change: &mut NextChange) -> Self {
        let mut texts = configured_texts(cib, input, change);
        let cluster_name = texts.get("cluster-name").map(str::to_owned);
        if is_standalone(cib, &texts) && !texts.contains_key("fencing-enabled") && !texts.contains_key("stonith-enabled") {
            texts.insert(SmolStr::new_static("fencing-enabled"), SmolStr::new_static("false"));
        }
        complete(&mut texts);

        let text = |name: &str| texts.get(name).unwrap_or_default();
        let flag = |name| is_true(text(name));
        let interval = |name| parse_interval_ms(text(name)).unwrap_or_default();
        let fencing_enabled = flag("fencing-enabled");
        let has_had_quorum =
            has_quorum || cib.root().attr("no-quorum-panic").and_then(parse_integer).is_some_and(|panic| panic != 0);
        let shutdown_lock = flag("shutdown-lock");
        let health_strategy = HealthStrategy::parse(text("node-health-strategy"));
        Self {
            no_quorum_policy: NoQuorumPolicy::parse(text("no-quorum-policy"), fencing_enabled && has_had_quorum),
            shutdown_lock,
            shutdown_lock_limit_ms: if shutdown_lock { interval("shutdown-lock-limit") } else { 0 },
            symmetric_cluster: flag("symmetric-cluster"),
            maintenance_mode: flag("maintenance-mode"),
            start_failure_is_fatal: flag("start-failure-is-fatal"),
            enable_startup_probes: flag("enable-startup-probes"),
            fence_remote_without_quorum: flag("fence-remote-without-quorum"),
            fencing_enabled,
            fencing_action: text("fencing-action").to_owned(),
            have_watchdog: flag("have-watchdog"),
            concurrent_fencing: flag("concurrent-fencing"),
            startup_fencing: fencing_enabled && flag("startup-fencing"),
            priority_fencing_delay_ms: interval("priority-fencing-delay"),
            node_pending_timeout_ms: interval("node-pending-timeout"),
            stop_all_resources: flag("stop-all-resources"),
            stop_removed_resources: flag("stop-removed-resources"),
            cancel_removed_actions: flag("cancel-removed-actions"),
            health_base: parse_score(text("node-health-base")),
            health_words: health_words(health_strategy, text),
            health_strategy,
            placement_strategy: PlacementStrategy::parse(text("placement-strategy")),
            cluster_name,
            texts,
        }
    }
}

fn parse_score(text: &str) -> Score {
    Score::parse(text, HealthWords::default()).unwrap_or_default()
}

/// Returns the scores that `red`, `yellow` and `green` stand for with a strategy (CIB-97).
fn health_words<'t>(strategy: HealthStrategy, text: impl Fn(&str) -> &'t str) -> HealthWords {
    let never = Score::MINUS_INFINITY;
    match strategy {
        HealthStrategy::None => HealthWords::default(),
        HealthStrategy::MigrateOnRed => HealthWords { red: never, ..HealthWords::default() },
        HealthStrategy::OnlyGreen => HealthWords { red: never, yellow: never, ..HealthWords::default() },
        HealthStrategy::Progressive | HealthStrategy::Custom => HealthWords {
            red: parse_score(text("node-health-red")),
            yellow: parse_score(text("node-health-yellow")),
            green: parse_score(text("node-health-green")),
        },
    }
}

impl NoQuorumPolicy {
    /// Parses a valid value. `fence` becomes `stop` if the cluster may not fence for lack of quorum (CIB-95).
    fn parse(text: &str, may_fence: bool) -> Self {
        match text.to_ascii_lowercase().as_str() {
            "freeze" => Self::Freeze,
            "ignore" => Self::Ignore,
            "demote" => Self::Demote,
            "fence" | "suicide" if may_fence => Self::Fence,
            _ => Self::Stop,
        }
    }
}

impl HealthStrategy {
    fn parse(text: &str) -> Self {
        match text.to_ascii_lowercase().as_str() {
            "custom" => Self::Custom,
            "only-green" => Self::OnlyGreen,
            "progressive" => Self::Progressive,
            "migrate-on-red" => Self::MigrateOnRed,
            _ => Self::None,
        }
    }
}

impl PlacementStrategy {
    fn parse(text: &str) -> Self {
        match text.to_ascii_lowercase().as_str() {
            "utilization" => Self::Utilization,
            "minimal" => Self::Minimal,
            "balanced" => Self::Balanced,
            _ => Self::Default,
        }
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    fn read(root_attributes: &str, options: &[(&str, &str)], has_quorum: bool) -> Options {
        let pairs: String = options.iter().map(|(name, value)| format!("<nvpair name='{name}' value='{value}'/>")).collect();
        let text = format!(
            "<cib validate-with='pacemaker-4.0' {root_attributes}><configuration><crm_config>\
             <cluster_property_set id='cib-bootstrap-options'>{pairs}</cluster_property_set>\
             <cluster_property_set score='INFINITY'><nvpair name='batch-limit' value='7'/></cluster_property_set>\
             </crm_config></configuration></cib>"
        );
        Options::read(&Cib::parse(&text).unwrap(), &RuleInput::default(), has_quorum, &mut NextChange::default())
    }

    #[test]
    fn defaults_old_names_and_invalid_values() {
        let options = read("", &[("stonith-timeout", "3m"), ("fencing-action", "poweroff"), ("cluster-delay", "-5s")], true);
        assert_eq!(options.text("fencing-timeout"), "3m");
        assert_eq!(options.fencing_action, "reboot");
        assert_eq!(options.text("cluster-delay"), "60s");
        assert_eq!(options.text("migration-limit"), "-1");
        assert!(options.symmetric_cluster && options.startup_fencing && !options.maintenance_mode);
    }

    #[test]
    fn an_invalid_new_name_beats_the_old_one() {
        let options = read("", &[("stonith-enabled", "false"), ("fencing-enabled", "perhaps")], true);
        assert!(options.fencing_enabled);
        assert!(!read("", &[("stonith-enabled", "false")], true).startup_fencing);
    }

    #[test]
    fn the_bootstrap_set_comes_first_whatever_its_score() {
        assert_eq!(read("", &[("batch-limit", "1")], true).text("batch-limit"), "1");
        assert_eq!(read("", &[], true).text("batch-limit"), "7");
    }

    #[test]
    fn only_a_cluster_that_had_quorum_fences_for_lack_of_it() {
        let policy = |attributes, has_quorum| read(attributes, &[("no-quorum-policy", "Suicide")], has_quorum).no_quorum_policy;
        assert_eq!(policy("", true), NoQuorumPolicy::Fence);
        assert_eq!(policy("", false), NoQuorumPolicy::Stop);
        assert_eq!(policy("no-quorum-panic='1'", false), NoQuorumPolicy::Fence);
        assert_eq!(policy("no-quorum-panic='true'", false), NoQuorumPolicy::Stop);
    }

    #[test]
    fn health_words_follow_the_strategy() {
        let words = |strategy| {
            let options = [("node-health-strategy", strategy), ("node-health-yellow", "-5"), ("node-health-green", "red")];
            let words = read("", &options, true).health_words;
            [words.red, words.yellow, words.green].map(Score::value)
        };
        assert_eq!(words("none"), [0, 0, 0]);
        assert_eq!(words("Only-Green"), [-1_000_000, -1_000_000, 0]);
        assert_eq!(words("migrate-on-red"), [-1_000_000, 0, 0]);
        assert_eq!(words("progressive"), [-1_000_000, -5, 0]);
    }
}
