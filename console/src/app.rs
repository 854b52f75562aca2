//! What all pages share.

use std::path::PathBuf;
use std::sync::Arc;

use pengine_practice::Controls;

use crate::access::{Access, HasAccess};
use crate::audits::Audits;
use crate::cluster::Cluster;
use crate::past::Memory;

/// The parts of the running console.
#[derive(Debug)]
pub(crate) struct App {
    pub(crate) access: Arc<Access>,
    pub(crate) cluster: Cluster,
    pub(crate) audits: Audits,
    /// The folder with saved inputs, if the command line names one.
    pub(crate) inputs: Option<PathBuf>,
    pub(crate) past: Memory,
    /// None for a real cluster.
    pub(crate) practice: Option<Controls>,
}

/// The state that each handler gets.
pub(crate) type Shared = Arc<App>;

impl App {
    pub(crate) fn new(cluster: Cluster, inputs: Option<PathBuf>) -> Shared {
        Self::with(cluster, inputs, None)
    }

    /// A console that knows only a practice cluster: its socket and its history.
    pub(crate) fn of_practice(practice: Controls) -> Shared {
        Self::with(Cluster::of_practice(&practice), Some(practice.inputs().to_owned()), Some(practice))
    }

    fn with(cluster: Cluster, inputs: Option<PathBuf>, practice: Option<Controls>) -> Shared {
        Arc::new(Self {
            access: Arc::new(Access::new(!cluster.is_changeable(), cluster.name())),
            cluster,
            audits: Audits::default(),
            inputs,
            past: Memory::default(),
            practice,
        })
    }
}

impl HasAccess for App {
    fn access(&self) -> &Access {
        &self.access
    }
}
