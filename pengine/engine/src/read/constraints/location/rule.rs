//! Location constraints with a rule: all nodes that match the rule get a score (PLACE-37 to PLACE-39).

use crate::cib::{ElementRef, IdScope, LocationInput, NameValues, NextChange, RuleInput, Score, expand_submatches, rule_passes};
use crate::model::{NodeId, Problem, ResourceId, Role, SchedulerState, parameters};
use crate::read::constraints::location::location_role;
use crate::read::constraints::{Constraint, parse_score};

/// The score for the nodes that match the rule.
enum RuleScore<'c> {
    /// The same score for all nodes.
    Score(Score),
    /// The value of this node attribute.
    Attribute(&'c str),
}

/// The top-level rule of a location.
pub struct Rule<'c> {
    /// The rule's id, which the location gets, too.
    pub id: &'c str,
    /// The role in the rule. Roles in the constraint or the set don't count.
    pub role: Option<Role>,
    element: ElementRef<'c>,
    score: RuleScore<'c>,
    scope: IdScope<'c>,
    reads_parameters: bool,
}

impl<'c> Rule<'c> {
    /// Reads the first rule of a constraint, if there is one and it is valid.
    pub fn read(run: &mut SchedulerState<'c>, constraint: Constraint<'c>, scope: IdScope<'c>) -> Option<Self> {
        let child = constraint.element.child("rule")?;
        let (element, scope) = match child.attr("id-ref") {
            None => (child, scope),
            Some(reference) => {
                let cib = run.cib;
                let Some(target) = cib.find_unique("rule", reference) else {
                    let problem = Problem::DanglingReference { kind: "rule", reference: reference.to_owned() };
                    run.diagnose(constraint.id, problem);
                    return None;
                };
                (target, IdScope { cib, own: None })
            }
        };
        match read_checked(run, constraint, element) {
            Ok((id, role, score)) => {
                let reads_parameters = reads_parameters(element);
                Some(Self { id, role, element, score, scope, reads_parameters })
            }
            Err(problem) => {
                run.diagnose(constraint.id, problem);
                None
            }
        }
    }

    /// Returns the nodes that match the rule, with their scores, last node first (PLACE-39).
    pub fn preferred_nodes(
        &self,
        run: &mut SchedulerState<'_>,
        constraint: Constraint<'_>,
        resource: ResourceId,
        submatches: Option<&[String]>,
    ) -> Vec<(NodeId, Score)> {
        let attribute = match self.score {
            RuleScore::Score(_) => String::new(),
            RuleScore::Attribute(name) => expand_submatches(name, submatches),
        };
        let mut nodes = Vec::new();
        for node in run.cluster.node_order.clone() {
            if !self.passes(run, resource, node, submatches) {
                continue;
            }
            let score = match self.score {
                RuleScore::Score(score) => Some(score),
                RuleScore::Attribute(_) => read_attribute_score(run, constraint, resource, node, &attribute),
            };
            nodes.extend(score.map(|score| (node, score)));
        }
        nodes.reverse();
        nodes
    }

    fn passes(&self, run: &mut SchedulerState<'_>, resource: ResourceId, node: NodeId, submatches: Option<&[String]>) -> bool {
        let parameters = self.reads_parameters.then(|| parameters(run, resource, Some(node)));
        let (none, meta) = (NameValues::default(), run[resource].meta.all());
        let input = RuleInput {
            node: Some(&run[node].attributes),
            location: Some(LocationInput { parameters: parameters.as_deref().unwrap_or(&none), meta: &meta, submatches }),
            ..run.cluster.rule_input()
        };
        let mut change = NextChange::default();
        let passes = rule_passes(self.element, self.scope, &input, &mut change);
        if let Some(time) = change.0 {
            run.cluster.recheck_at(time);
        }
        passes
    }
}

type CheckedRule<'c> = (&'c str, Option<Role>, RuleScore<'c>);

/// Checks the rule's own attributes, in the order of PLACE-37.
fn read_checked<'c>(
    run: &SchedulerState<'_>,
    constraint: Constraint<'_>,
    element: ElementRef<'c>,
) -> Result<CheckedRule<'c>, Problem> {
    let constraint = || constraint.id.to_owned();
    let Some(id) = element.id() else { return Err(Problem::RuleWithoutId { constraint: constraint() }) };
    let rule = || id.to_owned();
    let role = location_role(element.attr("role")).map_err(|role| Problem::InvalidRuleRole {
        constraint: constraint(),
        rule: rule(),
        role: role.to_owned(),
    })?;
    let operator = element.attr("boolean-op").unwrap_or("and");
    if !operator.eq_ignore_ascii_case("and") && !operator.eq_ignore_ascii_case("or") {
        let operator = operator.to_owned();
        return Err(Problem::InvalidRuleOperator { constraint: constraint(), rule: rule(), operator });
    }
    let score = match (element.attr("score-attribute"), element.attr("score")) {
        (Some(attribute), _) => RuleScore::Attribute(attribute),
        (None, None) => return Err(Problem::RuleWithoutScore { rule: rule() }),
        (None, Some(text)) => {
            let score = parse_score(run, text);
            RuleScore::Score(score.ok_or_else(|| Problem::InvalidRuleScore { rule: rule(), score: text.to_owned() })?)
        }
    };
    Ok((id, role, score))
}

/// Whether the rule may depend on the resource's parameters. They are evaluated only then, because that takes long for all
/// nodes. A reference to another rule counts as if it did.
fn reads_parameters(rule: ElementRef<'_>) -> bool {
    rule.descendants().skip(1).any(|condition| {
        let source = condition.attr("value-source");
        source.is_some_and(|source| source.eq_ignore_ascii_case("param")) || condition.attr("id-ref").is_some()
    })
}

fn read_attribute_score(
    run: &mut SchedulerState<'_>,
    constraint: Constraint<'_>,
    resource: ResourceId,
    node: NodeId,
    attribute: &str,
) -> Option<Score> {
    let source = attribute_node(run, resource, node)?;
    let value = run[source].attribute(attribute).filter(|value| !value.is_empty())?;
    let score = parse_score(run, value);
    if score.is_none() {
        let problem = Problem::InvalidAttributeScore {
            constraint: constraint.id.to_owned(),
            node: run[node].name.clone(),
            attribute: attribute.to_owned(),
            value: value.to_owned(),
        };
        run.diagnose(constraint.id, problem);
    }
    score
}

/// Returns the node whose attributes count for a resource on this node. For a guest node, it may be the node that the guest
/// runs on (PLACE-39).
fn attribute_node(run: &SchedulerState<'_>, resource: ResourceId, node: NodeId) -> Option<NodeId> {
    if run[resource].meta("container-attribute-target") != Some("host") || !run.cluster.is_guest(node) {
        return Some(node);
    }
    let launcher = run.cluster.launcher_of(node)?;
    run[launcher].active_on.first().copied()
}
