//! The commands of the language (LANG-6), and their order (LANG-8).

/// A kind of command. The kinds are in the order in which their elements are made and written.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum CommandKind {
    Node,
    Template,
    Primitive,
    Bundle,
    Group,
    Master,
    Clone,
    Monitor,
    Tag,
    Location,
    Colocation,
    Order,
    Ticket,
    FencingTopology,
    Property,
    ResourceDefaults,
    OperationDefaults,
    Role,
    Target,
    AclGroup,
    User,
    Alert,
}

use CommandKind as Kind;

/// Each kind with its names in the language, its XML element, and the section of the configuration that has it.
const KINDS: &[(Kind, &[&str], &str, &str)] = &[
    (Kind::Node, &["node"], "node", "nodes"),
    (Kind::Template, &["rsc_template"], "template", "resources"),
    (Kind::Primitive, &["primitive"], "primitive", "resources"),
    (Kind::Bundle, &["bundle"], "bundle", "resources"),
    (Kind::Group, &["group"], "group", "resources"),
    (Kind::Master, &["ms", "master"], "master", "resources"),
    (Kind::Clone, &["clone"], "clone", "resources"),
    (Kind::Monitor, &["monitor"], "op", "resources"),
    (Kind::Tag, &["tag"], "tag", "tags"),
    (Kind::Location, &["location"], "rsc_location", "constraints"),
    (Kind::Colocation, &["colocation", "collocation"], "rsc_colocation", "constraints"),
    (Kind::Order, &["order"], "rsc_order", "constraints"),
    (Kind::Ticket, &["rsc_ticket"], "rsc_ticket", "constraints"),
    (Kind::FencingTopology, &["fencing_topology", "fencing-topology"], "fencing-topology", "configuration"),
    (Kind::Property, &["property"], "cluster_property_set", "crm_config"),
    (Kind::ResourceDefaults, &["rsc_defaults"], "meta_attributes", "rsc_defaults"),
    (Kind::OperationDefaults, &["op_defaults"], "meta_attributes", "op_defaults"),
    (Kind::Role, &["role"], "acl_role", "acls"),
    (Kind::Target, &["acl_target"], "acl_target", "acls"),
    (Kind::AclGroup, &["acl_group"], "acl_group", "acls"),
    (Kind::User, &["user"], "acl_user", "acls"),
    (Kind::Alert, &["alert"], "alert", "alerts"),
];

impl CommandKind {
    /// The command with this name, in any case of letters.
    pub fn of_word(word: &str) -> Option<Self> {
        KINDS.iter().find(|(_, names, ..)| names.iter().any(|name| name.eq_ignore_ascii_case(word))).map(|(kind, ..)| *kind)
    }

    /// The command that makes this element. `section` is the element around it.
    pub fn of_element(element: &str, section: &str) -> Option<Self> {
        let is_it = |(_, _, name, home): &&(Kind, &[&str], &str, &str)| *name == element && *home == section;
        KINDS.iter().find(is_it).map(|(kind, ..)| *kind)
    }

    /// All names of commands.
    pub fn words() -> impl Iterator<Item = &'static str> {
        KINDS.iter().flat_map(|(_, names, ..)| names.iter().copied())
    }

    /// All kinds, in their order.
    pub fn all() -> impl Iterator<Item = Self> {
        KINDS.iter().map(|(kind, ..)| *kind)
    }

    fn entry(self) -> (&'static str, &'static str, &'static str) {
        let found = KINDS.iter().find(|(kind, ..)| *kind == self);
        found.map_or(("", "", ""), |(_, names, element, section)| (names.first().copied().unwrap_or_default(), element, section))
    }

    /// The name in the language.
    pub fn word(self) -> &'static str {
        self.entry().0
    }

    /// The name of the XML element.
    pub fn element(self) -> &'static str {
        self.entry().1
    }

    /// The element of the configuration that has elements of this kind.
    pub fn section(self) -> &'static str {
        self.entry().2
    }

    /// The place in the order of kinds. Kinds with the same place are taken together (LANG-8, LANG-61).
    pub fn rank(self) -> Self {
        match self {
            Self::Colocation | Self::Order => Self::Location,
            Self::FencingTopology => Self::Ticket,
            Self::AclGroup | Self::User => Self::Target,
            other => other,
        }
    }
}
