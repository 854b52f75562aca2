//! Compares which configurations the controller refuses with those that the installed `cibadmin` refuses.

use std::collections::BTreeMap;
use std::fs;
use std::process::{Command, Stdio};

use fastrand::Rng;
use pengine::Cib;
use pengine::cib::{EditableCib, ElementId, ElementRef};
use pengine_control::{Change, CibChange, Refusal, Request, RequestOptions};
use pengine_controller::core::{Address, Call, Core, CoreInput, CoreOutput, Now, RequestId, Settings};
use pengine_testing::needs;
use pengine_tests::{REAL_NOW, recorded_cases};

/// How many configurations are damaged, unless `PENGINE_DAMAGED` says it.
const DAMAGED: usize = 150;

const EMPTY: &str = r#"<cib validate-with="pacemaker-3.9" admin_epoch="0" epoch="0" num_updates="0">
    <configuration><crm_config/><nodes/><resources/><constraints/></configuration><status/></cib>"#;
const WHOLE: &str = include_str!("validation.xml");

/// The errors for which we refuse what `cibadmin` accepts, each with the reason.
const STRICTER: [(&str, &str); 3] = [
    ("for the option fencing-action", "the cluster would reboot a node that should stay off"),
    ("is not a valid timeout", "the cluster would use 20 seconds"),
    ("a stop operation can't have on-fail=stop", "the cluster would fence the node, or block the resource"),
];

/// Why the controller refuses a configuration that `cibadmin` of our own sends.
fn our_refusal(xml: &str) -> Option<String> {
    let (node, now) = ("a".to_owned(), Now { monotonic_ms: 0, epoch_s: REAL_NOW });
    let settings = Settings { node, node_id: "1".to_owned(), node_limit: 0, run_id: "run".to_owned(), has_cluster: true };
    let mut core = Core::new(settings, &Cib::parse(EMPTY).unwrap(), now).unwrap();
    let request = Request::Change { change: Change::Cib(CibChange::Replace { xml: xml.to_owned(), base: None }), dry_run: false };
    let mut options = RequestOptions::default();
    (options.without_quorum, options.lenient) = (true, true);
    let call = CoreInput::Call(Address::of(RequestId(1)), Box::new(Call::of_request(request, options)));
    core.react(now, call).into_iter().find_map(|output| match output {
        CoreOutput::Answer(_, answer) => Some(Refusal::from(answer.refusal()?).to_string()),
        _ => None,
    })
}

fn cibadmin_accepts(xml: &str) -> bool {
    let folder = tempfile::tempdir().unwrap();
    let [present, new] = [("present.xml", EMPTY), ("new.xml", xml)].map(|(name, text)| {
        fs::write(folder.path().join(name), text).unwrap();
        folder.path().join(name)
    });
    let mut command = Command::new("cibadmin");
    command.args(["--replace", "--xml-file"]).arg(new).env("CIB_file", present).stdout(Stdio::null()).stderr(Stdio::null());
    command.status().unwrap().success()
}

fn misspelled(word: &str, chance: &mut Rng) -> String {
    let mut letters: Vec<char> = word.chars().collect();
    let at = chance.usize(..letters.len().max(1));
    match chance.u8(..4) {
        0 if letters.len() > 1 => drop(letters.remove(at)),
        1 if !letters.is_empty() => letters[at] = letters[at].to_ascii_uppercase(),
        _ => letters.insert(at, chance.lowercase()),
    }
    letters.into_iter().collect()
}

/// A configuration with one random mistake, and what that is.
fn damaged(chance: &mut Rng) -> (String, String) {
    let mut cib = EditableCib::parse(WHOLE).unwrap();
    let all: Vec<ElementId> =
        cib.root().child("configuration").unwrap().descendants().skip(1).map(ElementRef::element_id).collect();
    let (element, other) = (*chance.choice(&all).unwrap(), *chance.choice(&all).unwrap());
    let own = |element: ElementRef<'_>, chance: &mut Rng| {
        chance.choice(element.attributes().collect::<Vec<_>>()).map(|(name, value)| (name.to_owned(), value.to_owned()))
    };
    let (attribute, foreign) = (own(cib.element(element), chance), own(cib.element(other), chance));
    let (name, parent) = (cib.element(element).name().to_owned(), cib.element(element).parent().unwrap().element_id());
    let place = format!("<{name}> {:?}", cib.element(element).id());
    let is_inside = cib.element(element).descendants().any(|part| part.element_id() == other);
    let (tree, kind) = (cib.tree_mut(), chance.u8(..10));
    match (kind, &attribute, &foreign) {
        (0, Some((key, _)), _) => tree.unset(element, key),
        (1, Some((key, _)), _) => tree.rename_attribute(element, key, &misspelled(key, chance)),
        (2 | 3, Some((key, value)), _) => tree.set(element, key, &misspelled(value, chance)),
        (4, Some((key, _)), _) => tree.set(element, key, chance.choice(["", "a b", "-1", "1.5", "0", "yes"]).unwrap()),
        (5, _, Some((key, value))) => tree.set(element, key, value),
        (6, ..) => tree.remove(element),
        (7, ..) => drop(tree.duplicate(element, parent)),
        (8, ..) if !is_inside => tree.move_to(element, other),
        _ => tree.rename(element, &misspelled(&name, chance)),
    }
    (cib.to_xml(), format!("mistake {kind} in {place} with {attribute:?} and {foreign:?}"))
}

#[test]
fn we_refuse_each_damaged_configuration_that_cibadmin_refuses() {
    needs::programs(&["cibadmin"]);
    assert_eq!((cibadmin_accepts(WHOLE), our_refusal(WHOLE)), (true, None));
    let count = std::env::var("PENGINE_DAMAGED").map_or(DAMAGED, |text| text.parse().unwrap());
    let mut chance = Rng::with_seed(1);
    let accepted: Vec<(String, String)> =
        (0..count).map(|_| damaged(&mut chance)).filter(|(xml, _)| our_refusal(xml).is_none()).collect();
    assert!(!accepted.is_empty() && accepted.len() < count / 2, "we accept {} of {count}", accepted.len());
    let missed: Vec<&String> = accepted.iter().filter(|(xml, _)| !cibadmin_accepts(xml)).map(|(_, mistake)| mistake).collect();
    assert!(missed.is_empty(), "{missed:#?}");
}

#[test]
fn we_refuse_a_recorded_input_that_cibadmin_accepts_only_for_a_listed_reason() {
    needs::programs(&["cibadmin"]);
    let mut counts: BTreeMap<&str, usize> = BTreeMap::new();
    let mut others = Vec::new();
    let mut files: Vec<_> = fs::read_dir(recorded_cases().join("xml")).unwrap().map(|file| file.unwrap().path()).collect();
    files.sort();
    for path in files.into_iter().step_by(pengine_testing::sample::step()) {
        let xml = fs::read_to_string(&path).unwrap();
        let Some(refusal) = our_refusal(&xml).filter(|_| cibadmin_accepts(&xml)) else { continue };
        println!("{}: {refusal}", path.display());
        match STRICTER.iter().find(|(error, _)| refusal.contains(error)) {
            Some((_, reason)) => *counts.entry(reason).or_default() += 1,
            None => others.push(format!("{}: {refusal}", path.display())),
        }
    }
    println!("{counts:#?}");
    assert!(others.is_empty(), "{others:#?}");
}
