//! Real agents declare many things in many ways. All of them can be read, and accept their own defaults.

use std::thread;

use pengine::agent::{AgentClass, AgentFinding, AgentMetadata, AgentName, check};
use pengine_host::agents::{Agent, AgentFolders, Class, MetadataError};
use pengine_testing::{needs, sample};

#[test]
fn resource_agents_are_understood() {
    needs::agents(&["heartbeat/Dummy"]);
    let types = AgentFolders::of_machine().types(Class::Ocf, Some("heartbeat"));
    assert_understood(Class::Ocf, types.into_iter().map(|name| AgentName::ocf("heartbeat", name)).collect());
}

#[test]
fn fence_agents_are_understood() {
    needs::programs(&["fence_dummy"]);
    let mut types = AgentFolders::of_machine().types(Class::Stonith, None);
    // This one is a tool for people, and has no meta-data.
    types.retain(|name| name != "fence_ack_manual");
    assert_understood(Class::Stonith, types.into_iter().map(|name| AgentName::of_class(AgentClass::Stonith, name)).collect());
}

fn assert_understood(class: Class, agents: Vec<AgentName>) {
    let agents: Vec<AgentName> = agents.into_iter().step_by(sample::step()).collect();
    assert!(!agents.is_empty());
    let problems_of = |part: &[AgentName]| part.iter().filter_map(|agent| misunderstanding(class, agent)).collect::<Vec<_>>();
    // Most of the time goes into waiting for agents to start.
    let problems: Vec<String> = thread::scope(|scope| {
        let threads: Vec<_> = agents.chunks(agents.len().div_ceil(2)).map(|part| scope.spawn(|| problems_of(part))).collect();
        threads.into_iter().flat_map(|thread| thread.join().unwrap()).collect()
    });
    assert!(problems.is_empty(), "{}", problems.join("\n"));
}

/// Says what is wrong with the meta-data of an agent, or with a default according to them.
fn misunderstanding(class: Class, agent: &AgentName) -> Option<String> {
    let text = match AgentFolders::of_machine().metadata(Agent::new(class, agent.provider.as_deref(), &agent.type_name)) {
        Ok(text) => text,
        // The machine lacks something that the agent needs, or is too busy.
        Err(MetadataError::CannotRun(_)) => return None,
        Err(error) => return Some(format!("{agent} {error}")),
    };
    let metadata = match AgentMetadata::parse(&text) {
        Ok(metadata) => metadata,
        Err(error) => return Some(format!("{agent}: {error}")),
    };
    let defaults = metadata.parameters.iter().filter_map(|known| Some((known.name.as_str(), known.default.as_deref()?)));
    let found = check(&metadata, defaults);
    let is_wrong = |finding: &&AgentFinding| matches!(finding, AgentFinding::Unknown { .. } | AgentFinding::WrongValue { .. });
    found.iter().find(is_wrong).map(|finding| finding.message(agent))
}
