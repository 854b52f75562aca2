//! Tells what has happened before an expectation failed, and why.

use pengine::Cib;
use pengine::explain::{Diagnosis, Tool, diagnose};
use pengine::report::passage::{Item, Passage, PassageKind};

use super::cluster::Cluster;
use super::diary::Action;
use super::judge::Question;
use super::step::Role;

/// How many items a list shows.
const SHOWN: usize = 20;

impl Cluster {
    /// The paragraphs that answer a question. `since` is the first event that the diary is about.
    pub(super) fn causes(&self, question: &Question, since: &str) -> Vec<String> {
        let story = list(&format!("What has happened since '{since}':"), &self.diary.story);
        let story = story.unwrap_or_else(|| format!("The cluster has done nothing since '{since}'."));
        let answer = match question {
            _ if self.online.is_empty() => vec!["All nodes are off.".to_owned()],
            Question::Primitive(name) if self.runs_beyond_split(name) => {
                vec![format!("This is a split brain: {name} also runs on a node that is cut off, and that nobody has fenced.")]
            }
            Question::Primitive(name) => self.unnoticed_death(name).map_or_else(|| self.explanation(name), |text| vec![text]),
            Question::Action(action) => reasons_for(action).unwrap_or_default(),
            Question::Cluster => {
                let problems: Vec<String> = self.controller.status().problems.iter().map(ToString::to_string).collect();
                list("What the cluster reports:", &problems).into_iter().collect()
            }
        };
        let unused: Vec<String> = self.faults.unused().map(|fault| fault.line.clone()).collect();
        let unused = list("These lines have had no effect, because the cluster has not called the operation:", &unused);
        [story].into_iter().chain(unused).chain(answer).collect()
    }

    /// Administrators write scenarios, so the remedies are commands.
    fn explanation(&self, primitive: &str) -> Vec<String> {
        let Ok(mut diagnosis) = self.controller.explain(primitive) else { return Vec::new() };
        diagnosis.tool = Tool::default();
        essence(&diagnosis)
    }

    fn runs_beyond_split(&self, primitive: &str) -> bool {
        let nodes = self.judge().nodes_of(primitive, Role::Running);
        nodes.iter().any(|&node| self.cut_off.contains(node)) && nodes.iter().any(|&node| self.online.contains(node))
    }

    /// The controller can't explain what it doesn't know.
    fn unnoticed_death(&self, primitive: &str) -> Option<String> {
        let (status, running) = (self.controller.status(), self.judge().nodes_of(primitive, Role::Running));
        let node = status.running_on(primitive).into_iter().find(|node| !running.contains(node))?;
        let cause = if self.controller.watches(primitive, node) { "it ignores the failure" } else { "no monitor checks it" };
        Some(format!("{primitive} has died on {node}. The cluster still considers it running, because {cause}."))
    }
}

/// Explains a resource as it was when its action was planned. The story has the reason for fencing.
fn reasons_for(action: &Action) -> Option<Vec<String>> {
    let plan = action.plan.as_ref().filter(|_| !action.verb.is_of_node())?;
    let mut paragraphs = essence(&diagnose(&Cib::parse(plan.input.xml()).ok()?, &plan.settings, &action.subject, None).ok()?);
    paragraphs.first_mut()?.insert_str(0, "When the cluster planned that:\n");
    Some(paragraphs)
}

/// The paragraphs of a diagnosis before its details, and those with remedies.
fn essence(diagnosis: &Diagnosis) -> Vec<String> {
    let (text, passages) = (diagnosis.to_text(), diagnosis.passages());
    let openers: Vec<&Passage> = passages.iter().filter(|passage| passage.kind != PassageKind::Sequel).collect();
    let first_list = openers.iter().position(|passage| passage.kind == PassageKind::Title).unwrap_or(openers.len());
    let has_remedy = |passage: &Passage| passage.items.iter().any(|item| matches!(item, Item::Remedy { .. }));
    let paragraphs = text.split("\n\n").zip(openers).enumerate();
    // A diagnosis without a main cause has its reasons in the first list.
    let kept = paragraphs.filter(|(index, (_, passage))| *index < first_list.max(2) || has_remedy(passage));
    kept.map(|(_, (paragraph, _))| paragraph.trim_end().to_owned()).collect()
}

fn list(title: &str, items: &[String]) -> Option<String> {
    let more = (items.len() > SHOWN).then(|| format!("and {} more", items.len() - SHOWN));
    let lines = items.iter().take(SHOWN).chain(&more).map(|item| format!("\n  * {item}"));
    (!items.is_empty()).then(|| title.to_owned() + &lines.collect::<String>())
}
