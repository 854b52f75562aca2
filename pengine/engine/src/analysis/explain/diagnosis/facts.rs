//! Facts behind a cause: failed operations, where settings come from, who uses a node's capacity, promotion scores.

use super::super::NodeCondition;
use super::super::context::ExplainContext;
use super::{AttributeTest, FailureNote, LocationNote, MainCause, Obstacle, PromotionNote, SettingNote, SettingPlace};
use crate::analysis::careful::is_of_pengined;
use crate::analysis::record::{Entry, remembers_failures};
use crate::analysis::wanted::AwaitedPrimary;
use crate::cib::{ElementRef, Score, other_option_name};
use crate::model::{BanReason, Cause, FailedOperation, Hold, Location, NodeId, ResourceId, Role, Task, amount};
use crate::place::promotion_score::agent_score;

/// The execution status of an operation that took too long.
const TIMED_OUT: i64 = 2;

impl ExplainContext<'_, '_> {
    /// The last failed operation of a resource on a node.
    pub(super) fn last_failure(&self, resource: ResourceId, node: NodeId) -> Option<FailureNote> {
        let leaves = self.run.cluster.leaves(resource).into_iter();
        let failed = leaves.flat_map(|leaf| self.failed_operations(leaf)).filter(|failed| failed.node == node);
        failed.map(|failed| self.failure_note(failed)).max_by_key(|note| note.at)
    }

    pub(super) fn failure_note(&self, failed: &FailedOperation) -> FailureNote {
        let (run, entry) = (self.run, Entry::read(self.run.cib.element(failed.entry)));
        let (operation, at, execution) = (entry.operation().to_owned(), entry.changed_at(), entry.execution());
        let timeout = i64::from(run[failed.resource].failure_timeout_ms / 1000);
        // Pacemaker records when an operation began, and `pengined` when it ended. A monitor finds what happened since the one before.
        let took = entry.took_ms().unwrap_or(0).div_ceil(1000);
        let began = at.map(|at| if is_of_pengined(run.cib) { at.saturating_sub_unsigned(took) } else { at });
        FailureNote {
            span: began
                .map(|began| (began.saturating_sub(i64::from(entry.interval_ms() / 1000)), began.saturating_add_unsigned(took))),
            is_fatal: operation == "start" && run.cluster.options.start_failure_is_fatal,
            interval_ms: entry.interval_ms(),
            status: entry.exit_status(),
            timeout_ms: self.failed_settings(failed).filter(|_| execution == TIMED_OUT).map(|settings| settings.timeout_ms),
            reason: entry.reason().map(str::to_owned),
            expires: at.filter(|_| timeout > 0).map(|at| at.saturating_add(timeout)),
            zone: run.cib.time_zone(),
            signs: Box::new(self.signs(failed, entry.is_probe())),
            execution,
            operation,
            at,
        }
    }

    /// How often a resource failed on a node.
    pub(super) fn fail_count(&self, resource: ResourceId, node: NodeId) -> Score {
        let leaves = self.run.cluster.leaves(resource);
        let is_meant = |attribute: &str| leaves.iter().any(|&leaf| remembers_failures(attribute, &self.run[leaf].xml_id));
        let counts = self.run[node].attributes.iter();
        let counts = counts.filter(|(attribute, _)| attribute.starts_with("fail-count-") && is_meant(attribute));
        let counts = counts.filter_map(|(_, text)| Score::parse(text, self.run.cluster.options.health_words));
        counts.fold(Score::ZERO, |sum, next| sum + next)
    }

    /// Finds where a meta-attribute of a resource comes from.
    pub(in crate::analysis) fn setting(&self, resource: ResourceId, name: &str) -> Option<SettingNote> {
        let run = self.run;
        let value = run[resource].meta(name)?.to_owned();
        let place = run.cluster.ancestry(resource).find_map(|at| self.place_in(at, name, &value)).or_else(|| {
            let defaults = run.cib.section("rsc_defaults")?;
            has_setting(defaults, name, &value).then_some(SettingPlace::Defaults)
        });
        place.map(|place| SettingNote { name: name.to_owned(), value, place })
    }

    /// The same for a meta-attribute with a default.
    pub(super) fn setting_or(&self, resource: ResourceId, name: &str, default: &str) -> SettingNote {
        let value = self.run[resource].meta(name).unwrap_or(default).to_owned();
        self.setting(resource, name).unwrap_or_else(|| SettingNote { name: name.to_owned(), value, place: SettingPlace::Default })
    }

