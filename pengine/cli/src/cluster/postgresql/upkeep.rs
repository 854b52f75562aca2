//! The commands for a database that exists: `set`, `copy`, `password` and `go-on-alone`.

use std::io::{self, IsTerminal as _};

use pengine::cib::ElementRef;
use pengine::cib::edit::Sets;
use pengine_control::{Change, ResourceChange};
use pengine_postgresql::rule::members::copies;
use pengine_postgresql::setup::{Facts, Step};
use pengine_postgresql::{Instance, InvalidSettings};

use super::super::machine::Member;
use super::super::print_line;
use super::super::steps::{refusal, refuse_if_any};
use super::database::{Database, new_password};
use crate::CommandError;
use crate::live::steering::confirm;

impl<'a> Database<'a> {
    pub(super) fn set(mut self, assignments: &[String], removals: &[String]) -> Result<(), CommandError> {
        if assignments.is_empty() && removals.is_empty() {
            return self.instance.settings.iter().try_for_each(|(name, value)| print_line(&format!("{name}={value}")));
        }
        let mut names = removals.to_vec();
        for name in removals {
            if !self.instance.settings.iter().any(|(present, _)| present.eq_ignore_ascii_case(name)) {
                return Err(refusal(format_args!("{name} is not set. 'pengine postgresql set {}' shows what is", self.id())));
            }
            self.instance.settings.set(name, None).map_err(refusal)?;
        }
        for assignment in assignments {
            let (name, value) = assignment.split_once('=').ok_or_else(|| refusal(InvalidSettings::Syntax(assignment.clone())))?;
            self.instance.settings.set(name.trim(), Some(value.trim())).map_err(refusal)?;
            names.push(name.trim().to_owned());
        }
        let (site, id, mut need_restart) = (self.site, self.id(), Vec::new());
        let nodes = self.inspect(site.online())?;
        let installed: Vec<_> = nodes.iter().filter(|(_, facts)| facts.version.is_some()).collect();
        for (member, _) in &installed {
            need_restart.extend(
                self.ask::<Vec<String>>(*member, Step::TrySettings(names.clone())).map_err(|error| refusal(error.message))?,
            );
        }
        refuse_if_any(installed.iter().filter_map(|(member, facts)| self.unfitness(*member, facts, None)).collect())?;
        let text = self.instance.settings.to_string();
        site.act(format_args!("change {} on all nodes", names.join(", ")), || {
            site.steering.edit(|cib| {
                let all = cib.root().descendants();
                let primitive =
                    all.into_iter().find(|at| at.name() == "primitive" && at.id() == Some(id)).map(ElementRef::element_id);
                if let Some(primitive) = primitive {
                    Sets::of(cib.tree_mut(), primitive, "instance_attributes")
                        .set("settings", Some(text.as_str()).filter(|it| !it.is_empty()));
                }
            })
        })?;
        if self.instances(&site.status).any(|instance| !instance.managed) {
            print_line(&format!("An instance of {id} that is unmanaged or in maintenance gets the change when that ends"))?;
        }
        need_restart.sort();
        need_restart.dedup();
        if need_restart.is_empty() {
            return print_line("No restart is needed");
        }
        print_line(&format!(
            "{} will take effect at the next restart. Run 'pengine resource restart {id} NODE --wait' for each replica, and then for the primary, \
             from which a replica takes over. 'pengine status' names the restarts that are still due",
            need_restart.join(", ")
        ))
    }

    /// Lets the cluster try the instances again that it has given up.
    pub(super) fn clean_up(&self, node: Option<&str>) -> Result<(), CommandError> {
        let change = ResourceChange::Cleanup { node: node.map(str::to_owned) };
        self.site.steering.change(Change::Resource { resource: self.id().to_owned(), change })
    }

