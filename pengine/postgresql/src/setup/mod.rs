//! What the commands of `pengine postgresql` do on one node. A command sends each [`Task`] there as JSON, to a process of its own.

mod access;
mod facts;
mod former_setup;
mod trial;

use std::fs::DirBuilder;
use std::os::unix::fs::DirBuilderExt as _;
use std::path::Path;
use std::process::Command;
use std::time::Duration;

use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

pub use self::facts::{Facts, Running};
pub use self::former_setup::remind_of_adoption;
use crate::clock::Moment;
use crate::error::{AtPath, Error, Result};
use crate::instance::Instance;
use crate::program::output;
use crate::rule::members::{Members, Membership};
use crate::rule::position::Timeline;
use crate::server::processes::{self, Postmaster};
use crate::server::sql::Connection;
use crate::server::wal::Wal;
use crate::state_file::{Data, StateFile};
use crate::{files, repair};

/// How long a server that the cluster doesn't run yet gets to start or to shut down.
const SERVER_TIME: Duration = Duration::from_secs(600);

/// A step for an instance.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[allow(missing_docs)]
pub struct Task {
    pub instance: Instance,
    pub step: Step,
}

/// Each step can be repeated. Unless it says otherwise, its answer is `null`.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[allow(missing_docs)]
pub enum Step {
    /// Answers with the [`Instance`] that is installed here. An empty path of the task's instance is looked for.
    Discover,
    /// Answers with the [`Facts`].
    Inspect,
    /// Fails unless the server takes the instance's settings. Answers with those of these names that need a restart.
    TrySettings(Vec<String>),
    /// Answers with the replicas' password, if this node has it.
    ReadPassword,
    StorePassword(String),
    /// Answers with the networks of clients that [`Step::Admit`] has let in.
    ReadClients,
    /// Lets the replicas log in from these addresses, and all roles from the networks of the clients.
    Admit {
        hosts: Vec<String>,
        clients: Vec<String>,
    },
    /// Gives the replicas' role its rights and the stored password. The server is started if it doesn't run.
    SetUpRole,
    /// Keeps the system from starting the server, and stops it.
    TakeOver,
    /// Declares the data intact, with these members and at least this promise.
    Enrol {
        members: Members,
        promise: Timeline,
    },
    /// Makes the instance on this node the only member.
    GoOnAlone {
        node: String,
    },
    RequestCopy,
    /// Removes what the guide for PAF has added to the database.
    CleanDatabase,
    /// Removes the units and files of that guide.
    CleanMachine,
}

impl Task {
    /// Carries out the step. The process gives up root's rights for good.
    ///
    /// # Errors
    ///
    /// The step has failed.
    pub fn carry_out(self) -> Result<Value, Error> {
        let instance = &self.instance;
        match self.step {
            Step::Inspect if !instance.is_installed()? => return Ok(json!(Facts::default())),
            Step::TakeOver => disable_units(instance)?,
            Step::CleanMachine => former_setup::remove_units()?,
            _ => {}
        }
        instance.become_user()?;
        match self.step {
            Step::Discover => return Ok(serde_json::to_value(facts::discover(instance)?)?),
            Step::Inspect => return Ok(json!(Facts::of(instance)?)),
            Step::TrySettings(names) => return Ok(json!(trial::try_settings(instance, &names)?)),
            Step::ReadPassword => return Ok(json!(access::read_password(instance)?)),
            Step::StorePassword(password) => {
                make_state_directory(instance).and_then(|()| access::store_password(instance, &password))?
            }
            Step::Admit { hosts, clients } => access::admit(instance, &hosts, &clients)?,
            Step::ReadClients => return Ok(json!(access::clients(instance)?)),
            Step::SetUpRole => access::set_up_role(instance, &running_server(instance)?)?,
            Step::TakeOver => take_over(instance)?,
            Step::Enrol { members, promise } => {
                enrol(instance, promise, |known| Membership { sets: vec![members], ..known })?;
            }
            Step::GoOnAlone { node } => enrol(instance, Timeline::FIRST, |known| known.alone(&node))?,
            Step::RequestCopy => request_copy(instance)?,
            Step::CleanDatabase => former_setup::clean_database(instance, &running_server(instance)?)?,
            Step::CleanMachine => former_setup::remove_settings(instance)?,
        }
        Ok(Value::Null)
    }
}

