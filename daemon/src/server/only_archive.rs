//! The saved inputs of a daemon that stands for all nodes of its cluster, as that of a practice cluster does.

use std::path::PathBuf;

use pengine_control::NodeInputs;
use tracing::warn;

use crate::disk::shared_inputs::{Selection, page};
use crate::membership::InputSource;

#[derive(Debug)]
pub(super) struct OnlyArchive {
    pub(super) node: String,
    pub(super) folder: PathBuf,
}

impl InputSource for OnlyArchive {
    fn inputs(&self, since: Option<i64>, until: Option<i64>) -> Vec<NodeInputs> {
        let (mut inputs, mut rest) = (NodeInputs::default(), Some(Selection { since, until, below: None }));
        inputs.node.clone_from(&self.node);
        while let Some(selection) = rest {
            let read = page(&self.folder, selection).inspect_err(|error| warn!("the saved inputs can't be read: {error}"));
            let Ok(page) = read else { return Vec::new() };
            inputs.files.extend(page.files);
            rest = page.rest;
        }
        vec![inputs]
    }
}
