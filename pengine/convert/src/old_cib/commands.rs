//! The commands that make the configuration of a CIB.

use rustc_hash::FxHashSet;

use super::super::draft::Draft;
use pengine::cib::{Cib, ElementRef, HealthWords, Score};
use pengine::crm_language::draft::{Command, Member, Operation, Pairs, Place, Primitive, Rule, Test};

/// Adds a command for each resource and constraint, and the options.
pub(super) fn add_commands(cib: &Cib, draft: &mut Draft<'_>) {
    let section = |name| cib.section(name).into_iter().flat_map(ElementRef::children);
    draft.properties.extend(section("crm_config").flat_map(set_pairs));
    draft.rsc_defaults.extend(section("rsc_defaults").flat_map(set_pairs));
    draft.op_defaults.extend(section("op_defaults").flat_map(set_pairs));
    let resources = cib.resources().into_iter().flat_map(|resources| resources.descendants().skip(1));
    let constraints = section("constraints");
    draft.commands.extend(resources.filter_map(resource_command));
    draft
        .commands
        .extend(constraints.map(|constraint| constraint_command(constraint).unwrap_or_else(|| Command::xml(constraint))));
}

fn text(element: ElementRef<'_>, name: &str) -> String {
    element.attr(name).unwrap_or_default().to_owned()
}

fn set_pairs(set: ElementRef<'_>) -> impl Iterator<Item = (String, String)> {
    set.children_named("nvpair").map(|pair| (text(pair, "name"), text(pair, "value")))
}

/// Returns the pairs of all sets of a kind. The last set with a name counts.
fn pairs_of(element: ElementRef<'_>, kind: &str) -> Pairs {
    let sets: Vec<ElementRef<'_>> = element.children_named(kind).collect();
    let mut known = FxHashSet::default();
    let from_last = sets.into_iter().rev();
    let mut parts: Vec<Pairs> =
        from_last.map(|set| set_pairs(set).filter(|(name, _)| known.insert(name.clone())).collect()).collect();
    parts.reverse();
    parts.concat()
}

fn resource_command(resource: ElementRef<'_>) -> Option<Command> {
    let id = text(resource, "id");
    let members =
        || resource.children().filter(|child| matches!(child.name(), "primitive" | "group")).map(|child| text(child, "id"));
    let meta = pairs_of(resource, "meta_attributes");
    match resource.name() {
        "primitive" => Some(primitive(resource).map_or_else(|| Command::xml(resource), Command::Primitive)),
        // The language has no empty groups and clones, so a person has to see them.
        "group" | "clone" if members().next().is_none() => Some(Command::xml(resource)),
        "group" => Some(Command::Group { id, members: members().collect(), meta }),
        "clone" => Some(Command::Clone { id, resource: members().next()?, meta }),
        _ => None,
    }
}

fn primitive(resource: ElementRef<'_>) -> Option<Primitive> {
    let has_rule = resource.children().any(|set| set.child("rule").is_some());
    let operations: Vec<ElementRef<'_>> =
        resource.children_named("operations").flat_map(|operations| operations.children_named("op")).collect();
    if has_rule || operations.iter().any(|operation| operation.children().next().is_some()) {
        return None;
    }
    let agent = match (resource.attr("class")?, resource.attr("provider"), resource.attr("type")?) {
        ("ocf", Some("heartbeat"), agent) => agent.to_owned(),
        (class, Some(provider), agent) => format!("{class}:{provider}:{agent}"),
        (class, None, agent) => format!("{class}:{agent}"),
    };
    let operation = |operation: ElementRef<'_>| {
        let attributes = operation.attributes().filter(|(name, _)| !["id", "name"].contains(name));
        let attributes = attributes.map(|(name, value)| (name.to_owned(), value.to_owned())).collect();
        Operation { name: text(operation, "name"), attributes }
    };
    let parameters = pairs_of(resource, "instance_attributes");
    // The language has no line ends in values.
    if parameters.iter().any(|(_, value)| value.contains(char::is_control)) {
        return None;
    }
    Some(Primitive {
        id: text(resource, "id"),
        agent,
        parameters,
        meta: pairs_of(resource, "meta_attributes"),
        operations: operations.into_iter().map(operation).collect(),
    })
}

fn constraint_command(constraint: ElementRef<'_>) -> Option<Command> {
    let id = text(constraint, "id");
    let member = |name: &str, state: &str| {
        let resource = constraint.attr(name)?;
        Some(match constraint.attr(state) {
            Some(state) => Member::with_state(resource, state),
            None => Member::new(resource),
        })
    };
    match constraint.name() {
        "rsc_location" => {
            Some(Command::Location { id, resource: text(constraint, "rsc"), role: None, place: place(constraint)? })
        }
        "rsc_colocation" => Some(Command::Colocation {
            id,
            score: score(constraint)?,
            resource: member("rsc", "rsc-role")?,
            with: member("with-rsc", "with-rsc-role")?,
        }),
        "rsc_order" => Some(Command::Order {
            id,
            score: score(constraint),
            first: member("first", "first-action")?,
            then: member("then", "then-action")?,
            is_symmetrical: constraint.attr("symmetrical") != Some("false"),
        }),
        _ => None,
    }
}

fn score(element: ElementRef<'_>) -> Option<Score> {
    Score::parse(element.attr("score")?, HealthWords::default())
}

fn place(location: ElementRef<'_>) -> Option<Place> {
    if let Some(node) = location.attr("node") {
        return Some(Place::Node(score(location)?, node.to_owned()));
    }
    let rules: Vec<Rule> = location.children().map(rule).collect::<Option<_>>()?;
    // The usual rule for a single node has a shorter form.
    if let [Rule { score, tests, .. }] = rules.as_slice()
        && let [Test::Comparison(attribute, operation, node)] = tests.as_slice()
        && (attribute.as_str(), operation.as_str()) == ("#uname", "eq")
    {
        return Some(Place::Node(*score, node.clone()));
    }
    (!rules.is_empty()).then_some(Place::Rules(rules))
}

/// Reads a rule with tests of node attributes only.
fn rule(rule: ElementRef<'_>) -> Option<Rule> {
    let is_simple = rule.name() == "rule" && rule.attr("role").is_none();
    let tests: Vec<Test> = rule.children().map(test).collect::<Option<_>>()?;
    let is_any = rule.attr("boolean-op") == Some("or");
    (is_simple && !tests.is_empty()).then_some(Rule { score: score(rule)?, is_any, tests })
}

fn test(expression: ElementRef<'_>) -> Option<Test> {
    if expression.name() != "expression" {
        return None;
    }
    let (attribute, operation) = (text(expression, "attribute"), text(expression, "operation"));
    let Some(value) = expression.attr("value") else { return Some(Test::Presence(operation, attribute)) };
    let operation = match expression.attr("type") {
        Some(kind) => format!("{kind}:{operation}"),
        None => operation,
    };
    Some(Test::Comparison(attribute, operation, value.to_owned()))
}
