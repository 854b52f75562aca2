//! `pengine cluster backup` and `restore`: save what makes some machines a cluster, and bring it back onto blank ones.

mod archive;

use std::collections::{BTreeMap, BTreeSet};
use std::path::PathBuf;

use clap::Args;
use pengine::AgentRecords;
use pengine::cib::EditableCib;
use pengine_controller::verdict::Hold;
use pengine_host::files::{Durability, NewFile};

use self::archive::{Archive, SETTINGS};
use super::files::Files;
use super::handover::Manager;
use super::machine::Member;
use super::patience::{incomplete, items};
use super::print_line;
use super::setup::Setup;
use crate::live::steering::{Steering, confirm};
use crate::output::{print_note, print_warning};
use crate::{CommandError, real_now, status};

#[derive(Debug, Args)]
pub(super) struct BackupArgs {
    /// The new archive, such as cluster.tar.bz2. It has keys and passwords, so only root can read it
    file: PathBuf,
    /// Replace an existing file
    #[arg(long)]
    force: bool,
}

#[derive(Debug, Args)]
pub(super) struct RestoreArgs {
    /// An archive from 'pengine cluster backup'
    file: PathBuf,
    /// Don't ask for confirmation
    #[arg(long)]
    yes: bool,
}

impl BackupArgs {
    pub(super) fn run(
        &self,
        members: &[Member<'_>],
        corosync: Files,
        steering: &Steering,
        is_dry_run: bool,
    ) -> Result<(), CommandError> {
        let file = self.file.display();
        if self.file.exists() && !self.force {
            return Err(CommandError::new(status::CANNOT_CREATE, format_args!("{file} exists; --force replaces it")));
        }
        let (mut nodes, mut at_boot, mut gaps) = (BTreeMap::new(), BTreeSet::new(), Vec::new());
        for (member, setup) in members.iter().zip(Setup::of_all(members.iter().map(|member| member.machine))?) {
            if setup.as_ref().is_ok_and(|setup| setup.is_enabled("pengined")) {
                at_boot.insert(member.name.to_owned());
            }
            match setup.and_then(|_| member.machine.pack(&SETTINGS)) {
                Ok(settings) => drop(nodes.insert(member.name.to_owned(), settings)),
                Err(error) => gaps.push(format!("{}: {}", member.name, error.message)),
            }
        }
        let names = Vec::from_iter(nodes.keys().map(String::as_str)).join(", ");
        let configuration = steering.cib()?.to_xml_without(|at| at.parent().is_some_and(|parent| parent.name() == "status"));
        let archive = Archive { configuration, corosync, nodes, at_boot };
        let write = || {
            let bytes = archive.to_bytes(real_now().unsigned_abs())?;
            // Now is a better time than a disaster to learn that it can't be restored.
            Archive::read(&bytes)?;
            if is_dry_run { Ok(()) } else { NewFile::with_mode(&self.file, 0o600)?.write_parts(&[&bytes], Durability::Durable) }
        };
        write().map_err(|error| CommandError::new(status::CANNOT_WRITE, format_args!("can't write {file}: {error}")))?;
        let verb = if is_dry_run { "Would save" } else { "Saved" };
        print_line(&format!("{verb} the configuration, corosync's files and the settings of {names} in {file}"))?;
        if gaps.is_empty() {
            Ok(())
        } else {
            Err(incomplete(format_args!("the backup lacks the settings of some nodes:{}", items(gaps))))
        }
    }
}

/// A backup that was found intact.
pub(super) struct Restore {
    archive: Archive,
    is_confirmed: bool,
}

impl RestoreArgs {
    pub(super) fn open(&self) -> Result<Restore, CommandError> {
        let refuse = |problem: &str, error| {
            CommandError::new(
                status::UNREADABLE,
                format_args!("nothing was changed, because {} {problem}: {error}", self.file.display()),
            )
        };
        let bytes = std::fs::read(&self.file).map_err(|error| refuse("can't be read", error))?;
        let archive = Archive::read(&bytes).map_err(|error| refuse("is damaged, or is no backup of a cluster", error))?;
        Ok(Restore { archive, is_confirmed: self.yes })
    }
}

impl Restore {
    pub(super) fn corosync(&self) -> &Files {
        &self.archive.corosync
    }

