//! The layers of the code. A crate uses only crates that come before it in these lists, and so do the modules of the engine, the
//! controller, the node and the daemon. The files `ARCHITECTURE.md` have the same orders. In no crate do the modules use each other in a circle.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};

/// The folders of the product's crates.
const CRATES: &[&str] = &[
    "pengine/engine",
    "pengine/convert",
    "pengine/protocol",
    "pengine/controller",
    "pengine/node",
    "pengine/host",
    "pengine/postgresql",
    "pengine/cli",
    "daemon/tools",
    "daemon",
    "daemon/practice",
    "console",
    "daemon/schedulerd",
    "pengine",
];

/// The layers of `pengine/engine/src`. `lib` stands for the public API that `lib.rs` defines.
const ENGINE: &[&str] = &[
    "base",
    "cib",
    "agent",
    "crm_language",
    "model",
    "actions",
    "read",
    "place",
    "plan",
    "transition",
    "schedule",
    "analysis",
    "report",
    "config",
    "lib",
];

/// The layers of `pengine/controller/src`.
const CONTROLLER: &[&str] = &[
    "xpath",
    "verdict",
    "completion",
    "forecast",
    "rejection",
    "core",
    "protocol",
    "configuration_log",
    "alerts",
    "worker",
    "controller",
    "simulated_agents",
    "scenario",
    "lib",
];

/// The layers of `pengine/node/src`.
const NODE: &[&str] = &[
    "digest",
    "term",
    "disk_watch",
    "shutdown_timeout",
    "lineage",
    "recovery",
    "stored",
    "interface",
    "message",
    "wire",
    "standalone",
    "cluster",
    "lib",
];

/// The layers of `daemon/src`.
const DAEMON: &[&str] = &[
    "recorded",
    "memory",
    "open_files",
    "time_zone",
    "usage",
    "shared_reads",
    "tool_waits",
    "inbox",
    "inspection",
    "disk",
    "executor",
    "membership",
    "observability",
    "server",
    "self_checks",
    "sbd",
    "remote",
    "remoted",
    "event_loop",
    "cli",
    "mode",
    "other_manager",
    "preflight",
    "restart_check",
    "release",
    "machine",
    "helpers",
    "startup",
    "costs",
    "lib",
    "main",
    "bin",
];

/// A source file and the modules that lead to it: `core/fencing/mod.rs` is `[core, fencing]`.
struct Source {
    path: PathBuf,
    modules: Vec<String>,
}

fn sources(folder: &Path, modules: &[String]) -> Vec<Source> {
    let mut found = Vec::new();
    for entry in fs::read_dir(folder).unwrap() {
        let path = entry.unwrap().path();
        let name = path.file_stem().unwrap().to_str().unwrap().to_owned();
        let below = [modules, std::slice::from_ref(&name)].concat();
        if path.is_dir() {
            found.extend(sources(&path, &below));
        } else if path.extension().is_some_and(|extension| extension == "rs") {
            let modules = if name == "mod" { modules.to_vec() } else { below };
            found.push(Source { path, modules });
        }
    }
    found
}

/// The names that a text has after `crate::`, or after enough `super::` to reach the crate.
fn used_names(text: &str, depth: usize) -> BTreeSet<String> {
    let (code, tests) = text.split_once("mod tests {").unwrap_or((text, ""));
    let mut used = names_after(text, "crate::");
    used.extend(names_after(code, &"super::".repeat(depth)));
    used.extend(names_after(tests, &"super::".repeat(depth + 1)));
    used
}

fn names_after(text: &str, prefix: &str) -> BTreeSet<String> {
    let is_name = |letter: char| letter.is_alphanumeric() || letter == '_';
    let places = text.match_indices(prefix).filter(|(at, _)| !text[..*at].ends_with(|last| is_name(last) || last == ':'));
    let names = places.flat_map(|(at, _)| {
        let rest = &text[at + prefix.len()..];
        match rest.strip_prefix('{') {
            // `crate::{core::Core, node}` names `core` and `node`.
            Some(group) => first_level(group),
            None => vec![rest],
        }
    });
    names.map(|name| name.trim_start().chars().take_while(|&letter| is_name(letter)).collect()).collect()
}

