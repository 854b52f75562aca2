//! Changes of the configuration in a scenario.

use pengine::Cib;
use pengine::check::{Code, new_findings};
use pengine::cib::EditableCib;
use pengine::crm_language::{LanguageError, LoadMode, LoadOptions, load, quote_word, remove, set_value};
use pengine::fencing::watchdog_timeout_ms;

use super::Files;
use super::cluster::Cluster;
use super::objection::{Mistake, Objection};
use super::step::{Edit, Word};
use crate::controller::Change;

/// A cluster ignores what these findings are about. A scenario would go on as if the change had been made.
const IGNORED: [Code; 4] = [Code::UnknownNode, Code::UnknownOption, Code::UnknownMetaAttribute, Code::MisplacedSetting];

/// How many nodes a scenario may have. Its time grows with their square.
const MAX_NODES: usize = 256;

fn mistake(message: impl ToString, word: Word<'_>) -> Objection {
    Mistake::Configuration(message.to_string()).at(word.span())
}

/// The first error of a text.
fn first_error(cib: &mut EditableCib, text: &str, mode: LoadMode) -> Option<LanguageError> {
    load(cib, text, &LoadOptions::new(mode)).err()?.into_iter().next()
}

/// Reads the configuration of a scenario, and adds nodes to it.
pub(super) fn first_configuration(file: Word<'_>, nodes: &[Word<'_>], files: &dyn Files) -> Result<Cib, Objection> {
    let cib = files.cluster(file.text).map_err(|message| mistake(message, file))?;
    let mut cib = EditableCib::parse(&cib.to_xml()).map_err(|error| mistake(error, file))?;
    if cib.section("nodes").map_or(0, |section| section.children().count()) + nodes.len() > MAX_NODES {
        return Err(Mistake::TooManyNodes(MAX_NODES).at(nodes.last().unwrap_or(&file).span()));
    }
    for &node in nodes {
        let error = first_error(&mut cib, &format!("node {}", quote_word(node.text)), LoadMode::Add);
        error.map_or(Ok(()), |error| Err(mistake(error.problem, node)))?;
    }
    let cib = Cib::parse(cib.to_xml()).map_err(|error| mistake(error, file))?;
    cib.check_limits(&pengine::Settings::default()).map_err(|excess| mistake(excess, file))?;
    Ok(cib)
}

impl Cluster {
    pub(super) fn configure(&mut self, edit: &Edit<'_>, line: Word<'_>, files: &dyn Files) -> Result<(), Objection> {
        let before = self.controller.core().document().configuration();
        let mut cib = EditableCib::parse(&before).map_err(|error| mistake(error, line))?;
        match edit {
            Edit::Command(command) => {
                if let Some(LanguageError { problem, span, .. }) = first_error(&mut cib, command.text, LoadMode::Update) {
                    let text = command.text.get(span.clone());
                    return Err(mistake(problem, text.map_or(*command, |text| Word { text, start: command.start + span.start })));
                }
            }
            Edit::Load(mode, file) => {
                let text = files.commands(file.text).map_err(|message| mistake(message, *file))?;
                first_error(&mut cib, &text, *mode).map_or(Ok(()), |error| Err(mistake(format!("{file}: {error}"), *file)))?;
            }
            Edit::Delete(ids) => {
                let ids: Vec<String> = ids.iter().map(Word::to_string).collect();
                remove(&mut cib, &ids).map_err(|error| mistake(error, line))?;
            }
            Edit::Set { path, value } => set_value(&mut cib, path.text, Some(value)).map_err(|error| mistake(error, *path))?,
        }
        let after = cib.to_xml();
        if let Some(finding) = new_findings(&before, &after, self.epoch_s()).into_iter().find(|at| IGNORED.contains(&at.code)) {
            return Err(mistake(finding.message, line));
        }
        let cib = Cib::parse(after).map_err(|error| mistake(error, line))?;
        let uses_watchdogs = |cib| watchdog_timeout_ms(cib, self.epoch_s()).is_some();
        if uses_watchdogs(&cib) && !uses_watchdogs(self.controller.cib()) {
            return Err(Mistake::NoWatchdogs.at(line.span()));
        }
        let had_quorum = self.has_quorum();
        self.names.learn(&cib);
        self.change(Change::of_document(cib), line)?;
        if self.has_quorum() != had_quorum {
            self.report_members();
        }
        Ok(())
    }
}
