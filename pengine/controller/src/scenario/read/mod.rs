//! Reads the text of a scenario. Names are checked later, because a scenario may change the configuration.

mod event;
mod expectation;
mod words;

use pengine::cib::parse_epoch_seconds;

use super::objection::{Mistake, Objection};
use super::step::{Event, Expectation, Scenario, Step, StepKind, Word};
use words::{Words, lines};

/// What the lines before this one have said.
#[derive(Default)]
struct Reader<'t> {
    /// The line `cluster`, and the name in it.
    cluster: Option<(Word<'t>, Word<'t>)>,
    nodes: Vec<Word<'t>>,
    date: Option<u64>,
    steps: Vec<Step<'t>>,
    has_begun: bool,
}

/// Returns the scenario, or all of its mistakes.
pub(super) fn scenario(text: &str) -> Result<Scenario<'_>, Vec<Objection>> {
    let lines = lines(text);
    let mut reader = Reader::default();
    let mut mistakes = Vec::new();
    for (index, &line) in lines.iter().enumerate() {
        let result = reader.read(line);
        let has_no_cluster = index == 0 && reader.cluster.is_none();
        mistakes.extend(result.err().or_else(|| has_no_cluster.then(|| Mistake::NoCluster.at(line.span()))));
    }
    if !mistakes.is_empty() {
        return Err(mistakes);
    }
    let Reader { cluster: Some((_, cluster)), nodes, date, steps, .. } = reader else {
        return Err(vec![Mistake::NoCluster.at(0..0)]);
    };
    let scenario = Scenario { cluster, nodes, date, steps };
    match lines.last().filter(|_| !scenario.has_expectation()) {
        Some(last) => Err(vec![Mistake::NoExpectation.at(last.span())]),
        None => Ok(scenario),
    }
}

/// Reads a single expectation. The word `expect` may come before it.
pub(super) fn lone_expectation(text: &str) -> Result<Expectation<'_>, Objection> {
    let mut words = Words::of(Word { text, start: 0 }).after_command(expectation::FORM);
    words.skip(&["expect"]);
    if let Some(time) = words.take_end("within") {
        return Err(Mistake::NoTime.at(time.span()));
    }
    let expectation = expectation::read(&mut words)?;
    words.end().map(|()| expectation)
}

impl<'t> Reader<'t> {
    fn read(&mut self, line: Word<'t>) -> Result<(), Objection> {
        let mut words = Words::of(line);
        if words.command(&["cluster"], "cluster FILE") {
            let earlier = self.cluster.replace((line, words.rest("the file")?));
            return earlier.map_or(Ok(()), |_| Err(Mistake::SecondCluster.at(line.span())));
        }
        if words.command(&["nodes", "node"], "nodes NODE...") {
            self.check_not_begun("nodes", line)?;
            self.nodes.extend(words.names("a node")?);
            return Ok(());
        }
        if words.command(&["date"], "date 2026-12-24 18:00") {
            self.check_not_begun("date", line)?;
            let date = words.rest("the date")?;
            // A time without a date would be on the first day of 1970.
            let seconds = parse_epoch_seconds(date.text, 0).and_then(|seconds| u64::try_from(seconds).ok());
            let seconds = seconds.filter(|&seconds| seconds >= 24 * 60 * 60);
            self.date = Some(seconds.ok_or_else(|| date.is_not("a date", "2026-12-24 18:00"))?);
            return Ok(());
        }
        let kind = if words.command(&["expect"], expectation::FORM) {
            let limit = words.take_end("within").map(event::duration).transpose()?;
            StepKind::Expect(expectation::read(&mut words)?, limit)
        } else {
            StepKind::Event(event::read(&mut words)?)
        };
        words.end()?;
        if !self.has_begun && !matches!(&kind, StepKind::Event(event) if event.prepares()) {
            self.has_begun = true;
            self.steps.extend(self.cluster.map(|(line, _)| Step { line, kind: StepKind::Event(Event::Begin) }));
        }
        self.steps.push(Step { line, kind });
        Ok(())
    }

    fn check_not_begun(&self, command: &'static str, line: Word<'_>) -> Result<(), Objection> {
        if self.has_begun { Err(Mistake::TooLate(command).at(line.span())) } else { Ok(()) }
    }
}
