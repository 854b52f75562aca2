//! Cargo and the harness don't complain about a test that they don't find. These tests do.

use std::fs;
use std::path::{Path, PathBuf};

use crate::rule_codes::{files, root};

/// The folders with the `main.rs` of a test program.
const PROGRAMS: [&str; 6] =
    ["console/tests", "daemon/tests", "pengine/controller/tests", "pengine/tests", "daemon/schedulerd/tests", "tests/engine"];

/// The files of all test programs, without those of the crates among them.
fn test_files() -> Vec<PathBuf> {
    let files_of = |folder: PathBuf| {
        let is_in_crate = |file: &Path| {
            file.ancestors()
                .take_while(|above| *above != folder)
                .any(|above| above.ends_with("src") || above.join("Cargo.toml").exists())
        };
        files(&folder, "rs").into_iter().filter(|file| !is_in_crate(file)).collect::<Vec<_>>()
    };
    PROGRAMS.into_iter().flat_map(|folder| files_of(root().join(folder))).collect()
}

fn contains(file: &Path, text: &str) -> bool {
    fs::read_to_string(file)
        .is_ok_and(|source| source.lines().any(|line| line.trim().trim_start_matches("pub ").starts_with(text)))
}

#[test]
fn each_file_is_a_module() {
    for file in test_files().iter().filter(|file| !file.ends_with("main.rs")) {
        let module = if file.ends_with("mod.rs") { file.parent().unwrap() } else { &file.with_extension("") };
        let line = format!("mod {};", module.file_name().unwrap().display());
        let folder = module.parent().unwrap();
        let parents = [folder.join("main.rs"), folder.join("mod.rs"), folder.with_extension("rs")];
        assert!(parents.iter().any(|parent| contains(parent, &line)), "{} is never built: add '{line}'", file.display());
    }
}

#[test]
fn each_test_has_the_attribute_of_the_harness() {
    for file in test_files() {
        assert!(!contains(&file, "#[tokio::test"), "{}: write #[test], also for an async function", file.display());
    }
}

/// Pairs of a manifest and a source file, for all libraries that have this setting.
fn sources_of_libraries_with(setting: &str) -> Vec<(PathBuf, PathBuf)> {
    let mut sources = Vec::new();
    for manifest in files(root(), "toml") {
        let text = fs::read_to_string(&manifest).unwrap();
        let library = text.split("\n\n").find(|table| table.starts_with("[lib]")).unwrap_or_default();
        // The package in `tests/support/units` runs the unit tests of the engine.
        let is_engine = manifest.ends_with("pengine/engine/Cargo.toml");
        if library.lines().any(|line| line == setting) && !is_engine {
            sources.extend(files(&manifest.with_file_name("src"), "rs").into_iter().map(|file| (manifest.clone(), file)));
        }
    }
    sources
}

#[test]
fn libraries_without_a_test_program_have_no_tests() {
    for (manifest, file) in sources_of_libraries_with("test = false") {
        let has_tests = contains(&file, "#[test]") || contains(&file, "#[tokio::test");
        assert!(!has_tests, "{} has tests: remove 'test = false' from {}", file.display(), manifest.display());
    }
}

#[test]
fn libraries_without_doctests_have_no_examples() {
    for (manifest, file) in sources_of_libraries_with("doctest = false") {
        let source = fs::read_to_string(&file).unwrap();
        let fences =
            source.lines().map(str::trim).filter_map(|line| line.strip_prefix("/// ```").or(line.strip_prefix("//! ```")));
        let has_examples = fences.step_by(2).any(|language| language != "text");
        assert!(!has_examples, "{} has examples: remove 'doctest = false' from {}", file.display(), manifest.display());
    }
}