fn make_state_directory(instance: &Instance) -> Result<()> {
    let path = instance.state_directory();
    DirBuilder::new().recursive(true).mode(0o700).create(&path).at(&path)?;
    path.parent().map_or(Ok(()), files::sync)
}

/// Debian's units start a server only if this file says so.
fn start_file(instance: &Instance) -> std::path::PathBuf {
    instance.config.with_file_name("start.conf")
}

/// Runs `systemctl`, if the machine has systemd. Returns whether it has succeeded.
fn systemctl(arguments: &[&str]) -> Result<bool> {
    if !files::exists(Path::new("/run/systemd/system"))? {
        return Ok(false);
    }
    match output(Command::new("systemctl").args(arguments), SERVER_TIME) {
        Err(Error::Program { .. }) if arguments.first().is_some_and(|verb| verb.starts_with("is-")) => Ok(false),
        result => result.map(|_| true),
    }
}

fn disable_units(instance: &Instance) -> Result<()> {
    if files::exists(&start_file(instance))? {
        return Ok(());
    }
    for unit in ["postgresql".to_owned(), format!("postgresql-{}", facts::version(instance)?)] {
        if systemctl(&["is-enabled", &unit])? {
            systemctl(&["disable", "--now", &unit])?;
        }
    }
    Ok(())
}

fn take_over(instance: &Instance) -> Result<()> {
    let path = start_file(instance);
    if files::exists(&path)? {
        std::fs::write(&path, "# The cluster starts this server.\nmanual\n").at(&path)?;
        files::sync(&path)?;
    }
    processes::stop(instance, SERVER_TIME, Moment::after(2 * SERVER_TIME))
}

fn running_server(instance: &Instance) -> Result<Connection> {
    if Postmaster::find(instance)?.is_none() {
        let mut command = instance.command("pg_ctl");
        command.args(["start", "--wait", "--timeout=600", "--log"]).arg(&instance.logfile);
        command.arg("--pgdata").arg(instance.config.parent().unwrap_or(&instance.datadir));
        output(&mut command, SERVER_TIME).map_err(|_| processes::ended(instance))?;
    }
    let postmaster = Postmaster::find(instance)?.ok_or_else(|| processes::ended(instance))?;
    Ok(Connection::local(instance, &postmaster))
}

/// Declares the data intact. `announce` makes the new announcement from the known one.
fn enrol(instance: &Instance, promise: Timeline, announce: impl FnOnce(Membership) -> Membership) -> Result<()> {
    let _lock = instance.lock()?;
    make_state_directory(instance)?;
    let (mut file, wal) = (StateFile::open(instance)?, Wal::open(instance)?);
    if !matches!(file.get().data, Data::Foreign | Data::Intact) {
        return Err(Error::Refused("its repair is unfinished, so its data can't be used"));
    }
    let timeline = wal.history()?.end.timeline;
    file.update(|state| {
        state.promise = state.promise.max(promise).max(timeline).max(wal.newest_history());
        state.membership = announce(Membership { system: wal.control.system, ..state.membership.clone() });
        (state.data, state.wants_copy) = (Data::Intact, false);
    })
}

fn request_copy(instance: &Instance) -> Result<()> {
    let _lock = instance.lock()?;
    make_state_directory(instance)?;
    let mut file = match StateFile::open(instance) {
        Err(Error::Damaged(path)) => files::remove(&path).and_then(|()| StateFile::open(instance))?,
        file => file?,
    };
    // Data that can't be read doesn't vote, and nobody can say what it holds. So it is kept.
    let system = file.get().membership.system;
    let is_readable = Wal::open(instance).is_ok_and(|wal| wal.control.system == system && wal.history().is_ok());
    file.update(|state| {
        state.wants_copy = true;
        if state.data == Data::Intact && !is_readable {
            state.data = Data::Foreign;
        }
    })?;
    repair::request(instance)
}
