//! Asks why the cluster is as it is, and what it would survive.

use pengine::Settings;
use pengine::audit::{Verdict, audit};
use pengine::explain::{Diagnosis, diagnose_with, explain};
use pengine::search::WhyNot;

use super::{Change, Controller, Error};
use crate::scenario::Question;

impl Controller {
    /// Explains why a resource runs where it does, or why it doesn't run. [`Diagnosis::to_text`] has it in sentences.
    /// [`Change::of_measure`](super::Change::of_measure) turns its remedies into changes.
    ///
    /// # Errors
    ///
    /// There is no such resource.
    pub fn explain(&self, resource: &str) -> Result<Diagnosis, Error> {
        self.state.check_resource(resource)?;
        let core = &self.state.core;
        diagnose_with(core.planner(), self.cib(), &core.engine_settings(), resource, None).map_err(Error::refused)
    }

    /// Says what keeps a resource off a node, and which changes would bring it there. The controller would accept each of them now.
    /// It plans once for each change that it tries.
    ///
    /// # Errors
    ///
    /// There is no such resource or node.
    pub fn why_not(&self, resource: &str, node: &str) -> Result<WhyNot, Error> {
        self.state.check_resource(resource)?;
        let core = &self.state.core;
        let member = core.configured_members().map(|member| member.name).find(|name| name.eq_ignore_ascii_case(node));
        let known = member.or_else(|| core.remote_named(node).map(str::to_owned));
        let node = known.ok_or_else(|| Error::UnknownNode(node.to_owned()))?;
        let question = Question::default().expect(&format!("resource {resource} running also on {node}"));
        // The document has the membership, too. That of the settings would outlast each fencing in a trial.
        let settings = Settings { membership: Vec::new(), ..core.engine_settings() };
        let mut answer = question.answer(self.cib(), &settings).map_err(Error::refused)?;
        answer
            .solutions
            .retain(|solution| Change::of_measure(&solution.measure).is_none_or(|change| self.preview(&change).is_ok()));
        answer.nodes = explain(self.cib(), &settings, resource, None).map_err(Error::refused)?.nodes;
        answer.nodes.retain(|verdict| verdict.node == node || verdict.chosen);
        answer.nodes.sort_by_key(|verdict| verdict.node != node);
        Ok(answer)
    }

    /// Tries each single failure on a copy of the cluster, and says whether the services survive it.
    #[must_use]
    pub fn audit(&self) -> Verdict {
        audit(self.cib(), &self.state.core.engine_settings())
    }
}
