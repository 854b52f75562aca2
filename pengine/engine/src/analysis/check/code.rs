//! The kinds of findings, each with a stable name, a severity and an explanation.

use crate::model::Severity;

/// Defines the kinds with their names, severities and explanations.
macro_rules! codes {
    ($($(#[$doc:meta])* $code:ident, $name:literal, $severity:ident, $text:literal;)+) => {
        /// The kind of a finding.
        #[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
        #[cfg_attr(feature = "serde", derive(serde::Serialize), serde(rename_all = "kebab-case"))]
        pub enum Code {
            $($(#[$doc])* $code,)+
        }

        impl Code {
            /// All kinds.
            pub const ALL: &[Self] = &[$(Self::$code,)+];

            /// The name that stays the same from version to version.
            #[must_use]
            pub fn name(self) -> &'static str {
                match self { $(Self::$code => $name,)+ }
            }

            /// The severity of these findings.
            #[must_use]
            pub fn severity(self) -> Severity {
                match self { $(Self::$code => Severity::$severity,)+ }
            }

            /// A paragraph that says why it matters, and what to do.
            #[must_use]
            pub fn explanation(self) -> &'static str {
                match self { $(Self::$code => $text,)+ }
            }
        }
    };
}

codes! {
    /// A cluster option that doesn't exist.
    UnknownOption, "unknown-option", Warning,
    "A cluster property set contains a name that isn't a cluster option. The cluster ignores it silently, so the option you \
     intended to set keeps its default. Names are case-sensitive and have hyphens where older versions had underscores.";
    /// A meta-attribute that doesn't exist, but is similar to one that does.
    UnknownMetaAttribute, "unknown-meta-attribute", Warning,
    "A meta-attribute or node attribute has a name that the cluster doesn't know, but that is similar to a known one. The \
     cluster ignores the unknown name, so the attribute you probably intended keeps its default. Custom names are allowed, for \
     example for use in rules; to avoid this warning, choose one that doesn't resemble a built-in name.";
    /// An XML attribute that the element doesn't have.
    UnknownAttribute, "unknown-attribute", Error,
    "An element has an XML attribute that is not valid for this type of element. The attribute is ignored, and a cluster that \
     validates its configuration refuses the document.";
    /// A setting in a place where it has no effect.
    MisplacedSetting, "misplaced-setting", Warning,
    "A setting is in a place where it has no effect: a meta-attribute among the parameters of an agent, a clone option on a resource \
     that isn't cloned, the promoted role of a resource that isn't promotable, or an option of the cluster or of an operation among the meta-attributes of a resource. Move it to the right \
     place.";
    /// A value that the option or attribute doesn't accept.
    InvalidValue, "invalid-value", Error,
    "An option or attribute has an invalid value, or a required value is missing. The cluster then either uses the default, \
     which may be the opposite of what you intended, or ignores the whole element. This code is also reported as a warning when \
     an option is obsolete, when a setting has no effect, or when a resource doesn't meet a requirement that the documentation \
     of a well-known agent states. Examples are a service that starts before its storage or its address, and an address that \
     doesn't follow the primary.";
    /// A reference to something that doesn't exist.
    DanglingReference, "dangling-reference", Error,
    "The configuration refers to something that doesn't exist: a resource, template or tag in a constraint, an element by id-ref, \
     a member of a tag, or a device in a fencing level. The cluster ignores a constraint with such a reference, so resources may run \
     on the wrong nodes or start in the wrong order.";
    /// A location constraint names a node that doesn't exist.
    UnknownNode, "unknown-node", Warning,
    "A location constraint, fence device or fencing level names a node that the cluster doesn't have, so it has no effect. The name may be \
     misspelt, or the node was removed.";
    /// Two elements have the same id.
    DuplicateId, "duplicate-id", Error,
    "Two elements have the same id. Ids have to be unique in the whole configuration. References to a duplicate id have no effect, \
     and a cluster that validates its configuration refuses the document.";
    /// A resource has to be on a node that it is banned from.
    ContradictingLocations, "contradicting-locations", Error,
    "One location constraint requires a resource to be on a node, and another one bans it from there. The ban wins, so the other \
     constraint has no effect.";
    /// Resources have to be together and apart.
    ContradictingColocations, "contradicting-colocations", Error,
    "Some resources have to be on the same node, because of colocations or because they are members of a group, but \
    another colocation keeps them apart. At least one of them can never run. This code is also reported as a warning if a \
    colocation with a finite negative score should keep a group away from another resource, but the combined stickiness of \
    the group's members outweighs that score. Once the two share a node, the group never moves away.";
    /// Resources have to be together, but no node is allowed for all of them.
    ImpossibleColocation, "impossible-colocation", Error,
    "Some resources have to be on the same node, but on every node at least one of them is banned, so they can't all run. Remove \
     one of the bans, or turn the colocation into a preference with a score below INFINITY. This code is also reported as a \
     warning when a resource is colocated with two others that no constraint keeps together. That resource can run only while \
     the other two happen to be on the same node.";
    /// An order constraint starts a resource before the one that it is colocated with.
    ColocationAgainstOrder, "colocation-against-order", Warning,
    "A colocation makes resource A depend on resource B, but an order constraint starts A before B. If B can't run, A either \
     starts needlessly or doesn't start at all. Usually the resources are swapped in one of the two constraints. In a \
     colocation, 'rsc' is placed with 'with-rsc'; in an order constraint, 'then' waits for 'first'. In a colocation with \
     several resource sets, each set depends on the set after it. Within a set, each resource by default depends on the one \
     before it.";
    /// Order constraints form a loop.
    OrderingLoop, "ordering-loop", Error,
    "Order constraints form a loop, so the resources wait for each other and none of them can start as configured. The implicit \
     ordering of a group and its members can be part of the loop. Remove one of the constraints.";
    /// No node is allowed for a resource.
    RunsNowhere, "runs-nowhere", Error,
    "Location constraints ban the resource from every node, or the cluster is opt-in (symmetric-cluster is false) and no constraint \
     allows the resource on any node, or the resource depends on the promotion of a resource that isn't promotable. If you want \
     to keep the resource stopped, set target-role=Stopped instead.";
    /// Nodes can't be fenced.
    NoFencing, "no-fencing", Warning,
    "Fencing is disabled, or no device can fence a node. The cluster can't know whether a node that doesn't answer still writes to \
     your data. If it recovers the resources elsewhere, both nodes may write. If fencing is enabled but there is no device, resources \
     don't start at all. A device can fence a node only if it is enabled and may run on another node. In a fencing level, every \
     device must list the node.";
    /// A stop operation has no timeout.
    NoTimeout, "no-timeout", Warning,
    "Neither the stop operation nor op_defaults sets a timeout, so Pacemaker allows 20 seconds, and pengined the time that the \
     agent advises. A node is fenced if a stop times out. Set a timeout that is long enough for this service.";
    /// Two operations have the same name and interval.
    DuplicateOperation, "duplicate-operation", Error,
    "Two operations of a resource have the same name and interval. The cluster can't distinguish them, even if their roles differ, \
     so neither of them recurs. Make the intervals differ, for example by a second.";
    /// A recurring operation duplicates a more frequent one.
    RedundantInterval, "redundant-interval", Warning,
    "Two recurring operations of a resource perform the same check, and one interval is a multiple of the other. The less \
     frequent one only adds load. Remove it, or give it other parameters (for example OCF_CHECK_LEVEL) or another interval.";
    /// A time counts otherwise than it was probably meant.
    SuspiciousUnit, "suspicious-unit", Warning,
    "A duration must be one whole number with one unit. The cluster ignores anything after that, so 1m30s is read as 1min, and a \
     timeout that isn't above 0 is replaced by 20 seconds. A number without a unit means seconds. If such a number is a multiple \
     of 1000 and amounts to at least an hour, milliseconds were probably intended. Write the unit: 30s, 5min or 30000ms.";
    /// The daemon ignores an option.
    UnheededOption, "unheeded-option", Warning,
    "The configuration belongs to a cluster that runs pengined, but sets a cluster option that pengined ignores, for \
    example one left over from Pacemaker. The finding's message says what pengined offers instead. The option does no \
    harm; remove it if nothing else needs it.";
    /// An order waits for a promotion, but nothing is placed with the promoted instance.
    OrderWithoutColocation, "order-without-colocation", Warning,
    "A resource waits until another one is promoted, but no colocation places it on the node of the promoted instance. An order \
     constraint controls when a resource starts, not where, so the resource may start on a node with an unpromoted instance. Add \
     a colocation with the promoted role: with-rsc-role=\"Promoted\". If the resource may run anywhere, because it uses \
     the promoted instance over the network, no change is needed.";
    /// A resource is placed with a promoted instance, but doesn't wait for the promotion.
    StartBeforePromotion, "start-before-promotion", Warning,
    "A colocation places a resource where another one is promoted, but no order makes it wait for the promotion. So the \
     resource may start too early, and for example mount a device that can't be written yet. The two need an order with \
     first-action=\"promote\" and then-action=\"start\".";
    /// Ordered clones wait for all instances of each other.
    NoInterleave, "no-interleave", Warning,
    "A clone starts after another clone, and doesn't have the meta-attribute interleave=true. So each of its instances waits for all \
     instances of the other clone, not only for the one on its own node. If one node fails or comes back, the instances on all \
     other nodes restart. Set interleave=true for the clone that starts later, unless it really needs all instances of the other one.";
    /// Two nodes can fence each other at the same moment.
    MutualFencing, "mutual-fencing", Warning,
    "The cluster has two nodes, and nothing delays the fencing of one of them. pengined then adds a delay by itself. \
     Under Pacemaker, if the network between them fails, each node fences \
     the other one at the same moment, and both go down. Give one of the fence devices a delay, for example pcmk_delay_base=5s. \
     The node that this device fences then survives the fence race. If one device fences both nodes, give each node its own \
     delay: pcmk_delay_base=n1:5s;n2:0s. Or set the cluster option priority-fencing-delay, and give the important resources a \
     priority, so that the node that runs them survives.";
    /// A constraint was made by a command that moves or bans a resource.
    LeftoverConstraint, "leftover-constraint", Warning,
    "Commands that move a resource or ban it from a node do so with a constraint, whose id begins with cli-. The constraint stays until \
     somebody removes it, so it can still affect where the resource runs long after it has been forgotten. Remove it with \
     'pengine resource clear RESOURCE' once the cluster may place the resource freely again. If the constraint is meant to stay, \
     give it another id.";
    /// The rule of a location constraint has no condition about nodes.
    RuleWithoutNode, "rule-without-node", Warning,
    "The rule of a location constraint has conditions about the time, but none about the node. So it applies to all nodes alike: with \
     the score -INFINITY the resource runs nowhere while the rule holds, and with a positive score the rule changes nothing. To \
     limit the rule to one node, add an expression with attribute=\"#uname\", operation=\"eq\" and the node's name as value.";
    /// A resource has to be with two roles of a resource that a node can't have at once.
    ContradictingRoles, "contradicting-roles", Error,
    "One colocation places a resource where another one is promoted, and a second colocation places it where the same one is \
     unpromoted. No instance has both roles, so the resource can never run. If one role is only a fallback, use scores below \
     INFINITY, for example 1000 for the preferred role and 100 for the fallback.";
    /// A constraint names a resource inside a clone.
    NamesCloneContent, "names-clone-content", Warning,
    "A constraint names the resource inside a clone instead of the clone itself. The cluster ignores such a constraint \
    until an instance has been probed on some node. From then on, it applies to the whole clone, not to single instances. \
    Name the clone instead.";
    /// A resource needs more than any node has.
    UnofferedUtilization, "unoffered-utilization", Error,
    "Because placement-strategy is set, the cluster compares the utilization of each resource with the capacity of each node. \
     This resource needs more than any node provides, so it can't run. If a node doesn't define a utilization attribute, its \
     capacity for that attribute is 0. Correct the name or the number, or add the attribute to the nodes.";
    /// An element in a place where it can't be.
    MisplacedElement, "misplaced-element", Error,
    "An XML element is in a place where it can't be, or has an unknown name. pengine ignores it, and a cluster that validates its \
     configuration refuses the document. Move the element to the right place, or correct its name.";
    /// The configuration lacks a section.
    MissingSection, "missing-section", Error,
    "A configuration must have the sections crm_config, nodes, resources and constraints, even if they are empty. A cluster that \
     validates its configuration refuses the document. Add an empty section, for example <constraints/>.";
    /// The document comes from a newer cluster.
    NewerFeatureSet, "newer-feature-set", Error,
    "The document comes from a cluster with a newer feature set than this program knows. pengine can't interpret such a CIB \
     reliably, so it schedules no actions and checks only ids and references. Use a newer version of pengine. If you wrote the \
     document yourself, correct the attribute crm_feature_set.";
    /// The configuration is larger than pengine supports.
    PastLimit, "past-limit", Error,
    "A clone, bundle, resource set or rule is larger than pengine supports. The message names the limit and its number. pengine \
     doesn't plan for such a configuration, and a cluster refuses it. Nothing else is checked until it is within the limits.";
    /// The scheduler reports a problem, which the message describes.
    SchedulerWarning, "scheduler-warning", Warning,
    "The scheduler reports a problem with a part of the configuration: it ignores or resets that part, or a future version won't \
     support it. The message gives the details.";
}

impl Code {
    /// Finds a kind by its name.
    #[must_use]
    pub fn parse(name: &str) -> Option<Self> {
        Self::ALL.iter().copied().find(|code| code.name() == name)
    }
}
