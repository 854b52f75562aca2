//! Cluster options that the daemon itself uses. The engine reads its own.

use pengine::Cib;
use pengine::cib::{
    ElementRef, HealthWords, IdScope, KnownOption, NameValues, NextChange, OTHER_OPTIONS, RuleInput, SCHEDULER_OPTIONS,
    parse_bool, parse_interval_ms, read_sets,
};

use super::Document;

/// The new and the old name of the option that says what a fenced node does.
pub(super) const FENCING_REACTION: [&str; 2] = ["fencing-reaction", "fence-reaction"];

macro_rules! cluster_options {
    ($($option:ident $names:expr,)*) => {
        /// A cluster option that the daemon itself uses.
        #[derive(Debug, Clone, Copy, PartialEq, Eq)]
        pub enum ClusterOption {
            $(#[doc = concat!("`", stringify!($names), "`")] $option,)*
        }

        impl ClusterOption {
            /// All of them.
            pub const ALL: &[Self] = &[$(Self::$option),*];

            /// Its names, the newest first.
            #[must_use]
            pub fn names(self) -> &'static [&'static str] {
                match self {
                    $(Self::$option => &$names,)*
                }
            }
        }
    };
}

cluster_options! {
    ClusterDelay ["cluster-delay"],
    DcDeadtime ["dc-deadtime"],
    EnableAcl ["enable-acl"],
    FencingEnabled ["fencing-enabled", "stonith-enabled"],
    FencingMaxAttempts ["fencing-max-attempts", "stonith-max-attempts"],
    FencingWatchdogTimeout ["fencing-watchdog-timeout", "stonith-watchdog-timeout"],
    NodeActionLimit ["node-action-limit"],
    NoQuorumPolicy ["no-quorum-policy"],
    RecheckInterval ["cluster-recheck-interval"],
    ShutdownEscalation ["shutdown-escalation"],
    TransitionDelay ["transition-delay", "crmd-transition-delay"],
}

impl ClusterOption {
    /// Its value in a configuration. Rules can't be judged without the time, so with rules it is the first value.
    #[must_use]
    pub fn text(self, cib: &Cib) -> Option<&str> {
        let values = OptionValues::read(cib, 0);
        let pairs = || cib.section("crm_config").into_iter().flat_map(|section| section.descendants());
        let named = self.names().iter().flat_map(|&name| pairs().filter(move |pair| pair.attr("name") == Some(name)));
        named.filter_map(|pair| pair.attr("value")).find(|&value| values.has_rules || values.get(self) == Some(value))
    }
}

/// Gives the options the names that every Pacemaker knows. Older ones would ignore the new names, and use the defaults.
pub fn use_old_option_names(cib: &mut Cib) {
    // Pacemaker 2 has all names that aren't about fencing or the scheduler.
    let of_fencing = OTHER_OPTIONS.iter().filter(|option| option.name.starts_with("fencing-"));
    for (new, old) in SCHEDULER_OPTIONS.iter().chain(of_fencing).filter_map(|option| Some((option.name, option.old_name?))) {
        let named = |name| {
            let pairs = cib.section("crm_config").into_iter().flat_map(ElementRef::descendants);
            pairs.filter(|pair| pair.attr("name") == Some(name)).map(ElementRef::element_id).collect::<Vec<_>>()
        };
        let (with_new, with_old) = (named(new), named(old));
        if !with_new.is_empty() {
            with_old.into_iter().for_each(|pair| cib.tree_mut().remove(pair));
            with_new.into_iter().for_each(|pair| cib.tree_mut().set(pair, "name", old));
        }
    }
}

/// Copies a changed value from the old name of an option to the new one, which would hide it. Otherwise a client that knows only
/// `stonith-enabled` could not switch fencing on.
pub(super) fn align_renamed_options(before: &Cib, after: &mut Cib) {
    fn pair<'c>(cib: &'c Cib, name: &str) -> Option<ElementRef<'c>> {
        let section = cib.root().child("configuration")?.child("crm_config")?;
        let mut pairs = section.descendants().filter(|pair| pair.attr("name") == Some(name));
        pairs.next().filter(|_| pairs.next().is_none())
    }
    let value = |cib: &Cib, name| pair(cib, name)?.attr("value").map(str::to_owned);
    for (new, old) in KnownOption::all().filter_map(|option| Some((option.name, option.old_name?))) {
        let changed = |name| value(after, name).filter(|now| value(before, name).as_ref() != Some(now));
        if let (Some(value), None, Some(hiding)) = (changed(old), changed(new), pair(after, new).map(ElementRef::element_id)) {
            after.tree_mut().set(hiding, "value", &value);
        }
    }
}

/// The cluster options at some time, read as the scheduler reads them (NODE-40).
#[derive(Debug, Clone)]
pub(super) struct OptionValues {
    values: NameValues,
    has_rules: bool,
    epoch_s: i64,
}

impl OptionValues {
    pub(super) fn read(cib: &Cib, epoch_s: i64) -> Self {
        let sets = cib.section("crm_config").into_iter().flat_map(|section| section.children());
        let (scope, input) = (IdScope { cib, own: None }, RuleInput { now: epoch_s, ..RuleInput::default() });
        let (mut values, mut change) = (NameValues::default(), NextChange::default());
        let has_rules = read_sets(sets, "cluster_property_set", scope, &input, HealthWords::default(), &mut values, &mut change);
        Self { values, has_rules, epoch_s }
    }

    pub(super) fn epoch_s(&self) -> i64 {
        self.epoch_s
    }

    pub(super) fn set_time(&mut self, cib: &Cib, epoch_s: i64) {
        if self.has_rules && self.epoch_s != epoch_s {
            *self = Self::read(cib, epoch_s);
        }
        self.epoch_s = epoch_s;
    }

    /// The value of any option.
    pub(super) fn named(&self, name: &str) -> Option<&str> {
        self.values.get(name)
    }

    pub(super) fn get(&self, option: ClusterOption) -> Option<&str> {
        option.names().iter().find_map(|name| self.named(name))
    }
}

impl Document {
    /// The value of an option.
    #[must_use]
    pub fn option(&self, option: ClusterOption) -> Option<&str> {
        self.options.get(option)
    }

    /// The value of any option with these names, the newest first.
    pub(crate) fn named_option(&self, names: &[&str]) -> Option<&str> {
        names.iter().find_map(|name| self.options.named(name))
    }

    /// The value of an option in milliseconds, if it is a time.
    #[must_use]
    pub fn time_ms(&self, option: ClusterOption) -> Option<u32> {
        self.option(option).and_then(parse_interval_ms)
    }

    /// Whether `no-quorum-policy` is one of these.
    pub fn has_quorum_policy(&self, policies: &[&str]) -> bool {
        self.option(ClusterOption::NoQuorumPolicy)
            .is_some_and(|set| policies.iter().any(|policy| set.eq_ignore_ascii_case(policy)))
    }

    /// Whether an option is set to false.
    #[must_use]
    pub fn is_off(&self, option: ClusterOption) -> bool {
        self.option(option).and_then(parse_bool) == Some(false)
    }
}
