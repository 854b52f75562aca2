//! What all pages share.

use std::path::PathBuf;
use std::sync::Arc;

use crate::access::{Access, HasAccess};
use crate::audits::Audits;
use crate::cluster::Cluster;

/// The parts of the running console.
#[derive(Debug)]
pub(crate) struct App {
    pub(crate) access: Arc<Access>,
    pub(crate) cluster: Cluster,
    pub(crate) audits: Audits,
    /// The folder with saved inputs, if the command line names one.
    pub(crate) inputs: Option<PathBuf>,
}

/// The state that each handler gets.
pub(crate) type Shared = Arc<App>;

impl App {
    pub(crate) fn new(cluster: Cluster, inputs: Option<PathBuf>) -> Shared {
        Arc::new(Self {
            access: Arc::new(Access::new(!cluster.is_changeable(), cluster.name())),
            cluster,
            audits: Audits::default(),
            inputs,
        })
    }
}

impl HasAccess for App {
    fn access(&self) -> &Access {
        &self.access
    }
}