    /// A cluster option, under the name that the configuration uses.
    pub(super) fn option(&self, name: &str) -> SettingNote {
        let value = self.run.cluster.options.texts.get(name).unwrap_or_default().to_owned();
        let pairs = self.run.cib.section("crm_config").into_iter().flat_map(ElementRef::descendants);
        let mut names = pairs.filter(|pair| pair.attr("value") == Some(&value)).filter_map(|pair| pair.attr("name"));
        match names.find(|&set| set == name || Some(set) == other_option_name(name)) {
            Some(name) => SettingNote { name: name.to_owned(), value, place: SettingPlace::Options },
            None => SettingNote { name: name.to_owned(), value, place: SettingPlace::Default },
        }
    }

    /// Why the controller leaves a resource alone, if it does.
    pub(super) fn held(&self, at: ResourceId) -> Option<MainCause> {
        let resource = self.run[at].xml_id.clone();
        let Hold { primary, node, dependent, is_blocked, .. } =
            self.holds.iter().find(|hold| hold.left_alone.contains(&resource))?.clone();
        Some(MainCause::Held { resource, primary, node, dependent, is_blocked })
    }

    fn place_in(&self, resource: ResourceId, name: &str, value: &str) -> Option<SettingPlace> {
        let element = self.definition(&self.run[resource].xml_id)?;
        if has_setting(element, name, value) {
            return Some(SettingPlace::Resource { id: self.run[resource].xml_id.clone() });
        }
        let template = crate::cib::ConfiguredResource::of(element).template()?;
        has_setting(template, name, value).then(|| SettingPlace::Template { id: template.id().unwrap_or_default().to_owned() })
    }

    /// The utilization attribute that a resource lacks most on a node, and who uses it there, the largest first.
    pub(super) fn missing_capacity(&self, resource: ResourceId, node: NodeId) -> Option<Obstacle> {
        let run = self.run;
        let free_of = |name: &str| run[node].utilization.get(name).map_or(0, |text| i64::from(amount(text)));
        let needs = run[resource].utilization.iter().map(|(name, text)| (name.as_str(), i64::from(amount(text))));
        let (attribute, needed) =
            needs.filter(|&(name, needed)| needed > free_of(name)).max_by_key(|&(name, needed)| needed - free_of(name))?;
        let there =
            run.cluster.all_resources().into_iter().filter(|&at| run[at].is_primitive() && run[at].assigned == Some(node));
        let users = there.filter_map(|at| {
            let used = run[at].utilization.get(attribute).map(|text| i64::from(amount(text)))?;
            Some((run[at].xml_id.clone(), used))
        });
        let others = run.cib.occupants.iter().filter_map(|all| all.get(&run[node].name)).flatten();
        let others = others.filter(|other| other.capacity == attribute);
        let others = others.map(|other| (other.primitive.to_string(), i64::try_from(other.amount).unwrap_or(i64::MAX)));
        let mut users = Vec::from_iter(users.chain(others).filter(|&(_, used)| used > 0));
        users.sort_unstable_by(|(first, first_used), (second, second_used)| (second_used, first).cmp(&(first_used, second)));
        Some(Obstacle::Capacity { attribute: attribute.to_owned(), needed, free: free_of(attribute), users })
    }

    /// How each instance of a promotable clone does in the choice of those to promote, best first.
    pub(super) fn promotions(&self, clone: ResourceId) -> Vec<PromotionNote> {
        let run = self.run;
        let mut notes: Vec<PromotionNote> = Vec::new();
        for &instance in &run[clone].children {
            if let Some(node) = run.cluster.single_assigned_node(instance) {
                notes.push(self.promotion(clone, instance, node));
            }
        }
        notes.sort_by_key(|note| (note.next_role != Some(Role::Promoted), std::cmp::Reverse(note.total)));
        let without = run.cluster.node_order.iter().copied().filter(|&node| !run[node].is_available());
        let missing: Vec<PromotionNote> = without
            .filter(|&node| self.score(clone, node).is_some() && notes.iter().all(|note| note.node != run[node].name))
            .map(|node| PromotionNote { next_role: None, total: None, ..self.promotion(clone, clone, node) })
            .collect();
        notes.extend(missing);
        notes
    }

