//! Audits of clusters with little room, in which resources follow a primary. The placer and the scheduler both have a say there.
//!
//! A debug build of the audit also compares the end of each scenario by component with that of whole plans, and panics if they differ.

use std::path::Path;
use std::process::Command;

use fastrand::Rng;
use pengine_testing::sample;

/// Whether the cluster comes to rest in all scenarios.
fn comes_to_rest(file: &Path) -> bool {
    let output = Command::new(env!("CARGO_BIN_EXE_pengine")).arg("audit").arg(file).output().unwrap();
    let [text, messages] = [output.stdout, output.stderr].map(|text| String::from_utf8(text).unwrap());
    assert!(text.contains("scenarios"), "{}\n{messages}", std::fs::read_to_string(file).unwrap());
    !text.contains("The cluster never becomes stable")
}

fn random_cluster(seed: u64) -> String {
    let chance = &mut Rng::with_seed(seed);
    let nodes = &["a", "b", "c", "d"][..chance.choice([2, 3, 3, 4]).unwrap()];
    let mut lines = Vec::from_iter(nodes.iter().map(|node| format!("node {node} utilization cpu={}", chance.u8(2..=6))));
    let strategy = chance.choice(["balanced", "utilization", "minimal"]).unwrap();
    let (has_fencing, makes_room) = (chance.u8(..3) > 0, chance.u8(..3) == 0);
    lines.push(format!("property placement-strategy={strategy} fencing-enabled={has_fencing} make-room={makes_room}"));
    lines.push(format!("rsc_defaults resource-stickiness={}", chance.choice([0, 1, 1, 100, 1000]).unwrap()));
    lines.push(format!("primitive fence stonith:fence_x params pcmk_host_list={}", nodes.join(",")));
    let monitors = "op monitor interval=10s role=Promoted op monitor interval=11s role=Unpromoted";
    lines.push(format!("primitive db ocf:x:database {monitors} utilization cpu={}", chance.u8(..=2)));
    lines.push(format!("clone dbs db meta promotable=true{}", if chance.u8(..10) < 3 { " clone-max=2" } else { "" }));
    for name in ["mail", "web", "address", "server"] {
        let (need, priority) = (chance.u8(..=3), if chance.u8(..7) == 0 { chance.u8(1..10) } else { 0 });
        lines.push(format!(
            "primitive {name} ocf:x:service op monitor interval=10s utilization cpu={need} meta priority={priority}"
        ));
    }
    lines.push("group site address server".to_owned());
    let mut services = ["site", "mail", "web"];
    chance.shuffle(&mut services);
    for (index, name) in services.into_iter().enumerate() {
        let score = chance.choice(["inf", "inf", "500", "500", "50", "-500", "-inf"]).unwrap();
        match chance.u8(..5) {
            0..3 => {
                lines.push(format!("colocation with-{name} {score}: {name} dbs:Promoted"));
                lines.extend(chance.bool().then(|| format!("order after-{name} Mandatory: dbs:promote {name}:start")));
            }
            3 if index > 0 => lines.push(format!("colocation with-{name} {score}: {name} {}", services[chance.usize(..index)])),
            _ => {}
        }
    }
    for name in ["site", "mail", "web", "dbs"] {
        let (score, node) = (chance.choice(["50", "50", "200", "-inf"]).unwrap(), chance.choice(nodes).unwrap());
        lines.extend((chance.u8(..3) == 0).then(|| format!("location place-{name} {name} {score}: {node}")));
    }
    lines.join("\n") + "\n"
}

#[test]
fn known_clusters_come_to_rest() {
    for entry in Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/scarce_room").read_dir().unwrap() {
        let file = entry.unwrap().path();
        assert!(comes_to_rest(&file), "{}", file.display());
    }
}

#[test]
fn random_clusters_end_alike_and_come_to_rest() {
    let (count, first) = (sample::count("PENGINE_SCARCE", 200), sample::number_in("PENGINE_SEED").unwrap_or(0));
    let (file, mut looping) = (tempfile::NamedTempFile::new().unwrap(), Vec::new());
    for seed in first..first + count {
        std::fs::write(&file, random_cluster(seed)).unwrap();
        looping.extend((!comes_to_rest(file.path())).then_some(seed));
    }
    assert_eq!(looping, [0; 0], "the clusters with these seeds loop in some scenario");
}

#[test]
fn a_follower_without_room_names_the_node_that_it_needs() {
    let config = "
        node a utilization cpu=4 attributes master-db=100
        node b utilization cpu=1 attributes master-db=50
        node c utilization cpu=4 attributes master-db=10
        property placement-strategy=balanced fencing-enabled=false
        rsc_defaults resource-stickiness=1
        primitive db ocf:x:database op monitor interval=10s role=Promoted op monitor interval=11s role=Unpromoted utilization cpu=1
        clone dbs db meta promotable=true
        primitive web ocf:x:service op monitor interval=10s utilization cpu=2
        colocation with-web inf: web dbs:Promoted
        location no web -inf: a";
    let file = tempfile::NamedTempFile::new().unwrap();
    std::fs::write(&file, Vec::from_iter(config.lines().map(str::trim)).join("\n")).unwrap();
    let output = Command::new(env!("CARGO_BIN_EXE_pengine")).args(["explain", "web"]).arg(file.path()).output().unwrap();
    let text = String::from_utf8(output.stdout).unwrap();
    assert!(text.contains("web has to run with db on") && !text.contains("No node has room"), "{text}");
}