    pub(super) fn copy(&self, target: Member<'a>) -> Result<(), CommandError> {
        let (site, primary, node) = (self.site, self.require_primary()?, target.name);
        if primary.name == node {
            return Err(refusal(format_args!(
                "{node} has the primary. First move it with 'pengine resource move {} --promoted'",
                self.id()
            )));
        }
        if !site.is_online(target) {
            return Err(refusal(format_args!("{node} is not online. Start the cluster there first")));
        }
        let (facts, version): (Facts, _) = (self.ask(target, Step::Inspect)?, self.ask::<Facts>(primary, Step::Inspect)?.version);
        refuse_if_any(self.unfitness(target, &facts, version).into_iter().collect())?;
        let password: Option<String> = self.ask(primary, Step::ReadPassword)?;
        let password = password.ok_or_else(|| {
            refusal(format_args!("the primary lacks the replicas' password. Run 'pengine postgresql password {}'", self.id()))
        })?;
        let clients = self.ask(primary, Step::ReadClients)?;

        site.act(format_args!("let {node} log in to all nodes, and them to {node}"), || {
            self.ask::<()>(target, Step::StorePassword(password))?;
            for (member, _) in self.inspect(site.online())?.into_iter().filter(|(_, facts)| facts.has_password) {
                let clients = if member.name == node && !facts.is_enrolled { Vec::clone(&clients) } else { Vec::new() };
                self.ask::<()>(member, Step::Admit { hosts: site.addresses.clone(), clients })?;
            }
            Ok(())
        })?;
        site.act(
            format_args!("copy the database from {} to {node}, and keep the present data beside the copy", primary.name),
            || {
                if !facts.is_enrolled {
                    self.ask::<()>(target, Step::TakeOver)?;
                }
                self.ask::<()>(target, Step::RequestCopy)?;
                self.clean_up(Some(node))
            },
        )?;
        if site.is_dry_run {
            return Ok(());
        }
        let rest = super::database::PATIENCE.rest(&site.steering)?;
        if self.instances(&rest.status).any(|found| found.node.as_deref() == Some(node)) {
            return self.await_replicas(&[target]);
        }
        print_line(&format!(
            "The copy begins when {0} starts on {node}. 'pengine explain {0}' says why it doesn't run there now",
            self.id()
        ))
    }

    pub(super) fn change_password(&self) -> Result<(), CommandError> {
        let (site, primary) = (self.site, self.require_primary()?);
        let nodes = self.inspect(site.members.iter().copied()).map_err(|error| refusal(error.message))?;
        let holders = nodes.iter().filter(|(_, facts)| facts.has_password || facts.is_enrolled).map(|(member, _)| *member);
        site.act("store a new password on all nodes", || self.on_each(holders, &Step::StorePassword(new_password()?)))?;
        // Replicas that stream stay connected in between.
        site.act(format_args!("give it to the role {} on {}", Instance::ROLE, primary.name), || {
            self.ask(primary, Step::SetUpRole)
        })
    }

    pub(super) fn go_on_alone(&self, target: Member<'a>, is_confirmed: bool, is_forced: bool) -> Result<(), CommandError> {
        let (site, id, node) = (self.site, self.id(), target.name);
        if let Some(primary) = self.primary_in(&site.status).filter(|primary| primary.name != node) {
            return Err(refusal(format_args!("{} has the primary of {id}, or has not been fenced yet", primary.name)));
        }
        let facts: Facts = self.ask(target, Step::Inspect)?;
        let Some(position) = facts.position.filter(|_| facts.has_password) else {
            return Err(refusal(format_args!("{node} has no usable copy of {id}")));
        };
        let primary = facts.server.as_ref().filter(|server| server.is_primary && self.primary_in(&site.status).is_some());
        let confirming =
            facts.members.iter().filter(|member| *member == node || primary.is_some_and(|server| server.feeds(member)));
        if primary.is_some() && confirming.count() >= copies(&facts.members) {
            return Err(refusal(format_args!("{node} is the primary, and has enough replicas to commit")));
        }
        for (other, theirs) in self.inspect(site.online().filter(|member| member.name != node))? {
            let is_newer = theirs.is_enrolled && (theirs.position > Some(position) || !facts.is_enrolled);
            if is_newer && primary.is_none() && !is_forced {
                return Err(refusal(format_args!(
                    "{} has newer data than {node}. Go on with that node, or add --force",
                    other.name
                )));
            }
        }
        let others: Vec<&str> = facts.members.iter().map(String::as_str).filter(|member| *member != node).collect();
        let others = if others.is_empty() { "the other nodes".to_owned() } else { others.join(", ") };
        if primary.is_none() {
            print_line(&format!("The data of {node} ends at {position}. Later commits that only {others} have will be lost."))?;
        }
        print_line(&format!(
            "Until a replica has caught up, commits will be only on {node}. Don't let {others} form a cluster without {node}, because they \
             would elect a primary that lacks these commits."
        ))?;
        if !is_confirmed && !site.is_dry_run {
            if !io::stdin().is_terminal() || !io::stderr().is_terminal() {
                return Err(refusal("there is no terminal to ask for confirmation. Add --yes"));
            }
            confirm(&format!("Let {node} go on alone?"), false)?;
        }
        site.act(format_args!("make {node} the only member of {id}"), || {
            self.ask(target, Step::GoOnAlone { node: node.to_owned() })
        })?;
        if !site.status.have_quorum {
            print_line(
                "The cluster has no quorum, so nothing is promoted yet. See \"Continuing on the last node\" in the manual",
            )?;
        }
        Ok(())
    }
}
