//! `pengine postgresql adopt`: replaces the agent `pgsqlms` of PAF, without a copy.

use std::path::PathBuf;

use pengine::cib::{ConfiguredResource, ElementRef};
use pengine::crm_language::{LoadMode, quote_word};
use pengine_control::{Change, Lifetime, NodeChange, ResourceChange, exit_status};
use pengine_postgresql::rule::members::Members;
use pengine_postgresql::setup::{Facts, Step};
use pengine_postgresql::{Instance, Settings};

use super::super::machine::Member;
use super::super::patience::incomplete;
use super::super::steps::{refusal, refuse_if_any};
use super::database::{AGENT, Database, PATIENCE, Site, agent_of, new_password};
use crate::CommandError;

pub(super) fn run(site: &Site<'_>, resource: &str) -> Result<(), CommandError> {
    let missing = || {
        CommandError::new(exit_status::NO_SUCH, format_args!("there is no resource '{resource}'; 'pengine status' lists them"))
    };
    let element = site.primitive(resource).ok_or_else(missing)?;
    let (primitive, id) = (ConfiguredResource::of(element), element.id().unwrap_or(resource));
    let clone = element.parent().filter(|parent| parent.name() != "group").and_then(ElementRef::id);
    let clone = clone.ok_or_else(|| refusal(format_args!("{id} is not directly in a clone")))?;
    if agent_of(primitive) == AGENT {
        return Err(refusal(format_args!(
            "{id} has the agent {AGENT} already. If it is stopped, run 'pengine resource start {clone}'"
        )));
    }
    if primitive.agent() != Some("pgsqlms") {
        return Err(refusal(format_args!("{id} has the agent {}, and not pgsqlms", agent_of(primitive))));
    }
    let database = discover(site, id, primitive)?;
    refuse_if_any(database.cluster_obstacles())?;
    let nodes = database.inspect(site.members.iter().copied())?;
    let nodes: Vec<(Member<'_>, Facts)> = nodes.into_iter().filter(|(_, facts)| facts.version.is_some()).collect();
    let members: Vec<Member<'_>> = nodes.iter().map(|(member, _)| *member).collect();
    let all = || members.iter().copied();
    let text = definition(&database, element);
    site.steering.load(&text, LoadMode::Update, true).map_err(|error| refusal(error.message))?;

    // The passwords are stored only after the checks, so they show that an interrupted run has stopped a healthy database.
    let is_resumed = database.instances(&site.status).next().is_none() && nodes.iter().all(|(_, facts)| facts.has_password);
    if !is_resumed {
        let primary = database.require_primary()?;
        refuse_if_any(obstacles(&database, primary, &nodes))?;
        site.act(
            format_args!("create the role {}, store its password on all nodes, and extend pg_hba.conf", Instance::ROLE),
            || {
                database.on_each(all(), &Step::StorePassword(new_password()?))?;
                database.on_each(all(), &Step::Admit { hosts: site.addresses.clone(), clients: Vec::new() })?;
                database.on_each([primary], &Step::SetUpRole)?;
                database.on_each([primary], &Step::CleanDatabase)
            },
        )?;
        site.act(format_args!("stop {clone}"), || stop(&database, clone))?;
    }
    site.act("remove the former units, settings and promotion scores, and record the members on all nodes", || {
        database.on_each(all(), &Step::CleanMachine)?;
        database.on_each(all(), &Step::TakeOver)?;
        let promise = database.inspect(all())?.iter().map(|(_, facts)| facts.timeline).max().unwrap_or_default();
        let names: Members = all().map(|member| member.name.to_owned()).collect();
        database.on_each(all(), &Step::Enrol { members: names, promise })?;
        for member in site.members {
            for (name, lifetime) in [(format!("master-{id}"), Lifetime::Forever), (format!("{id}-repair"), Lifetime::Reboot)] {
                let change = NodeChange::Attribute { name, value: None, lifetime };
                site.steering.change(Change::Node { node: member.name.to_owned(), change })?;
            }
        }
        Ok(())
    })?;
    let shown = if site.is_dry_run { format!(":\n{text}") } else { String::new() };
    site.act(format_args!("replace the agent, and start {clone}{shown}"), || {
        site.steering.load(&text, LoadMode::Update, false)?;
        database.clean_up(None)?;
        site.steering.change(Change::Resource { resource: clone.to_owned(), change: ResourceChange::Start })
    })?;
    if site.is_dry_run { Ok(()) } else { database.await_replicas(&members) }
}

fn discover<'a>(site: &'a Site<'a>, id: &str, primitive: ConfiguredResource<'_>) -> Result<Database<'a>, CommandError> {
    if primitive.parameter("start_opts").is_some() {
        return Err(refusal(format_args!("{id} has the parameter start_opts. First move these settings into postgresql.conf")));
    }
    let path = |name, default| PathBuf::from(primitive.parameter(name).unwrap_or(default));
    let instance = Instance {
        resource: id.to_owned(),
        bindir: path("bindir", "/usr/bin"),
        config: path("pgdata", "/var/lib/pgsql/data").join("postgresql.conf"),
        datadir: PathBuf::new(),
        logfile: PathBuf::new(),
        user: primitive.parameter("system_user").unwrap_or(Instance::USER).to_owned(),
        settings: Settings::default(),
    };
    let given = Database { site, instance };
    let member = given.primary_in(&site.status).map_or_else(|| site.member(&site.status.local_node), Ok)?;
    Ok(Database { site, instance: given.ask(member, Step::Discover)? })
}

/// The new primitive, with the meta-attributes of the old one.
fn definition(database: &Database<'_>, old: ElementRef<'_>) -> String {
    let pairs = old.children_named("meta_attributes").flat_map(|set| set.children_named("nvpair"));
    let pairs: Vec<String> =
        pairs.filter_map(|pair| Some(quote_word(&format!("{}={}", pair.attr("name")?, pair.attr("value")?)))).collect();
    if pairs.is_empty() { database.definition() } else { format!("{} meta {}", database.definition(), pairs.join(" ")) }
}

/// The election relies on one history, in which no timeline number was used twice. Replicas that stream have that.
fn obstacles(database: &Database<'_>, primary: Member<'_>, nodes: &[(Member<'_>, Facts)]) -> Vec<String> {
    let facts = nodes.iter().find(|(member, _)| member.name == primary.name).map(|(_, facts)| facts);
    let (version, server) = (facts.and_then(|facts| facts.version), facts.and_then(|facts| facts.server.as_ref()));
    let mut obstacles = Vec::new();
    for (member, facts) in nodes {
        obstacles.extend(database.unfitness(*member, facts, version));
        if member.name != primary.name && !server.is_some_and(|server| server.is_primary && server.feeds(member.name)) {
            obstacles
                .push(format!("{} doesn't stream from the primary on {}. Repair that replica first", member.name, primary.name));
        }
    }
    if database.instances(&database.site.status).any(|found| !found.managed) {
        obstacles.push(format!("{} is unmanaged or in maintenance, so the cluster can't restart it", database.id()));
    }
    obstacles
}

fn stop(database: &Database<'_>, clone: &str) -> Result<(), CommandError> {
    let steering = &database.site.steering;
    steering.change(Change::Resource { resource: clone.to_owned(), change: ResourceChange::Stop })?;
    let rest = PATIENCE.rest(steering)?;
    match database.instances(&rest.status).next() {
        Some(_) => Err(incomplete(format_args!("{clone} has not stopped. 'pengine explain {clone}' says why"))),
        None => Ok(()),
    }
}
