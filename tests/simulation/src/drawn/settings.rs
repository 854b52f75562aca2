//! Draws settings from the engine's tables, so that nobody has to think of the one that matters.

use std::sync::LazyLock;

use fastrand::Rng;
use pengine::cib::{
    Accepts, CLONE_ATTRIBUTES, ELEMENT_ATTRIBUTES, KnownOption, META_ATTRIBUTES, OTHER_OPTIONS, RARE_ATTRIBUTES,
    SCHEDULER_OPTIONS, UNHEEDED_OPTIONS, attributes_of,
};

/// Beside its pair, a life has one in so many of all values.
const RARITY: u32 = 25;
/// A prime. With it, even the first few lives have pairs from all over the tables.
const STRIDE: u64 = 104_729;
const ELEMENTS: [&str; 8] =
    ["op", "rsc_location", "rsc_colocation", "rsc_order", "rsc_ticket", "resource_set", "rule", "expression"];

/// The values of the settings whose tables have none, or none that make sense.
const VALUES: &[(&str, &[&str])] = &[
    ("action", &["start"]),
    ("admission", &["fits"]),
    ("failure-threshold", &["2"]),
    ("fencing-max-attempts", &["1"]),
    ("fencing-reaction", &["panic"]),
    ("kind", &["Optional", "Serialize"]),
    ("monitor-on-exit", &["always", "false"]),
    ("node-action-limit", &["1"]),
    ("node-attribute", &["#kind"]),
    ("record-pending", &["false"]),
    ("require-all", &["false"]),
    ("resource-discovery", &["never", "exclusive"]),
    ("role", &["Promoted", "Unpromoted"]),
    ("rsc-role", &["Promoted", "Unpromoted"]),
    ("spread-over", &["#kind"]),
    ("start-delay", &["3s"]),
    ("symmetrical", &["false"]),
    ("timeout", &["90s"]),
    ("transition-delay", &["2s"]),
];

/// The settings that are not drawn, by their reasons. `home/name` stands for one element's attribute.
const NOT_DRAWN: &[(&str, &str)] = &[
    (
        "it names or describes something",
        "id id-ref description name rsc rsc-pattern node with-rsc first then ticket cluster-name",
    ),
    ("the configuration fixes it", "interval attribute value value-source score-attribute"),
    ("the cluster sets it", "have-watchdog dc-version cluster-infrastructure"),
    ("it needs watchdogs, which the sweep has", "fencing-watchdog-timeout"),
    ("only an embedded controller reads it", "probe-by-inventory"),
    ("it only sets the start delay", "interval-origin"),
    ("only sets of colocations have it", "ordering resource_set/score"),
    (
        "only old schemas have it",
        "op/requires prereq disabled rsc_location/boolean-op score-attribute-mangle rsc-instance with-rsc-instance first-instance \
         then-instance rsc_order/score rsc_colocation/symmetrical",
    ),
];

/// One value of a setting.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct Setting {
    /// `cluster`, `resource`, `clone`, `op_meta`, or the element that has it as an attribute.
    pub home: &'static str,
    pub name: &'static str,
    pub value: &'static str,
}

/// Each setting with its home, and with its line in a table if it has one.
fn known() -> impl Iterator<Item = (&'static str, &'static str, Option<&'static KnownOption>)> {
    let tables = [
        ("cluster", SCHEDULER_OPTIONS),
        ("cluster", OTHER_OPTIONS),
        ("resource", META_ATTRIBUTES),
        ("clone", CLONE_ATTRIBUTES),
        ("clone", RARE_ATTRIBUTES),
    ];
    let options = tables.into_iter().flat_map(|(home, table)| table.iter().map(move |line| (home, line.name, Some(line))));
    let line_of =
        |home, name| ELEMENT_ATTRIBUTES.iter().find(|(of, line)| (*of, line.name) == (home, name)).map(|(_, line)| line);
    let attributes = ELEMENTS
        .into_iter()
        .flat_map(move |home| attributes_of(home).unwrap().map(move |name| (home, name, line_of(home, name))));
    options.chain(attributes).chain(["failure-threshold", "monitor-on-exit"].map(|name| ("op_meta", name, None)))
}

fn is_excused(home: &str, name: &str) -> bool {
    let mut listed = NOT_DRAWN.iter().flat_map(|(_, names)| names.split_whitespace());
    listed.any(|word| word == name || word.split_once('/') == Some((home, name)))
        || UNHEEDED_OPTIONS.iter().any(|option| option.name == name)
}

fn values_of(name: &str, line: Option<&KnownOption>) -> &'static [&'static str] {
    match (VALUES.iter().find(|(known, _)| *known == name), line.map(|line| line.accepts)) {
        (Some((_, values)), _) => values,
        (None, Some(Accepts::Boolean)) => &["true", "false"],
        (None, Some(Accepts::Interval)) => &["33s"],
        (None, Some(Accepts::Integer)) => &["1", "2"],
        (None, Some(Accepts::Word(words) | Accepts::ExactWord(words))) => words,
        (None, _) => &[],
    }
}

/// All values but the defaults.
static ALL: LazyLock<Vec<Setting>> = LazyLock::new(|| {
    let drawn = known().filter(|(home, name, _)| !is_excused(home, name));
    let all = drawn.flat_map(|(home, name, line)| {
        // The clone is promotable unless that is drawn.
        let default = if name == "promotable" { Some("true") } else { line.map(|line| line.default) };
        values_of(name, line).iter().filter(move |&&value| Some(value) != default).map(move |value| Setting { home, name, value })
    });
    all.collect()
});

static PAIRS: LazyLock<Vec<[Setting; 2]>> = LazyLock::new(|| {
    let pairs = ALL.iter().enumerate().flat_map(|(at, &one)| ALL[..at].iter().map(move |&other| [one, other]));
    pairs.filter(|[one, other]| !one.competes_with(*other)).collect()
});

impl Setting {
    fn competes_with(self, other: Self) -> bool {
        (self.home, self.name) == (other.home, other.name)
    }
}

/// The settings of a life. Consecutive seeds pass through all pairs of values.
pub fn draw(seed: u64, chance: &mut Rng) -> Vec<Setting> {
    let mut drawn = PAIRS[(seed * STRIDE % PAIRS.len() as u64) as usize].to_vec();
    for &setting in ALL.iter() {
        if chance.u32(..RARITY) == 0 && !drawn.iter().any(|other| other.competes_with(setting)) {
            drawn.push(setting);
        }
    }
    drawn
}

#[test]
fn each_setting_is_drawn_or_excused() {
    let missing = known().filter(|&(home, name, line)| !is_excused(home, name) && values_of(name, line).is_empty());
    let missing: Vec<String> = missing.map(|(home, name, _)| format!("{home}/{name}")).collect();
    assert!(missing.is_empty(), "add these to VALUES or to NOT_DRAWN: {missing:?}");
}

#[test]
fn a_soak_has_each_pair_of_values() {
    let drawn: std::collections::BTreeSet<_> =
        (0..20_000).map(|seed| draw(seed, &mut Rng::with_seed(seed))[..2].to_vec()).collect();
    println!("{} values, {} pairs", ALL.len(), PAIRS.len());
    assert_eq!(drawn.len(), PAIRS.len());
}
