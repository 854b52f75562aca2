//! Compares the reader and the writer of the configuration language with pairs that were recorded from crmsh. Each comparison is a test
//! with the name of the pair.
//!
//! The pairs are not part of the project. The tests look for them in the folder that the environment variable `PENGINE_CRM_LANGUAGE`
//! names, or else in `../shared/crm-language` beside the workspace.

use std::fs;
use std::path::PathBuf;

use pengine::cib::EditableCib;
use pengine::crm_language::{Dialect, LoadMode, LoadOptions, WriteOptions, load, write};
use pengine_testing::{Failed, Trial, needs};
use pengine_tests::description::{Strictness, describe};

/// Each folder with the version of crmsh that its pairs were recorded from.
const FOLDERS: [(&str, Dialect); 3] = [(".", Dialect::Crmsh4), ("suite", Dialect::Crmsh4), ("version-5", Dialect::Crmsh5)];
const NODES: &str = "node 1: alpha\nnode 2: beta\n";

/// A recorded pair.
struct Pair {
    /// The path without an ending.
    path: PathBuf,
    dialect: Dialect,
    /// The line that has the error, if the text is refused.
    line: Option<u32>,
    /// What need not be the same: `read`, `write` or `both`.
    free: String,
}

#[cases]
fn recorded() -> Vec<Trial> {
    let folder = needs::recorded("PENGINE_CRM_LANGUAGE", "crm-language");
    let mut trials = Vec::new();
    for (name, dialect) in FOLDERS {
        let list = fs::read_to_string(folder.join(name).join("cases.tsv")).unwrap_or_default();
        for row in list.lines().skip(1).map(|line| line.split('\t').collect::<Vec<_>>()) {
            let column = |number: usize| row.get(number).copied().unwrap_or_default();
            let pair = || Pair {
                path: folder.join(name).join(column(0)),
                dialect,
                line: column(3).parse().ok(),
                free: column(4).to_owned(),
            };
            let name = if name == "." { column(0).to_owned() } else { format!("{name}/{}", column(0)) };
            let (reads, writes) = (pair(), pair());
            trials.push(Trial::test(format!("crm_language::{name}/read"), move || reads.read()));
            trials.push(Trial::test(format!("crm_language::{name}/write"), move || writes.write()));
        }
    }
    trials
}

impl Pair {
    fn file(&self, ending: &str) -> Option<String> {
        let mut path = self.path.clone().into_os_string();
        path.push(ending);
        fs::read_to_string(path).ok()
    }

    fn is_free(&self, part: &str) -> bool {
        self.free == part || self.free == "both"
    }

    /// The recorded configuration, as a whole CIB.
    fn cib(&self) -> Option<EditableCib> {
        let xml = self.file(".xml")?;
        let xml = xml.find("<configuration").and_then(|start| xml.get(start..)).unwrap_or(&xml);
        let xml = if xml.contains("</cib>") { xml.to_owned() } else { format!("{xml}</cib>") };
        Some(EditableCib::parse(&format!("<cib validate-with='pacemaker-3.9'>{xml}")).unwrap())
    }

    fn read(&self) -> Result<(), Failed> {
        let Some(text) = self.file(".crm").filter(|_| !self.is_free("read")) else { return Ok(()) };
        let mut cib = EditableCib::empty("pacemaker-3.9");
        let options = LoadOptions { dialect: Some(self.dialect), ..LoadOptions::new(LoadMode::Replace) };
        load(&mut cib, NODES, &options).unwrap();
        let before = cib.to_xml();
        let result = load(&mut cib, &text, &options);
        if let Some(expected) = self.file(".error") {
            let Err(errors) = result else { return Err(format!("this was taken, but crmsh says:\n{expected}").into()) };
            assert_eq!(cib.to_xml(), before, "a refused text changes nothing");
            let line = self.line.or_else(|| expected.lines().find_map(|line| line.strip_prefix("line: ")?.parse().ok()));
            if errors.iter().any(|error| Some(error.command_line) == line) {
                Ok(())
            } else {
                Err(format!("{errors:?}\n{expected}").into())
            }
        } else {
            result.map_err(|errors| format!("{errors:#?}"))?;
            same(&describe(&self.cib().unwrap(), Strictness::Ids).concat(), &describe(&cib, Strictness::Ids).concat())
        }
    }

    fn write(&self) -> Result<(), Failed> {
        let Some(expected) = self.file(".show").filter(|_| !self.is_free("write")) else { return Ok(()) };
        let options = WriteOptions { hides_passwords: true, dialect: Some(self.dialect), ..WriteOptions::default() };
        same(&expected, &write(&self.cib().unwrap(), &options))
    }
}

/// Compares texts line by line.
fn same(expected: &str, found: &str) -> Result<(), Failed> {
    if expected.trim() == found.trim() {
        return Ok(());
    }
    let is_missing = |line: &&str, other: &str| !other.lines().any(|known| known == *line);
    let missing = expected.lines().filter(|line| is_missing(line, found)).map(|line| format!("- {line}\n"));
    let surplus = found.lines().filter(|line| is_missing(line, expected)).map(|line| format!("+ {line}\n"));
    Err(format!("(- expected, + found)\n{}", missing.chain(surplus).collect::<String>()).into())
}
