//! The state of a cluster, as `crm_mon` shows it.

use roxmltree::{Document, Node as Element};

/// What `crm_mon` says.
#[derive(Debug, Default)]
pub struct Status {
    pub nodes: Vec<Node>,
    pub instances: Vec<Instance>,
}

#[derive(Debug)]
pub struct Node {
    pub name: String,
    pub is_online: bool,
    pub is_standby: bool,
    /// Its controller decides for the cluster.
    pub decides: bool,
}

/// A resource, or an instance of a clone, on a node.
#[derive(Debug)]
pub struct Instance {
    pub resource: String,
    /// None if it isn't active.
    pub node: Option<String>,
    pub role: String,
    pub has_failed: bool,
}

impl Status {
    /// Reads the output of `crm_mon --output-as=xml`. None if it isn't complete.
    pub fn parse(text: &str) -> Option<Self> {
        let document = Document::parse(text).ok()?;
        let list = |name: &str| document.root_element().children().find(|child| child.has_tag_name(name.to_owned().as_str()));
        let attribute = |element: Element<'_, '_>, name: &str| element.attribute(name).unwrap_or_default().to_owned();
        let is_set = |element: Element<'_, '_>, name: &str| element.attribute(name) == Some("true");
        let nodes = list("nodes")?.children().filter(Element::is_element).map(|node| Node {
            name: attribute(node, "name"),
            is_online: ["online"].iter().all(|it| is_set(node, it)) && !["unclean", "pending"].iter().any(|it| is_set(node, it)),
            is_standby: is_set(node, "standby"),
            decides: is_set(node, "is_dc"),
        });
        let resources =
            list("resources").into_iter().flat_map(|all| all.descendants()).filter(|one| one.has_tag_name("resource"));
        let instances = resources.flat_map(|resource| {
            let places: Vec<_> =
                resource.children().filter(|child| child.has_tag_name("node")).map(|node| attribute(node, "name")).collect();
            let places = if places.is_empty() { vec![None] } else { places.into_iter().map(Some).collect() };
            places.into_iter().map(move |node| Instance {
                resource: attribute(resource, "id"),
                node,
                role: attribute(resource, "role"),
                has_failed: is_set(resource, "failed"),
            })
        });
        Some(Self { nodes: nodes.collect(), instances: instances.collect() })
    }

    /// The node that decides for the cluster.
    pub fn deciding(&self) -> Option<&str> {
        self.nodes.iter().find(|node| node.decides).map(|node| node.name.as_str())
    }

    /// The nodes on which a resource is active in a role, and hasn't failed.
    pub fn places(&self, resource: &str, role: &str) -> Vec<&str> {
        let is_meant = |at: &&Instance| at.resource == resource && at.role == role && !at.has_failed;
        self.instances.iter().filter(is_meant).filter_map(|at| at.node.as_deref()).collect()
    }
}
