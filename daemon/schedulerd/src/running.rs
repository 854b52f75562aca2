//! The scheduler that runs now: which one it is, whether the controller uses it, and how it is replaced.

use std::os::linux::net::SocketAddrExt as _;
use std::os::unix::net::{SocketAddr, UnixStream};
use std::path::Path;
use std::{fmt, fs};

use pengine_host::ipc::abstract_name;
use pengine_host::users::peer_process;
use rustix::process::{Pid, Signal, kill_process};

use crate::envelope::SERVICE;

/// A running scheduler.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Running {
    /// Its process.
    pub pid: i32,
}

/// What became of the attempt to replace the running scheduler.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Replacement {
    /// `pacemakerd` starts the new one.
    Done,
    /// No scheduler runs.
    NotRunning,
    /// The controller uses it. Without its scheduler, the controller would end itself, and the cluster might fence this node.
    InUse,
    /// The system doesn't allow it.
    Refused,
}

impl fmt::Display for Replacement {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str(match self {
            Self::Done => "It runs from now on. No service was interrupted.",
            Self::NotRunning => "It will run when Pacemaker is started.",
            Self::InUse => {
                "The old scheduler still runs, because this node decides for the cluster now. Its controller would end without it.\n\
                 The new one runs after Pacemaker has been restarted on this node. To do that without interrupting services:\n  \
                 crm_attribute --name maintenance-mode --update true\n  \
                 systemctl restart pacemaker\n  \
                 crm_attribute --name maintenance-mode --delete        (when 'crm_mon -1' shows all services again)"
            }
            Self::Refused => "The old scheduler still runs, because only root can end it.",
        })
    }
}

impl Running {
    /// Finds the scheduler that answers on this machine. The system says which process has opened its socket.
    pub fn find() -> Option<Self> {
        let address = SocketAddr::from_abstract_name(abstract_name(SERVICE)).ok()?;
        let pid = peer_process(&UnixStream::connect_addr(&address).ok()?)?;
        Some(Self { pid })
    }

    /// Whether Pacemaker's controller is connected. It connects only on the node that decides for the cluster. Each connection has a folder
    /// that names both processes (SVC-12).
    fn is_in_use(self) -> bool {
        let start = format!("qb-{}-", self.pid);
        let folders = fs::read_dir("/dev/shm").into_iter().flatten().flatten();
        folders.filter_map(|folder| folder.file_name().into_string().ok()).any(|name| {
            let client = name.strip_prefix(&start).and_then(|rest| rest.split('-').next());
            client.is_some_and(|client| Path::new("/proc").join(client).exists())
        })
    }

    /// Ends the running scheduler if that does no harm. `pacemakerd` starts the installed one at once.
    pub fn replace() -> Replacement {
        let Some(running) = Self::find() else { return Replacement::NotRunning };
        if running.is_in_use() {
            return Replacement::InUse;
        }
        match Pid::from_raw(running.pid).map(|pid| kill_process(pid, Signal::TERM)) {
            Some(Ok(())) => Replacement::Done,
            _ => Replacement::Refused,
        }
    }
}
