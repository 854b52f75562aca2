//! The primitives of a cluster. Each one has its own history.

use pengine::record::parameter_digest;

/// A primitive, or an instance of a globally unique clone. All instances of an anonymous clone are one part.
#[derive(Debug, Clone)]
pub struct Part {
    pub name: String,
    pub resource: usize,
    /// The number among the parts of the resource.
    pub member: usize,
    pub role: PartRole,
    /// Whether the part may be active only once.
    pub is_single: bool,
    pub parameters: Vec<(&'static str, String)>,
}

/// The role of a part in its resource.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum PartRole {
    Service,
    /// The connection to a remote node.
    Remote,
    /// A virtual machine that is a guest.
    Machine,
    /// The connection to a guest or bundle node. The launcher is its machine or container.
    Connection {
        launcher: usize,
    },
    /// A container of a bundle. `is_node` is true if a primitive runs in it.
    Container {
        is_node: bool,
    },
    /// The address of a container.
    Address {
        container: usize,
    },
    /// The primitive in the containers of a bundle. All its instances are one part.
    Contained,
}

impl PartRole {
    /// The number of the part that must be active before this one can be.
    pub fn required_part(self) -> Option<usize> {
        match self {
            PartRole::Connection { launcher: required_part } | PartRole::Address { container: required_part } => {
                Some(required_part)
            }
            _ => None,
        }
    }

    /// Whether the part connects a node.
    pub fn is_connection(self) -> bool {
        matches!(self, PartRole::Remote | PartRole::Connection { .. })
    }

    /// Whether the orders of the resource apply to the part. The address and the connection of a container depend only on the
    /// container (INST-85). The connection of a guest depends only on its machine (RSC-12).
    pub fn is_ordered(self) -> bool {
        self.required_part().is_none()
    }

    /// Whether the colocations of the resource apply to the part. The primitive in a container runs where the container runs
    /// (INST-87).
    pub fn is_placed(self) -> bool {
        self.is_ordered() && self != PartRole::Contained
    }

    /// Whether the locations of the resource apply to the part (INST-86).
    pub fn is_located(self) -> bool {
        !matches!(self, PartRole::Connection { .. } | PartRole::Contained)
    }

    /// Whether only cluster nodes can run the part.
    pub fn needs_member(self) -> bool {
        self.is_connection() || self == PartRole::Machine
    }

    /// The interval of the recurring monitor in milliseconds.
    pub fn interval(self) -> u32 {
        match self {
            PartRole::Service | PartRole::Remote | PartRole::Machine | PartRole::Contained => 10_000,
            PartRole::Connection { .. } => 30_000,
            PartRole::Container { .. } | PartRole::Address { .. } => 60_000,
        }
    }

    /// The provider and the type of the agent.
    pub fn agent(self) -> (&'static str, &'static str) {
        match self {
            PartRole::Service | PartRole::Machine | PartRole::Contained => ("heartbeat", "Dummy"),
            PartRole::Remote | PartRole::Connection { .. } => ("pacemaker", "remote"),
            PartRole::Container { .. } => ("heartbeat", "podman"),
            PartRole::Address { .. } => ("heartbeat", "IPaddr2"),
        }
    }
}

impl Part {
    /// The digest of the parameters of an operation, as the history has it. For a recurring operation, it includes the timeout.
    pub fn digest(&self, interval: u32) -> String {
        let timeout = if matches!(self.role, PartRole::Connection { .. }) { "30000" } else { "20000" };
        let parameters = self.parameters.iter().map(|(name, value)| (*name, value.as_str()));
        parameter_digest(parameters.chain([("CRM_meta_timeout", timeout)]), interval)
    }

    /// Whether a resource name in an action means this part. The name of an instance of an anonymous clone may end with its
    /// number.
    pub fn is_called(&self, name: &str) -> bool {
        name.strip_prefix(&self.name).is_some_and(|rest| rest.is_empty() || rest.starts_with(':'))
    }
}