/// The parts of a `use` group, without those of groups inside it.
fn first_level(group: &str) -> Vec<&str> {
    let (mut parts, mut level, mut start) = (Vec::new(), 0, 0);
    for (at, letter) in group.char_indices() {
        match letter {
            '{' => level += 1,
            '}' if level == 0 => {
                parts.push(&group[start..at]);
                break;
            }
            '}' => level -= 1,
            ',' if level == 0 => {
                parts.push(&group[start..at]);
                start = at + 1;
            }
            _ => {}
        }
    }
    parts
}

/// Returns all uses of a higher module by a lower one.
fn upward_uses(folder: &Path, layers: &[&str]) -> Vec<String> {
    let layer = |module: &str| layers.iter().position(|&name| name == module);
    let public_api = layer("lib").unwrap();
    let mut errors = Vec::new();
    for Source { path, modules } in sources(folder, &[]) {
        let module = modules[0].as_str();
        let Some(own) = layer(module) else {
            errors.push(format!("{module} has no place in the layers"));
            continue;
        };
        for used in used_names(&fs::read_to_string(&path).unwrap(), modules.len()) {
            // What is no module is defined in `lib.rs`.
            if layer(&used).unwrap_or(public_api) > own {
                errors.push(format!("{} uses `{used}`, which is above it", path.strip_prefix(folder).unwrap().display()));
            }
        }
    }
    errors
}

/// Returns the modules of a crate that are in a circle of uses, or use one.
fn tangled_modules(folder: &Path) -> Vec<String> {
    let mut uses: BTreeMap<String, BTreeSet<String>> = BTreeMap::new();
    for Source { path, modules } in sources(folder, &[]) {
        let used = used_names(&fs::read_to_string(path).unwrap(), modules.len());
        uses.entry(modules[0].clone()).or_default().extend(used.into_iter().filter(|name| *name != modules[0]));
    }
    while let Some(lowest) = uses.keys().find(|module| uses[*module].iter().all(|used| !uses.contains_key(used))).cloned() {
        uses.remove(&lowest);
    }
    uses.into_keys().collect()
}

fn root() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).ancestors().nth(2).unwrap().to_owned()
}

/// The folders of all packages in the workspace, each with those of the packages that its code uses.
fn packages() -> BTreeMap<String, Vec<String>> {
    let mut command = std::process::Command::new(env!("CARGO"));
    let output = command.args(["metadata", "--format-version=1", "--no-deps", "--offline"]).current_dir(root()).output().unwrap();
    let metadata: serde_json::Value = serde_json::from_slice(&output.stdout).unwrap();
    let workspace = metadata["workspace_root"].as_str().unwrap();
    let folder = |path: &str| path[workspace.len() + 1..].trim_end_matches("/Cargo.toml").to_owned();
    let package = |package: &serde_json::Value| {
        let dependencies = package["dependencies"].as_array().unwrap().iter().filter(|dependency| dependency["kind"] != "dev");
        let used = dependencies.filter_map(|dependency| dependency["path"].as_str()).map(folder);
        (folder(package["manifest_path"].as_str().unwrap()), used.collect())
    };
    metadata["packages"].as_array().unwrap().iter().map(package).collect()
}

#[test]
fn crates_use_only_lower_ones() {
    let layer = |folder: &str| CRATES.iter().position(|&known| known == folder);
    for (folder, used) in packages().iter().filter(|(folder, _)| !folder.starts_with("tests") && *folder != "benches") {
        let own = layer(folder).unwrap_or_else(|| panic!("{folder} has no place in the layers"));
        for other in used {
            assert!(layer(other).is_some_and(|other| other < own), "{folder} uses {other}, which is not below it");
        }
    }
}

#[test]
fn the_library_and_the_program_use_nothing_of_the_daemon() {
    let is_below = |folder: &str, top: &str| Path::new(folder).starts_with(top);
    for (folder, used) in packages().iter().filter(|(folder, _)| is_below(folder, "pengine")) {
        assert!(used.iter().all(|other| is_below(other, "pengine")), "{folder} uses {used:?}");
    }
}

