//! Asks a controller why a resource is not on a node.

use pengine::Settings;
use pengine::search::WhyNot;

use super::Question;
use crate::controller::{Change, Controller, Error};

impl Controller {
    /// Says what keeps a resource off a node, and which changes would bring it there. The controller would accept each of them now.
    /// It plans once for each change that it tries.
    ///
    /// # Errors
    ///
    /// There is no such resource or node.
    pub fn why_not(&self, resource: &str, node: &str) -> Result<WhyNot, Error> {
        let (core, mut nodes) = (self.core(), self.explain(resource)?.explanation.nodes);
        let member = core.configured_members().map(|member| member.name).find(|name| name.eq_ignore_ascii_case(node));
        let known = member.or_else(|| core.remote_named(node).map(str::to_owned));
        let node = known.ok_or_else(|| Error::UnknownNode(node.to_owned()))?;
        nodes.retain(|verdict| verdict.node == node || verdict.chosen);
        nodes.sort_by_key(|verdict| verdict.node != node);

        let question = Question::default()
            .expect(&format!("resource {resource} running also on {node}"))
            .commands_for(pengine::explain::Tool::Library);
        // The document has the membership, too. That of the settings would outlast each fencing in a trial.
        let settings = Settings { membership: Vec::new(), ..core.engine_settings() };
        let mut answer = question.answer(self.cib(), &settings).map_err(|error| Error::Refused(error.to_string()))?;
        answer
            .solutions
            .retain(|solution| Change::of_measure(&solution.measure).is_none_or(|change| self.preview(&change).is_ok()));
        answer.nodes = nodes;
        Ok(answer)
    }
}
