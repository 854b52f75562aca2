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

#[test]
fn an_unmanaged_resource_is_foreseen_to_stop_with_its_guest_unless_that_migrates_live() {
    for can_migrate in [false, true] {
        let cluster = crate::practice::Cluster::of(&format!(
            "node a\nnode b\nproperty fencing-enabled=false\nlocation home vm 10: a
             primitive vm ocf:heartbeat:Dummy meta remote-node=guest allow-migrate={can_migrate}
             primitive inner ocf:heartbeat:Dummy\nlocation inside inner rule -inf: #uname ne guest\n"
        ));
        cluster.run("resource start inner --wait");
        cluster.run("resource unmanage inner --wait");
        let plan = String::from_utf8(cluster.run("resource ban vm a --dry-run").stdout).unwrap();
        let has_row = |action: &str, resource| plan.lines().any(|line| line.split_whitespace().take(2).eq([action, resource]));
        assert_eq!([has_row("Migrate", "vm"), has_row("Stop", "inner")], [can_migrate, !can_migrate], "{plan}");
    }
}

#[test]
fn a_ban_whose_failed_operation_is_gone_is_still_noted() {
    let notes = |count| {
        let input = Input::healthy().with_attributes_of_oak(&[("fail-count-fence#start_0", count)]);
        let circumstances = pengine_engine::wanted::Circumstances::default();
        let verdict =
            pengine_controller::verdict::Verdict::of(&Cib::parse(&input.0).unwrap(), &Settings::default(), circumstances);
        verdict.issues().iter().filter_map(|issue| Some(issue.remedy.as_ref()?.to_string())).collect::<Vec<_>>()
    };
    assert_eq!(notes("INFINITY"), ["pengine resource cleanup fence oak"]);
    assert_eq!(notes("1"), [""; 0]);
}

#[test]
fn a_remote_node_behind_a_resource_is_a_node() {
    let cluster = crate::practice::Cluster::of(
        "node a\nproperty fencing-enabled=false\nprimitive dave ocf:pacemaker:remote\nprimitive erin ocf:pacemaker:remote
         primitive web ocf:heartbeat:Dummy params practice-fails=start\n",
    );
    let told = |words: &str| String::from_utf8(cluster.run(words).stdout).unwrap();
    let has_failed_everywhere = || told("resource cleanup web --dry-run").matches("a probe finds web stopped").count() == 3;
    pengine_testing::wait_for("the failures of web", || has_failed_everywhere().then_some(()));
    let plan = told("resource cleanup web dave --dry-run");
    assert!(plan.contains("a probe finds web stopped on dave") && plan.matches("a probe finds").count() == 1, "{plan}");
    assert!(cluster.run("resource cleanup erin dave --dry-run").status.success());
}

#[test]
fn the_restart_of_a_primary_may_interrupt_what_runs_with_it() {
    let cluster = crate::practice::Cluster::of(
        "node a\nnode b\nproperty fencing-enabled=false\nprimitive db ocf:pacemaker:Stateful\nclone dbs db meta promotable=true
         location home dbs role=Promoted 100: a\nprimitive ip ocf:heartbeat:Dummy\ncolocation with-db inf: ip dbs:Promoted\n",
    );
    cluster.run("resource start ip --wait");
    let refusal = String::from_utf8(cluster.run("resource restart db a --no-interruption").stderr).unwrap();
    assert!(refusal.contains("would interrupt ip"), "{refusal}");
    assert!(cluster.run("resource restart db b --no-interruption").status.success());
}

#[test]
fn the_containers_and_nodes_of_a_bundle_are_its_own_parts() {
    let cluster = crate::practice::Cluster::of(
        "node a\nnode b\nproperty fencing-enabled=false\nprimitive web ocf:heartbeat:Dummy
         bundle box podman image=web replicas=2 network control-port=3123 primitive web\n",
    );
    for line in ["resource start box --wait", "node standby box-1 --wait", "node online box-1 --wait"] {
        let output = cluster.run(line);
        assert!(output.status.success(), "{line}: {output:?}");
    }
    let refusal = String::from_utf8(cluster.run("node standby a --no-interruption").stderr).unwrap();
    assert!(refusal.contains("stop box-podman-"), "{refusal}");
    let output = cluster.run("resource stop box --no-interruption --wait");
    assert!(output.status.success(), "{output:?}");
}

#[test]
fn a_plan_that_needs_an_unconnected_remote_node_says_so() {
    let cluster = crate::practice::Cluster::of(
        "node a\nproperty fencing-enabled=false\nprimitive dave ocf:pacemaker:remote meta target-role=Stopped
         primitive web ocf:heartbeat:Dummy\nlocation there web 100: dave\n",
    );
    let told = |words: &str| String::from_utf8(cluster.run(words).stdout).unwrap();
    told("resource start web --wait");
    assert!(!told("resource stop web --dry-run").contains("dave"));
    let plan = told("resource start dave --dry-run");
    assert!(plan.contains("only if the cluster can connect to dave."), "{plan}");
    let effect = told("resource start dave");
    assert!(
        effect.starts_with("web moves from a to dave") && effect.contains("only if the cluster can connect to dave"),
        "{effect}"
    );
}
