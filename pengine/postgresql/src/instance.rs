//! The parameters of the resource, and the files of its instance on this node.

use std::ffi::CString;
use std::fs::{self, DirBuilder, File};
use std::os::unix::fs::{DirBuilderExt as _, lchown};
use std::path::{Path, PathBuf};
use std::process::Command;

use nix::unistd::{User, geteuid, initgroups, setgid, setuid};
use rustix::fs::{FlockOperation, flock};
use serde::{Deserialize, Serialize};

use crate::error::{AtPath, Error, Result};
use crate::files;
use crate::settings::{InvalidSettings, Settings};

/// The parent of the instances' run directories.
const RUN_DIRECTORY: &str = "/run/pengine-postgresql";
const SEARCH_PATH: &str = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

/// With less free space, an instance is not chosen as the primary if another one can be.
pub(crate) const RESERVE: u64 = 64 << 20;

/// A resource of this agent. `meta-data.xml` describes the parameters.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[allow(missing_docs)]
pub struct Instance {
    /// The id of the primitive.
    pub resource: String,
    pub bindir: PathBuf,
    pub datadir: PathBuf,
    pub config: PathBuf,
    pub logfile: PathBuf,
    /// The owner of the data, who is also the superuser of the database.
    pub user: String,
    pub settings: Settings,
}

/// Why the parameters of a resource can't be used.
#[derive(Debug, thiserror::Error)]
#[allow(missing_docs)]
pub enum InvalidParameters {
    #[error("the parameter {0} must be an absolute path")]
    Path(&'static str),
    #[error(transparent)]
    Settings(#[from] InvalidSettings),
}

impl Instance {
    /// The default of the parameter `user`.
    pub const USER: &str = "postgres";
    /// The role with which replicas log in.
    pub const ROLE: &str = "pengine";

    /// Reads the parameters through a function that knows them by their names.
    ///
    /// # Errors
    ///
    /// A parameter is missing or invalid.
    pub fn from_parameters(resource: &str, parameter: impl Fn(&str) -> Option<String>) -> Result<Self, InvalidParameters> {
        let path = |name: &'static str, default: Option<PathBuf>| {
            let path = parameter(name).map(PathBuf::from).or(default);
            path.filter(|path| path.is_absolute() && path.file_name().is_some()).ok_or(InvalidParameters::Path(name))
        };
        let datadir = path("datadir", None)?;
        Ok(Self {
            resource: resource.to_owned(),
            bindir: path("bindir", None)?,
            config: path("config", Some(datadir.join("postgresql.conf")))?,
            logfile: path("logfile", Some(files::with_suffix(&datadir, "log")))?,
            datadir,
            user: parameter("user").unwrap_or_else(|| Self::USER.to_owned()),
            settings: parameter("settings").unwrap_or_default().parse()?,
        })
    }

    /// The parameters of a resource for this instance.
    #[must_use]
    pub fn parameters(&self) -> Vec<(&'static str, String)> {
        let paths = [("bindir", &self.bindir), ("datadir", &self.datadir), ("config", &self.config), ("logfile", &self.logfile)];
        let mut parameters = Vec::from(paths.map(|(name, path)| (name, path.display().to_string())));
        parameters.push(("pidfile", self.pid_file().display().to_string()));
        let settings = self.settings.to_string();
        for (name, value, default) in [("user", &self.user, Self::USER), ("settings", &settings, "")] {
            parameters.extend((value != default).then(|| (name, value.clone())));
        }
        parameters
    }

    /// A file that outlasts a boot. It is beside the data, so a repair doesn't touch it, and it follows no name in the cluster.
    pub(crate) fn state_path(&self, name: &str) -> PathBuf {
        self.state_directory().join(name)
    }

    pub(crate) fn state_directory(&self) -> PathBuf {
        files::with_suffix(&self.datadir, "pengine")
    }

    /// A file that ends with a boot, and needs no room on a disk.
    pub(crate) fn run_path(&self, name: &str) -> PathBuf {
        self.run_directory().join(name)
    }

    fn run_directory(&self) -> PathBuf {
        Path::new(RUN_DIRECTORY).join(&self.resource)
    }

    pub(crate) fn password_file(&self) -> PathBuf {
        self.state_path("pgpass")
    }

    pub(crate) fn wal_directory(&self) -> PathBuf {
        self.datadir.join("pg_wal")
    }

    pub(crate) fn standby_signal(&self) -> PathBuf {
        self.datadir.join("standby.signal")
    }

    pub(crate) fn pid_file(&self) -> PathBuf {
        self.datadir.join("postmaster.pid")
    }

    /// One of PostgreSQL's programs. It gets no variable that could lead it to another server.
    pub(crate) fn command(&self, program: &str) -> Command {
        let mut command = Command::new(self.bindir.join(program));
        command.env_clear().env("PATH", SEARCH_PATH).env("LC_MESSAGES", "C").current_dir("/");
        command.envs(User::from_uid(geteuid()).ok().flatten().map(|user| ("HOME", user.dir)));
        command
    }

    pub(crate) fn is_installed(&self) -> Result<bool> {
        files::exists(&self.bindir.join("postgres"))
    }

    pub(crate) fn is_empty(&self) -> Result<bool> {
        Ok(files::names(&self.datadir)?.is_empty())
    }

    /// Whether the volumes of the data and the WAL both have more than the reserve.
    pub(crate) fn has_room(&self) -> Result<bool> {
        for path in [self.state_directory(), self.datadir.clone(), self.wal_directory()] {
            if files::exists(&path)? && files::free_space(&path)? < RESERVE {
                return Ok(false);
            }
        }
        Ok(true)
    }

    /// Makes the run directory, and gives up root's rights for good. All further files belong to that user, who could otherwise
    /// lead root anywhere with a link.
    pub(crate) fn become_user(&self) -> Result<()> {
        let refusal = |reason: &dyn ToString| Error::User { name: self.user.clone(), reason: reason.to_string() };
        let user =
            User::from_name(&self.user).map_err(|error| refusal(&error))?.ok_or_else(|| refusal(&"there is no such user"))?;
        if geteuid() == user.uid {
            return Ok(());
        }
        let directory = self.run_directory();
        rustix::process::umask(rustix::fs::Mode::from_raw_mode(0o022));
        fs::create_dir_all(RUN_DIRECTORY).at(Path::new(RUN_DIRECTORY))?;
        DirBuilder::new().recursive(true).mode(0o700).create(&directory).at(&directory)?;
        lchown(&directory, Some(user.uid.as_raw()), Some(user.gid.as_raw())).at(&directory)?;
        rustix::process::umask(rustix::fs::Mode::from_raw_mode(0o077));
        // Debian's server reads its TLS key as a member of a further group.
        let name = CString::new(user.name).map_err(|error| refusal(&error))?;
        initgroups(&name, user.gid)
            .and_then(|()| setgid(user.gid))
            .and_then(|()| setuid(user.uid))
            .map_err(|error| refusal(&error))
    }

    /// Waits until no other action, command or repair changes the state. The lock ends with the returned file.
    pub(crate) fn lock(&self) -> Result<File> {
        let path = self.run_path("lock");
        let file = File::create(&path).at(&path)?;
        flock(&file, FlockOperation::LockExclusive).at(&path)?;
        Ok(file)
    }
}
