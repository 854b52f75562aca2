//! The table of the overview as data: nodes are columns, services are rows.

use std::collections::HashMap;

use maud::{Markup, html};
use pengine_control::{ClusterStatus, NodeStatus, ResourceStatus};

use crate::cluster::Outline;
use crate::links::service_id;

/// The word for the state of a service on a node that has to be fenced.
pub(super) const UNKNOWN: &str = "unknown";

/// Up to this number of nodes, the table has a column for each.
const MOST_COLUMNS: usize = 8;
/// A table with more services than these is folded.
const MOST_ROWS: usize = 40;

/// All nodes and services.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Board {
    /// The columns.
    pub nodes: Vec<Column>,
    /// The rows, in the order of the configuration.
    pub services: Vec<Service>,
}

/// A node.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Column {
    /// Its name.
    pub name: String,
    /// Its condition.
    pub condition: Condition,
    /// Whether it is the coordinator.
    pub is_coordinator: bool,
    /// The number of services that are active there.
    pub active: usize,
}

/// The condition of a node.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[allow(missing_docs)]
pub enum Condition {
    Online,
    Standby,
    Maintenance,
    Offline,
    Unclean,
}

impl Condition {
    fn of(node: &NodeStatus) -> Self {
        match node {
            _ if node.unclean => Self::Unclean,
            _ if !node.online => Self::Offline,
            _ if node.standby => Self::Standby,
            _ if node.maintenance => Self::Maintenance,
            _ => Self::Online,
        }
    }

    pub(crate) fn is_online(self) -> bool {
        self == Self::Online
    }

    /// The class of its colour.
    pub(super) fn class(self) -> &'static str {
        match self {
            Self::Online => "good",
            Self::Standby | Self::Maintenance => "notable",
            Self::Offline | Self::Unclean => "bad",
        }
    }

    /// The condition as a coloured label.
    pub(crate) fn badge(self) -> Markup {
        html! { small.badge.(self.class()) { (self.as_str()) } }
    }

    /// The condition in a word or two.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        match self {
            Self::Online => "online",
            Self::Standby => "in standby",
            Self::Maintenance => "in maintenance",
            Self::Offline => "offline",
            Self::Unclean => "unclean",
        }
    }
}

/// A service. The instances of a clone are one service.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Service {
    /// Its id in the configuration.
    pub id: String,
    /// The outermost group, clone or bundle that it belongs to.
    pub collective: Option<String>,
    /// Where it is active: the number of the column, and its state there.
    pub places: Vec<(usize, Place)>,
    /// Whether the cluster leaves it alone.
    pub is_unmanaged: bool,
    /// Whether it is not even monitored.
    pub is_in_maintenance: bool,
    /// What is being done with it, if it is active nowhere.
    pub pending: Option<String>,
    /// Whether it failed somewhere, or an instance that isn't active did.
    pub has_failed: bool,
}

/// The state of a service on a node.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Place {
    /// Its state.
    pub state: State,
    /// What is being done with it.
    pub pending: Option<String>,
}

/// The state of a service on a node.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
#[allow(missing_docs)]
pub enum State {
    Started,
    Unpromoted,
    Promoted,
    Failed,
    Blocked,
}

impl State {
    fn of(resource: &ResourceStatus) -> Self {
        match resource {
            _ if resource.blocked => Self::Blocked,
            _ if resource.failed => Self::Failed,
            _ if resource.role == "Promoted" => Self::Promoted,
            _ if resource.role == "Unpromoted" => Self::Unpromoted,
            _ => Self::Started,
        }
    }

    /// The state as a word.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        match self {
            Self::Started => "started",
            Self::Unpromoted => "unpromoted",
            Self::Promoted => "promoted",
            Self::Failed => "failed",
            Self::Blocked => "blocked",
        }
    }
}

impl Place {
    /// The state as a word. On a node that has to be fenced, the recorded role says nothing about the present.
    pub(crate) fn word(&self, node: &Column) -> &'static str {
        if node.condition == Condition::Unclean && self.state < State::Failed { UNKNOWN } else { self.state.as_str() }
    }
}

impl Service {
    /// Whether something is being done with it.
    pub(crate) fn is_changing(&self) -> bool {
        self.pending.is_some() || self.places.iter().any(|(_, place)| place.pending.is_some())
    }

    /// The state of the whole service in a word, for the filter.
    #[must_use]
    pub fn summary(&self) -> &'static str {
        match () {
            () if self.has_failed => "failed",
            () if self.is_changing() => "changing",
            () if self.places.is_empty() => "stopped",
            () => "running",
        }
    }
}