#[test]
fn no_crate_has_a_circle_of_modules() {
    // One of these has the sources of the engine. In the other, the methods of one `World` are divided among the files.
    for folder in packages().keys().filter(|folder| !["tests/support/units", "tests/simulation"].contains(&folder.as_str())) {
        assert_eq!(tangled_modules(&root().join(folder).join("src")), [""; 0], "in {folder}");
    }
}

#[test]
fn a_circle_of_modules_is_found() {
    let folder = tempfile::tempdir().unwrap();
    for (module, text) in [("a", "use crate::b::X;"), ("b", "use super::{a::Y, c};"), ("c", "use crate::c::Z;")] {
        fs::write(folder.path().join(format!("{module}.rs")), text).unwrap();
    }
    assert_eq!(tangled_modules(folder.path()), ["a", "b"]);
}

fn check(crate_folder: &str, layers: &[&str]) {
    let folder = root().join(crate_folder).join("src");
    let errors = upward_uses(&folder, layers);
    assert!(errors.is_empty(), "{}", errors.join("\n"));
}

#[test]
fn modules_of_the_engine_use_only_lower_ones() {
    check("pengine/engine", ENGINE);
}

#[test]
fn modules_of_the_controller_use_only_lower_ones() {
    check("pengine/controller", CONTROLLER);
}

#[test]
fn modules_of_the_node_use_only_lower_ones() {
    check("pengine/node", NODE);
}

#[test]
fn modules_of_the_daemon_use_only_lower_ones() {
    check("daemon", DAEMON);
}

/// The files of the product in which the code outside of tests has one of some texts.
fn files_with(folders: &[&str], texts: &[&str]) -> Vec<String> {
    let sources = folders.iter().flat_map(|folder| sources(&root().join(folder).join("src"), &[]));
    let is_product = |source: &Source| !source.modules.iter().any(|module| module == "tests");
    let has_text = |source: &Source| {
        let text = fs::read_to_string(&source.path).unwrap();
        let code = text.split("mod tests {").next().unwrap();
        texts.iter().any(|text| code.contains(text))
    };
    let found = sources.filter(is_product).filter(has_text);
    let mut found: Vec<String> = found.map(|source| source.path.strip_prefix(root()).unwrap().display().to_string()).collect();
    found.sort();
    found
}

#[test]
fn only_the_engine_decodes_history_entries() {
    let found = files_with(&CRATES[1..], &[r#""rc-code""#, r#""op-status""#, r#""transition-key""#]);
    // The replies of Pacemaker's fencer have attributes with the same names.
    assert_eq!(found, ["daemon/tools/src/ipc/fencer.rs"]);
}

#[test]
fn only_the_wire_module_knows_the_bytes_between_nodes() {
    let found = files_with(CRATES, &["Supplement", "supplements"]);
    assert!(!found.is_empty() && found.iter().all(|file| file.starts_with("pengine/node/src/wire/")), "{found:?}");
}

#[test]
fn the_core_spells_no_command() {
    let found = files_with(&["pengine/controller"], &["'pengine ", ": pengine ", "\"pengine ", "pengine_command("]);
    assert!(!found.is_empty() && found.iter().all(|file| !file.contains("/core/")), "{found:?}");
}

#[test]
fn all_forms_of_paths_are_found() {
    let text =
        "use crate::a::X; use crate::{b::{c, d}, e}; fn f() { super::g::h() } mod tests { use super::i; use super::super::j; }";
    let used = used_names(text, 1);
    assert_eq!(used.iter().map(String::as_str).collect::<Vec<_>>(), ["a", "b", "e", "g", "j"]);
}

#[test]
fn a_use_of_a_higher_module_is_found() {
    let folder = tempfile::tempdir().unwrap();
    fs::write(folder.path().join("low.rs"), "use crate::high::X;").unwrap();
    fs::write(folder.path().join("high.rs"), "use crate::low::Y;").unwrap();
    let errors = upward_uses(folder.path(), &["low", "high", "lib"]);
    assert_eq!(errors, ["low.rs uses `high`, which is above it"]);
}
