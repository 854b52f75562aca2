//! `pengine postgresql create`: turns the database of one node into a replicated one.

use std::net::IpAddr;
use std::path::PathBuf;

use clap::Args;
use pengine::crm_language::{LoadMode, quote_word};
use pengine_postgresql::rule::members::Members;
use pengine_postgresql::setup::{Facts, Step};
use pengine_postgresql::{Instance, Settings};

use super::super::machine::Member;
use super::super::steps::{refusal, refuse_if_any};
use super::database::{Database, Site, new_password};
use crate::CommandError;

#[derive(Debug, Args)]
pub(super) struct CreateArgs {
    /// The id of the new resource; its clone is ID-clone, and its address ID-address
    resource: String,
    /// The node whose database is kept [default: this one]
    #[arg(long, value_name = "NODE")]
    from: Option<String>,
    /// A floating address that follows the primary; its network may log in with passwords
    #[arg(long, value_name = "ADDRESS/PREFIX", value_parser = Address::parse)]
    address: Option<Address>,
    /// The server's postgresql.conf, the same on all nodes [default: the only one in the usual places]
    #[arg(long, value_name = "FILE", value_parser = super::super::absolute_path)]
    config: Option<PathBuf>,
    /// The directory of PostgreSQL's programs [default: that of the database's version]
    #[arg(long, value_name = "DIR", value_parser = super::super::absolute_path)]
    bindir: Option<PathBuf>,
    /// Go on even if other nodes have databases with tables; these are kept beside the new copies
    #[arg(long)]
    force: bool,
}

#[derive(Debug, Clone, Copy)]
struct Address {
    ip: IpAddr,
    prefix: u8,
}

impl Address {
    fn parse(text: &str) -> Result<Self, &'static str> {
        let parts =
            text.split_once('/').and_then(|(ip, prefix)| Some(Self { ip: ip.parse().ok()?, prefix: prefix.parse().ok()? }));
        let is_valid = |address: &Self| (1..=if address.ip.is_ipv4() { 32 } else { 128 }).contains(&address.prefix);
        parts.filter(is_valid).ok_or("write an address with the length of its network's prefix, such as 192.0.2.100/24")
    }
}

impl CreateArgs {
    pub(super) fn run(&self, site: &Site<'_>) -> Result<(), CommandError> {
        let origin = site.member(self.from.as_deref().unwrap_or(&site.status.local_node))?;
        // After a restore onto blank machines, or an interruption, the resource is there already.
        let is_configured = site.primitive(&self.resource).is_some();
        let database = if is_configured { site.database(&self.resource)? } else { self.discover(site, origin)? };
        refuse_if_any(database.cluster_obstacles())?;
        let nodes = database.inspect(site.members.iter().copied())?;
        if is_configured && nodes.iter().any(|(_, facts)| facts.is_enrolled) {
            let id = database.id();
            return Err(refusal(format_args!(
                "{id} exists already. To add a node to it, run 'pengine postgresql copy {id} NODE'"
            )));
        }
        refuse_if_any(self.obstacles(&database, origin, &nodes))?;
        let text = self.resources(&database);
        if !is_configured {
            site.steering.load(&text, LoadMode::Add, true).map_err(|error| refusal(error.message))?;
        }

        let (all, id) = (|| site.members.iter().copied(), database.id());
        let clients = self.address.map(|Address { ip, prefix }| format!("{ip}/{prefix}")).into_iter().collect();
        site.act("store a new password on all nodes, and extend pg_hba.conf", || {
            database.on_each(all(), &Step::StorePassword(new_password()?))?;
            database.on_each(all(), &Step::Admit { hosts: site.addresses.clone(), clients })
        })?;
        site.act(format_args!("create the role {} on {}", Instance::ROLE, origin.name), || {
            database.ask(origin, Step::SetUpRole)
        })?;
        site.act("stop PostgreSQL on all nodes, and keep the system from starting it", || {
            database.on_each(all(), &Step::TakeOver)
        })?;
        site.act(format_args!("keep the data of {}, and ask the others to copy it", origin.name), || {
            database.on_each(all().filter(|member| member.name != origin.name), &Step::RequestCopy)?;
            let promise = nodes.iter().map(|(_, facts)| facts.timeline).max().unwrap_or_default();
            database.ask(origin, Step::Enrol { members: Members::from([origin.name.to_owned()]), promise })
        })?;
        if is_configured {
            site.act(format_args!("clear the failures of {id}"), || database.clean_up(None))?;
        } else {
            let shown = if site.is_dry_run { format!(":\n{text}") } else { String::new() };
            site.act(format_args!("add the resources{shown}"), || site.steering.load(&text, LoadMode::Add, false))?;
        }
        if site.is_dry_run { Ok(()) } else { database.await_replicas(site.members) }
    }

