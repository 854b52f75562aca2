//! `cibadmin` and `crm_diff` on files.
#![allow(clippy::unwrap_used)]

use std::ffi::OsString;
use std::path::PathBuf;

use crate::{Environment, ToolOutput, answer};

const CIB: &str = r#"<cib validate-with="pacemaker-4.0" admin_epoch="0" epoch="12" num_updates="30">
  <configuration>
    <crm_config/>
    <nodes/>
    <resources>
      <primitive id="ip" class="ocf" provider="heartbeat" type="IPaddr2"/>
    </resources>
    <constraints>
      <rsc_order id="db-then-ip" first="db" then="ip"/>
      <rsc_location id="home" rsc="ip" node="a/b" score="5"/>
    </constraints>
  </configuration>
  <status/>
</cib>
"#;

/// A folder with a CIB that tools work on.
struct Place(tempfile::TempDir);

impl Place {
    fn new() -> Self {
        let place = Self(tempfile::tempdir().unwrap());
        std::fs::write(place.file("cib.xml"), CIB).unwrap();
        place
    }

    fn file(&self, name: &str) -> PathBuf {
        self.0.path().join(name)
    }

    fn text(&self) -> String {
        std::fs::read_to_string(self.file("cib.xml")).unwrap()
    }

    fn run(&self, words: &[&str]) -> ToolOutput {
        let words: Vec<OsString> = words.iter().map(OsString::from).collect();
        answer(&words, &Environment { cib_file: Some(self.file("cib.xml")), ..Environment::default() }).unwrap()
    }

    /// The exit status of a change of the constraints, which need not be valid.
    fn change(&self, task: &str, xml: &str) -> u8 {
        self.run(&["cibadmin", task, "-f", "-o", "constraints", "-X", xml]).status
    }
}

