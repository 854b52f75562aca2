//! The functions that fuzzers and random tests call with any bytes. None may panic, hang or need unlimited memory.

use std::path::Path;
use std::str;

use pengine::cib::{EditableCib, Escaped};
use pengine::crm_language::pasted::{ForeignText, is_lone_configuration, tidy, whole_cib};
use pengine::crm_language::{LoadMode, LoadOptions, WriteOptions, load, write};
use pengine::simulate::{SessionOptions, simulate};
use pengine::transition::DotOptions;
use pengine::{Cib, Settings, Severity, schedule};
use pengine_controller::scenario::{Files, Verdict};
use pengine_host::pacemaker::Report;

use crate::REAL_NOW;

/// A function that takes any bytes.
pub type Entry = fn(&[u8]);

/// All functions, with their names.
pub const ENTRIES: [(&str, Entry); 8] = [
    ("parse", parse),
    ("rules", rules),
    ("dates", dates),
    ("run", run),
    ("language", language),
    ("archive", archive),
    ("pasted", pasted),
    ("scenario", scenario),
];

/// Reads the bytes as a CIB with both readers of XML, writes the CIB, and reads it again.
///
/// # Panics
///
/// If the readers disagree, or if the second CIB differs from the first one.
pub fn parse(data: &[u8]) {
    compare_readers(data);
    let Some(cib) = document(data) else { return };
    let written = cib.to_xml();
    let again = Cib::parse(written.as_str()).map(|cib| cib.to_xml());
    assert_eq!(again.as_deref(), Ok(written.as_str()), "the CIB changes when it is written and read again");
}

/// Ordinary documents have a reader of their own. A processing instruction at the end leaves the same document to the other one.
fn compare_readers(data: &[u8]) {
    let Ok(text) = str::from_utf8(data) else { return };
    if text.rsplit_once("<?").is_some_and(|(_, rest)| !rest.contains("?>")) {
        // The instruction would end this one.
        return;
    }
    let read = |text: &str| Cib::parse(text).ok().map(|cib| cib.to_xml());
    assert_eq!(read(text), read(&format!("{text}<?end?>")), "the readers of XML disagree");
}

/// Plans a cluster with a rule that contains the bytes.
pub fn rules(data: &[u8]) {
    let Ok(conditions) = str::from_utf8(data) else { return };
    plan(&with_rule(conditions, "10s"));
}

/// Plans a cluster that has the bytes in place of each date, time and duration.
pub fn dates(data: &[u8]) {
    let Ok(text) = str::from_utf8(data) else { return };
    let date = Escaped(text);
    let conditions = format!(
        "<date_expression id='after' operation='gt' start='{date}'/>\
         <date_expression id='within' operation='in_range' start='{date}' end='{date}'><duration id='long' hours='{date}' \
         months='{date}'/></date_expression>\
         <date_expression id='spec' operation='date_spec'><date_spec id='when' hours='{date}' weekdays='{date}' years='{date}'/>\
         </date_expression>"
    );
    plan(&with_rule(&conditions, &date.to_string()));
    let options = SessionOptions { datetime: Some(text.to_owned()), real_now: REAL_NOW, ..SessionOptions::default() };
    if let Ok(cib) = Cib::parse(with_rule("", "10s")) {
        let _ = simulate(cib, &options);
    }
}

/// Reads the bytes as a text in the configuration language, writes the configuration, and reads that text again.
///
/// # Panics
///
/// If the second configuration differs from the first one.
pub fn language(data: &[u8]) {
    let Ok(text) = str::from_utf8(data) else { return };
    let mut cib = EditableCib::empty("pacemaker-4.0");
    if load(&mut cib, text, &LoadOptions::new(LoadMode::Replace)).is_err() {
        return;
    }
    let written = write(&cib, &WriteOptions::default());
    let mut again = EditableCib::empty("pacemaker-4.0");
    let result = load(&mut again, &written, &LoadOptions::new(LoadMode::Replace));
    assert!(result.is_ok(), "a written configuration can't be read again: {result:?}\n{written}");
    assert_eq!(write(&again, &WriteOptions::default()), written, "a configuration changes when it is written and read again");
}

/// Reads the bytes as a packed report, and unpacks the saved inputs in it.
pub fn archive(data: &[u8]) {
    for input in Report::of_archive(data, Path::new("report")).unwrap_or_default().inputs {
        let _ = input.text();
    }
}

