//! Controllers that releases have saved are restored, and carry on as they did in their release.
//!
//! Each directory `by-COMMIT` has two files for each of the [`situations`]: the saved bytes, and a record. The record says what the
//! machines were running, what the release knew after restoring the bytes, and what it did then.

mod formats;
mod situations;

use std::fs;
use std::path::{Path, PathBuf};

use pengine::config::secs;
use pengine_controller::{Change, Controller, Job, Outcome, Time};

use pengine_test_world::{Machines, World};

const DIRECTORY: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/saved");

fn entries(directory: &Path) -> impl Iterator<Item = PathBuf> + use<> {
    fs::read_dir(directory).unwrap().map(|entry| entry.unwrap().path())
}

/// The first lines of a record.
fn describe_machines(machines: &Machines) -> Vec<String> {
    let role = |found: &Outcome| if *found == Outcome::Promoted { "promoted" } else { "running" };
    let active = machines.active.iter().map(|((resource, node), found)| format!("{} {resource} {node}", role(found)));
    active.chain(machines.broken.iter().map(|work| format!("broken {work}"))).collect()
}

fn machines_of(record: &str) -> Machines {
    let mut machines = Machines::default();
    for (kind, rest) in record.lines().take_while(|line| !line.is_empty()).filter_map(|line| line.split_once(' ')) {
        if kind == "broken" {
            machines.broken.insert(rest.to_owned());
        } else {
            let (resource, node) = rest.split_once(' ').unwrap();
            let found = if kind == "promoted" { Outcome::Promoted } else { Outcome::Running };
            machines.active.insert((resource.to_owned(), node.to_owned()), found);
        }
    }
    machines
}

fn describe_cluster(cluster: &Controller) -> Vec<String> {
    let status = cluster.status();
    let mut lines = vec![format!("quorum: {}, waiting change: {}", status.quorum, cluster.has_waiting_change())];
    for node in &status.nodes {
        lines.push(format!("node {}: {:?}, standby: {}", node.name, node.state, node.standby));
    }
    for resource in &status.resources {
        let instances = resource.instances.iter().map(|instance| {
            let flags = [(instance.promoted, " promoted"), (instance.failed, " failed")];
            flags.iter().filter(|(is_set, _)| *is_set).fold(instance.node.clone(), |text, (_, flag)| text + flag)
        });
        lines.push(format!("resource {}: {:?}", resource.name, instances.collect::<Vec<_>>()));
    }
    for element in cluster.cib().section("status").unwrap().descendants() {
        let attribute = |name| element.attr(name).unwrap_or_default();
        match element.name() {
            "ticket_state" => lines.push(format!("ticket {}: {}", attribute("id"), attribute("granted"))),
            "nvpair" if ["fail-count-", "master-"].iter().any(|start| attribute("name").starts_with(start)) => {
                lines.push(format!("{} = {}", attribute("id"), attribute("value")));
            }
            _ => {}
        }
    }
    lines
}

/// Restores a controller, and lets it go on. Returns the record.
fn carry_on(saved: &[u8], machines: Machines) -> String {
    let now = Time::from_secs(1_700_003_600);
    let mut world = World { jobs: 0, cluster: Controller::restore(saved, now).unwrap(), now, machines };
    let mut parts = vec![describe_machines(&world.machines), describe_cluster(&world.cluster)];

    let open: Vec<Job> = world.cluster.open_jobs().cloned().collect();
    let mut pending: Vec<String> = open.iter().map(|job| format!("open: {job}")).collect();
    pending.push(format!("notices: {}", world.notices().len()));
    let timeout = world.cluster.poll_timeout();
    pending.push(format!("seconds to the next timeout: {:?}", (0..3600).find(|&wait| timeout <= Some(now + secs(wait)))));
    parts.push(pending);

    for job in &open {
        world.finish(job);
    }
    parts.extend([world.run_for(secs(100)), describe_cluster(&world.cluster)]);
    world.cluster.apply(world.now, Change::standby("a", true)).unwrap();
    parts.extend([world.run_for(secs(10)), describe_cluster(&world.cluster)]);
    parts.iter().map(|lines| lines.iter().flat_map(|line| [line, "\n"]).collect()).collect::<Vec<String>>().join("\n")
}

#[test]
fn a_controller_of_a_release_carries_on_as_it_did_there() {
    let releases = entries(Path::new(DIRECTORY)).filter(|path| path.is_dir());
    let files: Vec<_> =
        releases.flat_map(|release| entries(&release)).filter(|file| file.extension().unwrap() == "bin").collect();
    assert!(!files.is_empty());
    for file in files {
        println!("{}", file.display());
        let record = fs::read_to_string(file.with_extension("txt")).unwrap();
        let today = carry_on(&fs::read(&file).unwrap(), machines_of(&record));
        assert!(today == record, "the release did this:\n{record}\nbut this version does this:\n{today}");
    }
}

#[test]
#[ignore = "writes the files of a release into tests/saved/by-new"]
fn write_the_files_of_this_version() {
    let directory = Path::new(DIRECTORY).join("by-new");
    fs::create_dir_all(&directory).unwrap();
    for (name, situation) in situations::ALL {
        let World { cluster, machines, .. } = situation();
        let saved = cluster.save();
        fs::write(directory.join(format!("{name}.txt")), carry_on(&saved, Machines { log: Vec::new(), ..machines })).unwrap();
        fs::write(directory.join(format!("{name}.bin")), saved).unwrap();
    }
}