    pub(super) fn promotion(&self, clone: ResourceId, instance: ResourceId, node: NodeId) -> PromotionNote {
        let run = self.run;
        let leaves = run.cluster.leaves(instance).into_iter();
        let locations = run[instance].locations.iter().chain(run[clone].locations.iter().filter(|_| instance != clone));
        let promoted = locations.map(|&id| &run[id]).filter(|location| location.role == Some(Role::Promoted));
        let scored = promoted.flat_map(|location| {
            let here = location.nodes.iter().filter(move |(at, _)| *at == node);
            here.map(|&(_, score)| self.location(location, score, node))
        });
        let lacks = |usage: &crate::model::TicketUse| {
            let ticket = run.cluster.tickets.get(usage.ticket).filter(|ticket| !ticket.granted || ticket.standby)?;
            (usage.role == Some(Role::Promoted)).then(|| ticket.id.clone())
        };
        let is_promoted = |leaf: ResourceId| {
            let is_promoting = run[leaf].pending.as_ref().is_some_and(|pending| pending.task == Task::Promote);
            run[leaf].role == Role::Promoted && run[leaf].active_on.contains(&node) && !is_promoting
        };
        let sheet = run
            .score_trace
            .iter()
            .filter(|_| run[instance].promotion_priority >= 0)
            .flat_map(|trace| trace.sheet(clone).on(node));
        let preferences = sheet.filter(|part| part.cause != Cause::Promotion);
        PromotionNote {
            is_promoted: run.cluster.leaves(instance).into_iter().any(is_promoted),
            node: self.node_name(node),
            next_role: Some(run.cluster.next_role_of(instance)),
            condition: self.condition(node),
            agent_score: leaves.filter_map(|leaf| agent_score(run, leaf, node)).reduce(|sum, next| sum + next),
            locations: scored.collect(),
            failure: self.last_failure(instance, node),
            ticket: run[clone].tickets.iter().find_map(|&id| lacks(&run.cluster[id])),
            preferences: preferences.map(|&part| self.note(part)).collect(),
            total: Some(Score::new(run[instance].promotion_priority.into())),
        }
    }

    /// A location constraint, or the one that has its rule.
    pub(super) fn location(&self, location: &Location, score: Score, node: NodeId) -> LocationNote {
        let (id, precaution) = (location.id.as_str(), location.precaution);
        let Some(constraint) = self.constraint(id) else {
            let pin = self
                .run
                .precautions
                .pins
                .get(&self.run[location.resource].xml_id)
                .filter(|_| precaution == Some(BanReason::Pinned));
            return LocationNote {
                id: id.to_owned(),
                score,
                tests: Vec::new(),
                depends_on_time: false,
                precaution,
                pin: pin.cloned().map(Box::new),
                awaited: AwaitedPrimary::of(self.run, location.resource)
                    .filter(|_| precaution == Some(BanReason::ColdStart))
                    .map(Box::new),
            };
        };
        let tests = constraint.descendants().filter_map(|at| {
            let attribute = at.attr(if at.name() == "rule" { "score-attribute" } else { "attribute" });
            // The other names with a `#` are fixed, such as the node's own.
            let attribute = attribute.filter(|name| !name.starts_with('#') || name.starts_with("#health"))?.to_owned();
            Some(AttributeTest {
                operation: if at.name() == "rule" { "score" } else { at.attr("operation")? }.to_owned(),
                value: at.attr("value").map(str::to_owned),
                actual: self.run[node].attribute(&attribute).map(str::to_owned),
                attribute,
            })
        });
        LocationNote {
            id: constraint.id().unwrap_or(id).to_owned(),
            score,
            tests: tests.collect(),
            depends_on_time: constraint.descendants().any(|at| at.name() == "date_expression"),
            precaution,
            pin: None,
            awaited: None,
        }
    }

    /// Whether a clone could have a promoted instance, but has none.
    pub(super) fn lacks_promotion(&self, clone: ResourceId) -> bool {
        let run = self.run;
        let children = &run[clone].children;
        run.cluster.is_promotable(clone)
            && run[clone].clone_config().is_some_and(|config| config.promoted_max > 0)
            && children.iter().any(|&at| !run.cluster.assigned_nodes(at).is_empty())
            && children.iter().all(|&at| run.cluster.next_role_of(at) != Role::Promoted)
    }

    /// Whether a node can't run resources.
    pub(super) fn is_unusable(&self, node: NodeId) -> bool {
        self.condition(node) != NodeCondition::Online || !self.run[node].is_available()
    }
}

/// Whether an element's own meta-attributes have a value.
fn has_setting(element: ElementRef<'_>, name: &str, value: &str) -> bool {
    let sets = element.children_named("meta_attributes");
    let mut pairs = sets.flat_map(|set| set.children_named("nvpair"));
    pairs.any(|pair| pair.attr("name") == Some(name) && pair.attr("value") == Some(value))
}
