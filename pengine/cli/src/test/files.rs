//! Finds scenarios, and reads the files that they name.

use std::fs;
use std::path::{Path, PathBuf};

use pengine::Cib;
use pengine_controller::scenario::Files;

use super::super::input::Source;
use super::super::pasted::{ForeignText, is_xml};
use super::super::{CommandError, status};

/// How the names of scenarios in a folder end.
const ENDING: &str = "scenario";

/// The named files, and the scenarios in the named folders.
pub(super) fn scenarios(paths: &[PathBuf]) -> Result<Vec<PathBuf>, CommandError> {
    let mut all = Vec::new();
    for path in paths {
        let found = if path.is_dir() { below(path)? } else { vec![path.clone()] };
        if found.is_empty() {
            let reason = format_args!("{} has no scenarios; their names must end in .{ENDING}", path.display());
            return Err(CommandError::new(status::CANNOT_CREATE, reason));
        }
        all.extend(found);
    }
    Ok(all)
}

/// Leaves out hidden folders such as `.git`, and links to folders, which may form a circle.
fn below(folder: &Path) -> Result<Vec<PathBuf>, CommandError> {
    let (mut found, mut folders) = (Vec::new(), vec![folder.to_owned()]);
    while let Some(folder) = folders.pop() {
        let unreadable = |error| CommandError::new(status::UNREADABLE, format_args!("{}: {error}", folder.display()));
        for entry in fs::read_dir(&folder).map_err(unreadable)? {
            let entry = entry.map_err(unreadable)?;
            let path = entry.path();
            if entry.file_name().as_encoded_bytes().starts_with(b".") {
                continue;
            }
            if entry.file_type().map_err(unreadable)?.is_dir() {
                folders.push(path);
            } else if path.extension().is_some_and(|ending| ending == ENDING) {
                found.push(path);
            }
        }
    }
    found.sort();
    Ok(found)
}

/// Fails if the report would replace a scenario. `--junit *.scenario` would do that to the first one.
pub(super) fn refuse_as_report(report: &Path, scenarios: &[PathBuf]) -> Result<(), CommandError> {
    let own = report.extension().is_some_and(|ending| ending == ENDING).then_some(report);
    scenarios.iter().map(PathBuf::as_path).chain(own).try_for_each(|path| Source::of(path).refuse_as_output(report))
}

pub(super) fn scenario_text(path: &Path) -> Result<String, String> {
    let text = Source::of(path).read_text().map_err(|error| error.message)?;
    let is_configuration = is_xml(&text) || path.extension().is_some_and(|ending| ending == "crm");
    if is_configuration {
        let name = path.display();
        return Err(format!("{name} is a configuration; write a scenario that begins with 'cluster {name}', and name that"));
    }
    Ok(text)
}

/// The files beside a scenario.
pub(super) struct Beside<'p>(pub &'p Path);

impl Beside<'_> {
    fn source(&self, name: &str) -> Source {
        Source::File(self.0.parent().unwrap_or(Path::new("")).join(name))
    }
}

impl Files for Beside<'_> {
    fn cluster(&self, name: &str) -> Result<Cib, String> {
        let source = self.source(name);
        let cib = source.read_text().and_then(|text| source.parse_editable(&text)).map_err(|error| error.message)?;
        Cib::parse(cib.to_xml()).map_err(|error| format!("{}: {error}", source.name()))
    }

    fn commands(&self, name: &str) -> Result<String, String> {
        let source = self.source(name);
        let text = source.read_text().map_err(|error| error.message)?;
        ForeignText::of(&text).map_or(Ok(text), |foreign| Err(format!("{}: {foreign}", source.name())))
    }
}
