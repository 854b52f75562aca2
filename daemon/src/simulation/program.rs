//! The two state machines that a daemon can run.

use std::ops::{Deref, DerefMut};

use crate::cluster::ClusterNode;
use crate::node::Node;
use crate::standalone::StandaloneNode;
use crate::term::Term;

#[derive(Debug, Clone)]
pub enum Program {
    Clustered(Box<ClusterNode>),
    Standalone(Box<StandaloneNode>),
}

impl Program {
    pub fn clustered(&self) -> Option<&ClusterNode> {
        if let Self::Clustered(node) = self { Some(node) } else { None }
    }

    pub fn term(&self) -> Option<Term> {
        self.clustered()?.term()
    }

    pub fn is_coordinator(&self) -> bool {
        self.clustered().is_none_or(ClusterNode::is_coordinator)
    }
}

impl Deref for Program {
    type Target = dyn Node;

    fn deref(&self) -> &Self::Target {
        match self {
            Self::Clustered(node) => &**node,
            Self::Standalone(node) => &**node,
        }
    }
}

impl DerefMut for Program {
    fn deref_mut(&mut self) -> &mut Self::Target {
        match self {
            Self::Clustered(node) => &mut **node,
            Self::Standalone(node) => &mut **node,
        }
    }
}