    fn discover<'a>(&self, site: &'a Site<'a>, origin: Member<'_>) -> Result<Database<'a>, CommandError> {
        if !self.resource.chars().all(|letter| letter.is_ascii_alphanumeric() || "_-.".contains(letter))
            || !self.resource.starts_with(|first: char| first.is_ascii_alphabetic())
        {
            return Err(refusal(format_args!("'{}' is no id. Begin it with a letter, and use no blanks", self.resource)));
        }
        let instance = Instance {
            resource: self.resource.clone(),
            bindir: self.bindir.clone().unwrap_or_default(),
            config: self.config.clone().unwrap_or_default(),
            datadir: PathBuf::new(),
            logfile: PathBuf::new(),
            user: Instance::USER.to_owned(),
            settings: Settings::default(),
        };
        Ok(Database { site, instance: Database { site, instance }.ask(origin, Step::Discover)? })
    }

    fn obstacles(&self, database: &Database<'_>, origin: Member<'_>, nodes: &[(Member<'_>, Facts)]) -> Vec<String> {
        let (site, datadir) = (database.site, database.instance.datadir.display().to_string());
        let version = nodes.iter().find(|(member, _)| member.name == origin.name).and_then(|(_, facts)| facts.version);
        let mut obstacles = Vec::new();
        for (member, facts) in nodes {
            let (node, is_origin) = (member.name, member.name == origin.name);
            obstacles.extend(database.unfitness(*member, facts, version));
            if is_origin && facts.position.is_none() {
                obstacles.push(format!("{node} has no usable database in {datadir}"));
            } else if is_origin && facts.is_standby && !facts.is_enrolled {
                obstacles.push(format!("the database on {node} is a standby. Name the primary with --from"));
            } else if !is_origin && facts.has_user_data && !self.force {
                obstacles.push(format!(
                    "{node} has a database with tables in {datadir}. To keep that one, use --from {node}. With --force it is set aside"
                ));
            } else if !is_origin && facts.is_enrolled {
                obstacles.push(format!(
                    "{node} has been a member of a replicated database. To forget that, delete {datadir}.pengine there"
                ));
            }
        }
        let primitives = site.cib.section("resources").into_iter().flat_map(pengine::cib::ElementRef::descendants);
        for other in primitives.filter(|at| at.name() == "primitive" && at.id() != Some(database.id())) {
            let (resource, id) = (pengine::cib::ConfiguredResource::of(other), other.id().unwrap_or_default());
            if ["datadir", "pgdata"].into_iter().any(|name| resource.parameter(name) == Some(&datadir)) {
                obstacles.push(format!(
                    "the resource {id} runs this database already. If its agent is pgsqlms, run 'pengine postgresql adopt {id}'"
                ));
            }
            if self.address.is_some_and(|address| resource.parameter("ip") == Some(&address.ip.to_string())) {
                obstacles.push(format!("the resource {id} has this address already"));
            }
        }
        if self.address.is_some_and(|address| site.addresses.contains(&address.ip.to_string())) {
            obstacles.push("the floating address is that of a node. Choose a free one".to_owned());
        }
        obstacles
    }

    fn resources(&self, database: &Database<'_>) -> String {
        let id = quote_word(database.id());
        let clone = format!("{}\nclone {id}-clone {id} meta promotable=true notify=true\n", database.definition());
        let Some(Address { ip, prefix }) = self.address else { return clone };
        // The address stays until the server has closed its sessions. Clients would otherwise wait for their timeouts.
        format!(
            "{clone}primitive {id}-address ocf:heartbeat:IPaddr2 params ip={ip} cidr_netmask={prefix} op monitor interval=10s timeout=20s\n\
             colocation {id}-address-with-primary inf: {id}-address {id}-clone:Promoted\n\
             order {id}-promote-then-address Mandatory: {id}-clone:promote {id}-address:start symmetrical=false\n\
             order {id}-demote-then-address Mandatory: {id}-clone:demote {id}-address:stop symmetrical=false\n"
        )
    }
}