impl Board {
    /// Makes the table from the state of the cluster.
    #[must_use]
    pub fn of(status: &ClusterStatus, outline: &Outline) -> Self {
        let columns: HashMap<&str, usize> = status.nodes.iter().enumerate().map(|(at, node)| (node.name.as_str(), at)).collect();
        let mut nodes: Vec<Column> = status.nodes.iter().map(column).collect();
        let mut services: Vec<Service> = Vec::new();
        let mut rows: HashMap<&str, usize> = HashMap::new();
        for resource in &status.resources {
            let id = service_id(&resource.id);
            let row = *rows.entry(id).or_insert_with(|| {
                services.push(Service::new(id, outline.collective(id)));
                services.len() - 1
            });
            let service = &mut services[row];
            service.is_unmanaged |= resource.is_unmanaged();
            service.is_in_maintenance |= resource.maintenance;
            service.has_failed |= resource.failed || resource.blocked;
            match resource.node.as_deref().and_then(|node| columns.get(node)) {
                Some(&column) => {
                    nodes[column].active += 1;
                    service.places.push((column, Place { state: State::of(resource), pending: resource.pending.clone() }));
                }
                None => service.pending = service.pending.take().or_else(|| resource.pending.clone()),
            }
        }
        for failure in &status.failures {
            // A failure matters as long as the service doesn't run elsewhere.
            if let Some(&row) = rows.get(service_id(&failure.resource)) {
                services[row].has_failed |= services[row].places.is_empty();
            }
        }
        services.iter_mut().for_each(|service| service.places.sort_by_key(|(column, _)| *column));
        Self { nodes, services }
    }

    /// Whether the table has a column for each node. With many nodes, each row names its own instead.
    pub(super) fn has_columns(&self) -> bool {
        self.nodes.len() <= MOST_COLUMNS
    }

    /// Whether the table is too long to be read from top to bottom.
    pub(super) fn is_long(&self) -> bool {
        self.services.len() > MOST_ROWS
    }

    /// Whether the table alone doesn't show the state at a glance.
    pub(super) fn is_large(&self) -> bool {
        self.is_long() || !self.has_columns()
    }

    /// Whether the table has the same nodes and services, whatever their state is.
    #[must_use]
    pub fn has_layout_of(&self, other: &Self) -> bool {
        let same_nodes = self.nodes.iter().map(|node| &node.name).eq(other.nodes.iter().map(|node| &node.name));
        let same_place = |(one, two): (&Service, &Service)| one.id == two.id && one.collective == two.collective;
        same_nodes && self.services.len() == other.services.len() && self.services.iter().zip(&other.services).all(same_place)
    }
}

impl Service {
    fn new(id: &str, collective: Option<&str>) -> Self {
        Self {
            id: id.to_owned(),
            collective: collective.map(str::to_owned),
            places: Vec::new(),
            is_unmanaged: false,
            is_in_maintenance: false,
            pending: None,
            has_failed: false,
        }
    }
}

fn column(node: &NodeStatus) -> Column {
    Column { name: node.name.clone(), condition: Condition::of(node), is_coordinator: node.dc, active: 0 }
}

#[cfg(test)]
mod tests {
    use pengine_control::{Failure, Version};

    use super::*;

    fn node(name: &str) -> NodeStatus {
        NodeStatus { name: name.to_owned(), online: true, standby: false, maintenance: false, dc: false, unclean: false }
    }

    fn at(id: &str, role: &str, node: Option<&str>) -> ResourceStatus {
        ResourceStatus {
            id: id.to_owned(),
            agent: "ocf:heartbeat:Dummy".to_owned(),
            role: role.to_owned(),
            node: node.map(str::to_owned),
            managed: true,
            maintenance: false,
            failed: false,
            blocked: false,
            pending: None,
        }
    }

    #[test]
    fn instances_of_a_clone_are_one_service() {
        let outline = Outline::read(r#"<resources><clone id="all"><primitive id="db"/></clone></resources>"#, Version::default());
        let resources =
            vec![at("db:0", "Promoted", Some("bob")), at("db:1", "Unpromoted", Some("alice")), at("web", "Stopped", None)];
        let status = ClusterStatus { nodes: vec![node("alice"), node("bob")], resources, ..ClusterStatus::default() };
        let board = Board::of(&status, &outline);
        let [db, web] = &board.services[..] else { unreachable!("{board:?}") };
        assert_eq!((db.id.as_str(), db.collective.as_deref(), db.summary()), ("db", Some("all"), "running"));
        assert_eq!(
            db.places.iter().map(|(at, place)| (*at, place.state)).collect::<Vec<_>>(),
            [(0, State::Unpromoted), (1, State::Promoted)]
        );
        assert_eq!((web.collective.as_deref(), web.summary()), (None, "stopped"));
    }

    #[test]
    fn a_service_that_failed_and_runs_nowhere_has_failed() {
        let failure = Failure {
            resource: "web".to_owned(),
            operation: "start".to_owned(),
            interval_ms: 0,
            node: "alice".to_owned(),
            exit_status: 1,
            exit_text: String::new(),
            reason: String::new(),
            at: 0,
            count: None,
        };
        let summary = |place: Option<&str>| {
            let resources = vec![at("web", "Started", place)];
            let status = ClusterStatus {
                nodes: vec![node("alice")],
                resources,
                failures: vec![failure.clone()],
                ..ClusterStatus::default()
            };
            Board::of(&status, &Outline::default()).services[0].summary()
        };
        assert_eq!([summary(None), summary(Some("alice"))], ["failed", "running"]);
    }
}