#[test]
fn elements_are_created_changed_replaced_and_deleted() {
    let place = Place::new();
    let fence = |node: &str| {
        format!(r#"<rsc_location id="fence" rsc="db"><rule id="r" score="-INFINITY" extra="{node}"/></rsc_location>"#)
    };
    assert_eq!(place.change("--replace", &fence("a")), 105);
    assert_eq!(place.change("--create", &fence("a")), 0);
    assert_eq!(place.change("--create", &fence("a")), 108);
    assert!(place.text().contains(r#"extra="a""#) && place.text().contains(r#"epoch="13" num_updates="0""#), "{}", place.text());
    assert_eq!(place.change("--replace", &fence("b")), 0);
    assert!(place.text().contains(r#"extra="b""#) && !place.text().contains(r#"extra="a""#));
    assert_eq!(place.change("--modify", r#"<rsc_location id="home" score="7"/>"#), 0);
    assert!(place.text().contains(r#"<rsc_location id="home" rsc="ip" node="a/b" score="7"/>"#), "{}", place.text());
    assert_eq!(place.change("--modify", r#"<rsc_location id="new" rsc="ip"/>"#), 105);
    assert_eq!(
        place.run(&["cibadmin", "-M", "-cf", "-o", "constraints", "-X", r#"<rsc_location id="new" rsc="ip"/>"#]).status,
        0
    );
    // Another element of that id is not meant.
    assert_eq!(place.run(&["cibadmin", "-D", "-X", r#"<rsc_location id="new" rsc="other"/>"#]).status, 0);
    assert!(place.text().contains(r#"id="new""#));
    assert_eq!(place.run(&["cibadmin", "-D", "-X", r#"<rsc_location id="new" rsc="ip"/>"#]).status, 0);
    assert!(!place.text().contains(r#"id="new""#));
    assert_eq!(place.run(&["cibadmin", "--delete-all", "--xpath", "//constraints/*"]).status, 107);
    assert!(place.text().contains(r#"id="home""#));
    assert_eq!(place.run(&["cibadmin", "--delete-all", "--force", "--xpath", "//constraints/*"]).status, 0);
    assert!(place.text().contains("<constraints/>"), "{}", place.text());
}

#[test]
fn unsupported_commands_are_refused() {
    let place = Place::new();
    for words in [
        &["cibadmin", "-C", "-X", r#"<rsc_location id="new" rsc="ip"/>"#][..],
        &["cibadmin", "-D", "-X", "<cib/>"],
        &["cibadmin", "-M", "-X", r#"<status/>"#],
        &["cibadmin", "-D", "--xpath", "//constraints"],
        &["cibadmin", "-D", "-o", "constraints"],
        &["cibadmin", "-Q", "--xpath", "//["],
        &["stonith_admin", "--reboot", "a"],
    ] {
        assert_eq!(place.run(words).status, 64, "{words:?}");
        assert_eq!(place.text(), CIB, "{words:?}");
    }
}

#[test]
fn selected_elements_have_lines_of_their_own() {
    let place = Place::new();
    let query = |words: &[&str]| {
        let outcome = place.run(&[&["cibadmin", "-Q"], words].concat());
        (outcome.status, outcome.out)
    };
    let (location, order) =
        (r#"<rsc_location id="home" rsc="ip" node="a/b" score="5"/>"#, r#"<rsc_order id="db-then-ip" first="db" then="ip"/>"#);
    assert_eq!(query(&["--xpath", "//rsc_location"]), (0, format!("{location}\n")));
    assert_eq!(query(&["--xpath", "//rsc_location/@score"]), (0, format!("{location}\n")));
    let both = format!("<xpath-query>\n  {order}\n  {location}\n</xpath-query>\n");
    assert_eq!(query(&["--xpath", "//constraints/*"]), (0, both));
    assert_eq!(query(&["--xpath", "//nvpair"]).0, 105);
    let path = "/cib/configuration/constraints/rsc_location[@id='home']\n".to_owned();
    assert_eq!(query(&["-e", "--xpath", "//*[@node='a/b']"]), (0, path));
    assert_eq!(query(&["-n", "-o", "constraints"]), (0, "<constraints/>\n".to_owned()));
}

#[test]
fn a_difference_leads_from_one_version_to_the_other() {
    let place = Place::new();
    std::fs::write(place.file("old.xml"), CIB).unwrap();
    place.change("--create", r#"<rsc_location id="fence" rsc="db" node="b" score="-1"/>"#);
    place.run(&["cibadmin", "-D", "-X", r#"<rsc_order id="db-then-ip"/>"#]);
    let new = place.text();
    let (old_path, new_path) = (place.file("old.xml"), place.file("cib.xml"));
    let diff = |a: &PathBuf, b: &PathBuf| place.run(&["crm_diff", "-o", a.to_str().unwrap(), "-n", b.to_str().unwrap()]);
    let patch = diff(&old_path, &new_path);
    assert_eq!((patch.status, patch.err.as_str()), (1, ""));
    assert_eq!(diff(&old_path, &old_path), ToolOutput::default());

    assert_eq!(place.run(&["cibadmin", "--patch", "-X", &patch.out]).status, 103);
    std::fs::copy(&old_path, &new_path).unwrap();
    assert_eq!(place.run(&["cibadmin", "--patch", "-X", &patch.out]), ToolOutput::default());
    let configuration = |text: &str| text.split_once("<configuration>").unwrap().1.to_owned();
    assert_eq!(configuration(&place.text()), configuration(&new));
}

#[test]
fn patches_of_the_real_tool_are_understood() {
    let place = Place::new();
    let patch = r#"<diff format="2">
      <version><source admin_epoch="0" epoch="12" num_updates="30"/><target admin_epoch="0" epoch="13" num_updates="0"/></version>
      <change operation="modify" path="/cib"><change-list><change-attr name="epoch" operation="set" value="13"/></change-list></change>
      <change operation="modify" path="/cib/configuration/constraints/rsc_location[@id='home']"><change-list>
        <change-attr name="node" operation="set" value="c"/><change-attr name="score" operation="unset"/>
      </change-list></change>
      <change operation="move" path="/cib/configuration/constraints/rsc_location[@id='home']" position="0"/>
      <change operation="create" path="/cib/configuration/constraints" position="1"><rsc_location id="x" rsc="ip"/></change>
    </diff>"#;
    assert_eq!(place.run(&["cibadmin", "--patch", "-X", patch]).status, 78);
    assert_eq!(place.run(&["cibadmin", "--patch", "--force", "-X", patch]), ToolOutput::default());
    let constraints = "    <constraints>\n      <rsc_location id=\"home\" rsc=\"ip\" node=\"c\"/>\n      <rsc_location id=\"x\" rsc=\"ip\"/>\n      \
                       <rsc_order id=\"db-then-ip\" first=\"db\" then=\"ip\"/>\n";
    assert!(place.text().contains(constraints), "{}", place.text());
}

#[test]
fn a_replacement_changes_nothing_outside_its_scope() {
    let place = Place::new();
    let other = CIB.replace("IPaddr2", "Dummy").replace(r#"score="5""#, r#"score="6""#);
    assert_eq!(place.change("--replace", &other), 0);
    let replaced = place.text();
    assert!(replaced.contains("IPaddr2") && replaced.contains(r#"score="6""#), "{replaced}");
    for outside in ["<resources/>", "<configuration/>", r#"<primitive id="ip"/>"#, "<cib><configuration/></cib>"] {
        assert_eq!(place.change("--replace", outside), 105, "{outside}");
    }
    assert_eq!(place.run(&["cibadmin", "--replace", "--scope", "status", "-X", &other]).status, 64);
    assert_eq!(place.text(), replaced);
    assert_eq!(place.run(&["cibadmin", "--replace", "--scope", "configuration", "-X", &other]).status, 0);
    assert!(place.text().contains("Dummy"));
}

#[test]
fn a_patch_leads_from_any_document_to_any_other() {
    fn random(numbers: &mut fastrand::Rng, depth: u32) -> String {
        let mut ids =
            ["a", "b", "c", "d", ""].map(|id| if id.is_empty() { String::new() } else { format!(r#" id="{id}""#) }).to_vec();
        ids.extend((depth > 2).then(String::new));
        numbers.shuffle(&mut ids);
        ids.truncate(if depth > 4 { 0 } else { numbers.usize(..=ids.len()) });
        let comment = if depth > 3 && numbers.u8(..9) == 0 { "<!-- a note -->" } else { "" };
        let child = |id: &String| {
            format!(
                "{comment}<e{id}{}>{}</e>",
                ["", r#" v="1""#, r#" v="&lt;2""#][numbers.usize(..3)],
                random(numbers, depth + 1)
            )
        };
        ids.iter().map(child).collect()
    }
    let (place, mut numbers) = (Place::new(), fastrand::Rng::with_seed(1));
    for _ in 0..200 {
        let [old, new] = [(); 2].map(|()| format!("<top>{}</top>", random(&mut numbers, 0)));
        let patch = place.run(&["crm_diff", "-u", "-O", &old, "-N", &new]).out;
        std::fs::write(place.file("patch"), if patch.is_empty() { r#"<diff format="2"/>"# } else { &patch }).unwrap();
        let patched = place.run(&["crm_diff", "-O", &old, "-p", place.file("patch").to_str().unwrap()]);
        assert_eq!(
            patched.out,
            pengine::cib::write_xml(super::top_of(&super::fragment(&new).unwrap())),
            "{old}\n{patch}\n{}",
            patched.err
        );
    }
}

#[test]
fn a_patch_without_versions_keeps_what_others_have_changed() {
    let place = Place::new();
    let patch = place.run(&["crm_diff", "-u", "-O", CIB, "-N", &CIB.replace(r#"score="5""#, r#"score="6""#)]).out;
    assert_eq!(place.change("--modify", r#"<rsc_location id="home" node="c"/>"#), 0);
    assert_eq!(place.run(&["cibadmin", "--patch", "-X", &patch]).status, 0);
    assert_eq!(place.change("--modify", r#"<rsc_location id="home" score="score+=4"/>"#), 0);
    assert!(place.text().contains(r#"node="c" score="10""#), "{}", place.text());
}

#[test]
fn a_caller_that_holds_the_file_open_sees_the_change_and_its_own_schema() {
    let place = Place::new();
    let old = CIB.replace("4.0", "3.5").replace("<nodes/>", r#"<nodes><node id="1" uname="a"/></nodes>"#);
    std::fs::write(place.file("cib.xml"), old).unwrap();
    let open = std::fs::File::open(place.file("cib.xml")).unwrap();
    for line in [
        "crm_resource -B -r ip -N a",
        "crm_standby -N a -v on",
        "crm_attribute -N a -l reboot -n room -v 7",
        "crm_ticket -t north -g -f",
    ] {
        assert_eq!(place.run(&line.split(' ').collect::<Vec<_>>()), ToolOutput::default(), "{line}");
    }
    let text = std::io::read_to_string(open).unwrap();
    for part in
        ["pacemaker-3.5", "cli-ban-ip-on-a", r#"name="standby" value="on""#, r#"name="room" value="7""#, r#"granted="true""#]
    {
        assert!(text.contains(part), "{part}: {text}");
    }
}

#[test]
fn only_constraints_whose_time_is_over_are_cleared_as_expired() {
    let place = Place::new();
    for (node, end) in [("a", "2001-01-01"), ("b", "2999-01-01")] {
        let rule =
            format!(r#"<rule id="r{node}" score="-INFINITY"><date_expression id="d{node}" operation="lt" end="{end}"/></rule>"#);
        assert_eq!(
            place.change("--create", &format!(r#"<rsc_location id="cli-ban-ip-on-{node}" rsc="ip">{rule}</rsc_location>"#)),
            0
        );
    }
    assert_eq!(["ra", "rb", "rc"].map(|rule| place.run(&["crm_rule", "-c", "-r", rule]).status), [110, 0, 105]);
    assert_eq!(place.run(&["crm_resource", "--clear", "--expired"]).status, 0);
    assert_eq!(["ip-on-a", "ip-on-b"].map(|id| place.text().contains(id)), [false, true]);
}
