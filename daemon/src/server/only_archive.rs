//! The saved inputs of a daemon that stands for all nodes of its cluster, as that of a practice cluster does.

use std::path::PathBuf;

use pengine_control::NodeInputs;
use tracing::warn;

use crate::disk::shared_inputs::{Selection, page};
use crate::membership::InputSource;

#[derive(Debug)]
pub(super) struct OnlyArchive {
    /// The inputs are sent in the name of the first.
    pub(super) nodes: Vec<String>,
    pub(super) folder: PathBuf,
}

impl InputSource for OnlyArchive {
    fn inputs(&self, since: Option<i64>, until: Option<i64>) -> Vec<NodeInputs> {
        // Any of the nodes may answer later, and the client must not miss the others.
        let mut all = Vec::new();
        for node in &self.nodes {
            let mut inputs = NodeInputs::default();
            inputs.node.clone_from(node);
            all.push(inputs);
        }
        let Some(inputs) = all.first_mut() else { return all };
        let mut rest = Some(Selection { since, until, below: None });
        while let Some(selection) = rest {
            let read = page(&self.folder, selection).inspect_err(|error| warn!("the saved inputs can't be read: {error}"));
            let Ok(page) = read else { return Vec::new() };
            inputs.files.extend(page.files);
            rest = page.rest;
        }
        all
    }
}
