//! No answer promises something without naming the condition that the cluster can't count on.

use std::process::Command;

use pengine::history::{Decisions, Moment, Selection, Timeline};
use pengine::{Cib, Settings};

use crate::history_causes::Input;

/// Both outputs of a command that reads this CIB.
fn told(cib: &str, words: &[&str]) -> String {
    let file = tempfile::NamedTempFile::new().unwrap();
    std::fs::write(&file, cib).unwrap();
    let output = Command::new(env!("CARGO_BIN_EXE_pengine")).args(words).arg("-x").arg(file.path()).output().unwrap();
    String::from_utf8([output.stdout, output.stderr].concat()).unwrap()
}

fn unfenced() -> Input {
    Input::healthy().without_member("oak").with_attributes_of_oak(&[("#failed-fencing", "{}")])
}

#[test]
fn each_answer_says_that_a_fencing_has_failed_so_far() {
    let questions: [&[&str]; 6] = [
        &["explain", "shop"],
        &["explain", "elm"],
        &["explain", "oak"],
        &["explain", "--action", "shop_start_0"],
        &["explain", "--expect", "shop on elm"],
        &["report", "--output", "-"],
    ];
    for words in questions {
        let is_said = |input: Input| told(&input.0, words).contains("The fencing of oak has failed so far");
        assert!(is_said(unfenced()) && !is_said(Input::healthy().without_member("oak")), "{words:?}");
    }
}

#[test]
fn only_the_present_tells_how_the_last_fencing_has_ended() {
    let (cib, settings) = (|input: &Input| Cib::parse(input.0.as_str()).unwrap(), Settings::default());
    let saved = [Input::healthy(), unfenced()];
    for (present, mark) in [
        (None, "[outcome unknown]"),
        (Some(unfenced()), "[failed]"),
        (Some(Input::healthy()), "[failed]"),
        (Some(Input::healthy().without_oak()), "[done]"),
    ] {
        let moments = saved.iter().map(|input| ("1".to_owned(), Moment::of(&cib(input), &settings)));
        let timeline = match present {
            Some(present) => Timeline::until_now(moments, cib(&present), &settings),
            None => Timeline::of(moments),
        };
        let news = timeline.news(1, Selection::default(), |at| Some(saved[at].0.clone()));
        let text = Decisions::of(Vec::from_iter(news)).to_text(|_| String::new());
        let first_mark = &text[text.find('[').unwrap()..];
        assert!(text.contains("fence oak") && first_mark.starts_with(mark), "{text}");
    }
}

#[test]
fn nobody_is_told_to_end_the_maintenance_beside_an_unconnected_remote_node() {
    let cib = r#"<cib validate-with="pacemaker-4.0" have-quorum="1" dc-uuid="1"><configuration><crm_config>
        <cluster_property_set id="options"><nvpair id="hold" name="maintenance-mode" value="true"/></cluster_property_set></crm_config>
        <nodes><node id="1" uname="alice"/></nodes><resources><primitive id="power" class="stonith" type="fence_any"/>
        <primitive id="dave" class="ocf" provider="pacemaker" type="remote"/></resources><constraints/></configuration>
        <status><node_state id="1" uname="alice" in_ccm="true" crmd="online" join="member" expected="member"/></status></cib>"#;
    let verdict = pengine_controller::verdict::Verdict::of(
        &Cib::parse(cib).unwrap(),
        &Settings::default(),
        pengine_engine::wanted::Circumstances::default(),
    );
    let remedies: Vec<String> = verdict.problems().filter_map(|issue| Some(issue.remedy.as_ref()?.to_string())).collect();
    assert!(matches!(&remedies[..], [only] if only.contains("the daemon on dave runs")), "{verdict:?}");
    for name in ["dave", "power"] {
        assert!(told(cib, &["explain", name]).contains("fences a node that it can't reach"), "{name}");
    }
}

#[test]
fn a_blocked_resource_is_not_called_stopped_and_is_named_as_the_obstacle() {
    let cluster = crate::practice::Cluster::of(
        "node a\nproperty fencing-enabled=false\nprimitive base ocf:heartbeat:Dummy
         primitive dep ocf:heartbeat:Dummy params practice-fails=stop\norder first Mandatory: base dep\n",
    );
    cluster.run("node online a --wait");
    cluster.run("resource stop base --wait");
    let cib = String::from_utf8(cluster.run("cib query").stdout).unwrap();
    for (words, part) in [
        (&["explain", "--expect", "dep started"][..], "the state of dep on a is unknown"),
        (&["explain", "--action", "base_stop_0"], "dep_stop_0 on a"),
        (&["explain", "dep"], "resource cleanup dep"),
    ] {
        let told = told(&cib, words);
        assert!(told.contains(part), "{told}");
    }
}

#[test]
fn answers_say_that_a_due_fencing_costs_the_quorum() {
    let three = Input::healthy().with("</nodes>", "<node id='3' uname='ash'/></nodes>");
    let requested = three.with_attributes_of_oak(&[("terminate", "true")]);
    for words in [&["explain", "shop"][..], &["explain", "oak"], &["report", "--output", "-"]] {
        let is_said = |input: &Input| told(&input.0, words).contains("too few nodes are left for quorum");
        assert!(is_said(&requested) && !is_said(&three), "{words:?}");
    }
}