    /// `install` gives corosync's files to all machines, or to none.
    pub(super) fn run(
        &self,
        members: &[Member<'_>],
        install: impl FnOnce() -> Result<(), CommandError>,
        is_dry_run: bool,
    ) -> Result<(), CommandError> {
        require_stopped(members)?;
        let configuration = self.configuration()?;
        for Member { name, .. } in members.iter().filter(|member| !self.archive.nodes.contains_key(member.name)) {
            print_warning(format_args!(
                "the backup has no settings and secrets of {name}; copy them from another node afterwards"
            ));
        }
        let names = Vec::from_iter(members.iter().map(|member| member.name)).join(", ");
        if is_dry_run {
            return print_line(&format!("The backup is intact. Would restore the cluster on {names}"));
        }
        confirm(&format!("Replace the cluster's configuration and settings on {names}?"), self.is_confirmed)?;
        install()?;
        for member in members {
            self.restore(*member, &configuration).map_err(|error| {
                let next = "The restore is incomplete. Don't start the cluster; fix this, and run the command again";
                CommandError::new(error.status, format_args!("{}\n{next}", error.message))
            })?;
        }
        print_line("Next: put the services and their data in place, and run 'pengine cluster start' and 'pengine cluster doctor'")
    }

    /// The configuration as `cluster stop` would leave it, so that no resource starts before its data is there.
    fn configuration(&self) -> Result<String, CommandError> {
        let mut cib =
            EditableCib::parse(&self.archive.configuration).map_err(|error| CommandError::new(status::UNREADABLE, error))?;
        if let Some(records) = AgentRecords::remove(&mut cib) {
            print_note(format!(
                "the restore leaves out {records}, because old values could get outdated data promoted. If no primary comes up, see \
                 \"If no node is the primary\" in the manual"
            ));
        }
        Hold::Maintenance.set(&mut cib);
        Ok(cib.to_xml())
    }

    fn restore(&self, Member { name, machine }: Member<'_>, configuration: &str) -> Result<(), CommandError> {
        // Debian's package starts corosync with a sample configuration.
        machine.text("systemctl stop corosync")?;
        if let Some(settings) = self.archive.nodes.get(name) {
            machine.run("tar --extract --file - --directory / && sync && systemctl daemon-reload", settings)?;
        }
        Manager::Pengined.import(machine, configuration.as_bytes())?;
        let cib = pengine::Cib::parse(configuration).map_err(|error| CommandError::new(status::UNREADABLE, error))?;
        super::units::enable_after_restore(Member { name, machine }, &cib)?;
        // A reboot before 'cluster start' starts no resource, because the configuration holds them.
        if self.archive.at_boot.contains(name) {
            machine.text(super::units::START_AT_BOOT)?;
        }
        print_line(&format!("Restored the configuration and the settings of {name}"))
    }
}

fn require_stopped(members: &[Member<'_>]) -> Result<(), CommandError> {
    let obstacle = |(member, setup): (&Member<'_>, Result<Setup, CommandError>)| {
        let problem = match setup {
            Err(error) => error.message,
            Ok(setup) if !setup.is_installed("pengined") || !setup.is_installed("corosync") => {
                "install pengined and corosync first".to_owned()
            }
            Ok(setup) if setup.is_stopped("pengined") && setup.is_stopped("pacemaker") => return None,
            Ok(_) => "the cluster is running; 'pengine cluster stop' stops it".to_owned(),
        };
        Some(format!("{}: {problem}", member.name))
    };
    let obstacles = items(members.iter().zip(Setup::of_all(members.iter().map(|member| member.machine))?).filter_map(obstacle));
    if obstacles.is_empty() {
        return Ok(());
    }
    Err(incomplete(format_args!(
        "nothing was changed, because a restore needs all nodes up, and the cluster stopped on them:{obstacles}"
    )))
}