/// Reads the bytes as a text that somebody has pasted.
///
/// # Panics
///
/// If tidying moves a line that it keeps, or changes a CIB that can be read as it is.
pub fn pasted(data: &[u8]) {
    let Ok(text) = pengine_host::files::text(data) else { return };
    let tidied = tidy(text.clone());
    let keeps_ends = !tidied.starts_with("<?") && !text.contains('\x1b');
    for (before, after) in text.lines().zip(tidied.lines()).filter(|_| keeps_ends) {
        assert!(before.ends_with(after), "tidying has made '{after}' of '{before}'");
    }
    assert!(tidied == text || Cib::parse(text).is_err(), "tidying has changed a CIB");
    let _ = ForeignText::of(&tidied);
    if is_lone_configuration(&tidied) {
        let _ = EditableCib::parse(&whole_cib(&tidied));
    }
    language(tidied.as_bytes());
}

/// The cluster of all scenarios, whatever file they name.
struct SmallCluster;

impl Files for SmallCluster {
    fn cluster(&self, _: &str) -> Result<Cib, String> {
        Cib::parse(with_rule("<expression id='e' attribute='site' operation='defined'/>", "1h"))
            .map_err(|error| error.to_string())
    }

    fn commands(&self, name: &str) -> Result<String, String> {
        Ok(name.to_owned())
    }
}

/// Reads the bytes as a scenario, and runs it. A wait may rightly take long, so a scenario with one is only read.
///
/// # Panics
///
/// If an objection points at no part of the text, or if a scenario passes without an expectation.
pub fn scenario(data: &[u8]) {
    let Ok(text) = str::from_utf8(data) else { return };
    let text = if text.contains("wait") { format!("{text}\n\ncluster second") } else { text.to_owned() };
    let objections = match pengine_controller::scenario::run(&text, &SmallCluster) {
        Verdict::Passed => return assert!(text.contains("expect"), "a scenario without an expectation has passed"),
        Verdict::Failed(objection) => vec![objection],
        Verdict::Invalid(objections) => objections,
    };
    assert!(!objections.is_empty() && objections.iter().all(|at| text.get(at.span.clone()).is_some()), "{objections:?}");
}

/// Simulates the bytes as a CIB, with all outputs.
pub fn run(data: &[u8]) {
    let Some(cib) = document(data) else { return };
    let options = SessionOptions {
        process: true,
        execute: true,
        show_attributes: true,
        show_failcounts: true,
        show_scores: true,
        show_utilization: true,
        graph: true,
        dot: Some(DotOptions { all_actions: true, numbers: true }),
        diagnostics: Some(Severity::Info),
        real_now: REAL_NOW,
        ..SessionOptions::default()
    };
    let _ = simulate(cib, &options);
}

fn document(data: &[u8]) -> Option<Cib> {
    Cib::parse(str::from_utf8(data).ok()?).ok()
}

/// A small cluster with a rule for the place of a resource and for the cluster options.
fn with_rule(conditions: &str, interval: &str) -> String {
    format!(
        "<cib validate-with='pacemaker-4.0' crm_feature_set='3.20.5' have-quorum='1'><configuration><crm_config>\
         <cluster_property_set id='options'><rule id='when'>{conditions}</rule><nvpair id='stickiness' name='fencing-enabled' \
         value='false'/></cluster_property_set></crm_config><nodes><node id='1' uname='alice'><instance_attributes id='attributes'>\
         <nvpair id='site' name='site' value='north'/></instance_attributes></node><node id='2' uname='bob'/></nodes><resources>\
         <primitive id='web' class='ocf' provider='heartbeat' type='apache'><operations><op id='watch' name='monitor' interval='{interval}' \
         timeout='{interval}'/></operations></primitive></resources><constraints><rsc_location id='home' rsc='web'><rule id='where' score='100'>{conditions}\
         </rule></rsc_location></constraints></configuration><status><node_state id='1' uname='alice' in_ccm='1' crmd='1' \
         join='member' expected='member'/></status></cib>"
    )
}

fn plan(text: &str) {
    if let Ok(cib) = Cib::parse(text) {
        let _ = schedule(&cib, &Settings { now: REAL_NOW, ..Settings::default() }).graph();
    }
}
