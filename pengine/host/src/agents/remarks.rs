//! Compares the resources that a change adds or alters with the agents of this machine.

use std::collections::HashMap;

use pengine::agent::{AgentName, check, nearest, suggestion};
use pengine::cib::{ElementRef, write_xml};

use super::{AgentCatalog, MetadataError, agent_of};

/// The provider of the agents that `pengined` has itself. They are missing until it has run.
const OWN_PROVIDER: &str = "pengine";

/// How serious a remark is.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
#[non_exhaustive]
pub enum RemarkKind {
    /// The agent isn't installed here, but other machines may have it.
    Absent,
    /// A name or a parameter looks wrong.
    Doubtful,
    /// The agent of a resource is replaced by a misspelt one. That would stop it.
    Harmful,
}

/// What is wrong with a resource.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Remark {
    /// How serious it is.
    pub kind: RemarkKind,
    /// The text, which begins with the resource.
    pub text: String,
}

impl AgentCatalog {
    /// Remarks about the primitives that differ between two documents. Each agent is called once.
    pub fn remarks(&self, before: ElementRef<'_>, after: ElementRef<'_>) -> Vec<Remark> {
        let known: HashMap<&str, ElementRef<'_>> = primitives(before).collect();
        let mut similar = HashMap::new();
        let mut remarks = Vec::new();
        for (id, primitive) in primitives(after) {
            let old = known.get(id).copied();
            let is_changed = old.is_none_or(|old| write_xml(old) != write_xml(primitive));
            let Some(agent) = agent_of(primitive).filter(|_| is_changed) else { continue };
            let mut remark = |kind, text| remarks.push(Remark { kind, text: format!("{id}: {text}") });
            match self.metadata(&agent) {
                Ok(metadata) => {
                    check(&metadata, parameters_of(primitive))
                        .iter()
                        .for_each(|at| remark(RemarkKind::Doubtful, at.message(&agent)));
                }
                Err(error) if error.problem == MetadataError::NotInstalled && !is_own_agent(&agent) => {
                    let former = old.and_then(agent_of).filter(|former| *former != agent).map(|former| former.to_string());
                    // The daemon may have folders of agents that this program doesn't know, so the former name is a hint, too.
                    let like_former = || nearest(&agent.to_string(), former.iter().map(String::as_str)).map(str::to_owned);
                    let meant =
                        similar.entry(agent.clone()).or_insert_with(|| self.meant_by(&agent)).clone().or_else(like_former);
                    let kind = match (&former, &meant) {
                        (Some(_), Some(_)) => RemarkKind::Harmful,
                        (None, None) => RemarkKind::Absent,
                        _ => RemarkKind::Doubtful,
                    };
                    remark(kind, format!("{error}{}", suggestion(meant.as_deref())));
                }
                Err(_) => {}
            }
        }
        remarks
    }

    /// The installed agent that a missing one may stand for. Another class may have its name, such as `stonith:fence_ipmilan`.
    pub fn meant_by(&self, agent: &AgentName) -> Option<String> {
        self.find(&agent.type_name).first().map(ToString::to_string).or_else(|| self.similar(&agent.to_string()))
    }
}

/// Whether `pengined` brings this agent itself.
#[must_use]
pub fn is_own_agent(agent: &AgentName) -> bool {
    agent.provider.as_deref() == Some(OWN_PROVIDER) && ["Dlm", "Service", "Stateful"].contains(&agent.type_name.as_str())
}

/// The names and values of the parameters in the element of a resource.
pub fn parameters_of(resource: ElementRef<'_>) -> impl Iterator<Item = (&str, &str)> {
    let pairs = resource.children_named("instance_attributes").flat_map(ElementRef::children);
    pairs.filter_map(|pair| Some((pair.attr("name")?, pair.attr("value").unwrap_or_default())))
}

fn primitives(root: ElementRef<'_>) -> impl Iterator<Item = (&str, ElementRef<'_>)> {
    let resources =
        root.child("configuration").and_then(|at| at.child("resources")).into_iter().flat_map(ElementRef::descendants);
    resources.filter(|element| element.name() == "primitive").filter_map(|element| Some((element.id()?, element)))
}
