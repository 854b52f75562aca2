//! Writes the heads of constraints, with their resources (LANG-63, LANG-67).

use super::Writer;
use super::lists::value;
use crate::cib::ElementRef;
use crate::crm_language::scores::short_score;

impl Writer<'_> {
    pub fn location_head(&self, location: ElementRef<'_>) -> String {
        let mut words = vec!["location".to_owned(), location.id().unwrap_or_default().to_owned()];
        words.extend(location.attr("rsc").map(str::to_owned));
        words.extend(location.attr("rsc-pattern").map(|pattern| format!("/{pattern}/")));
        if location.child("resource_set").is_some() {
            words.push(format!("{{ {} }}", self.sets(location, "role").join(" ")));
        }
        words.extend(location.attr("role").map(|role| format!("role={}", self.dialect.role(role))));
        words.extend(location.attr("resource-discovery").map(|mode| format!("resource-discovery={mode}")));
        words.extend(score(location));
        words.extend(location.attr("node").map(|node| self.name(node)));
        words.join(" ")
    }

    pub fn colocation_head(&self, colocation: ElementRef<'_>) -> String {
        let mut words = vec!["colocation".to_owned(), colocation.id().unwrap_or_default().to_owned()];
        words.extend(score(colocation));
        words.extend(self.resources(
            colocation,
            &[("rsc", "rsc-role", "rsc-instance"), ("with-rsc", "with-rsc-role", "with-rsc-instance")],
            "role",
        ));
        words.extend(colocation.attr("node-attribute").map(|name| format!("node-attribute={}", value(name))));
        words.join(" ")
    }

    pub fn order_head(&self, order: ElementRef<'_>) -> String {
        let mut words = vec!["order".to_owned(), order.id().unwrap_or_default().to_owned()];
        words.extend(order.attr("kind").map(|kind| format!("{kind}:")));
        words.extend(self.resources(
            order,
            &[("first", "first-action", "first-instance"), ("then", "then-action", "then-instance")],
            "action",
        ));
        words.extend(order.attr("symmetrical").map(|text| format!("symmetrical={text}")));
        words.join(" ")
    }

    pub fn ticket_head(&self, ticket: ElementRef<'_>) -> String {
        let mut words = vec!["rsc_ticket".to_owned(), ticket.id().unwrap_or_default().to_owned()];
        words.push(format!("{}:", ticket.attr("ticket").unwrap_or_default()));
        words.extend(self.resources(ticket, &[("rsc", "rsc-role", "rsc-instance")], "role"));
        words.extend(ticket.attr("loss-policy").map(|policy| format!("loss-policy={policy}")));
        words.join(" ")
    }

    /// Writes the resources of a constraint. Sets that look like a pair get a mark (LANG-48).
    fn resources(&self, constraint: ElementRef<'_>, attributes: &[(&str, &str, &str)], set_attribute: &str) -> Vec<String> {
        let mut last_set = None;
        let mut count = 0;
        for set in constraint.children_named("resource_set") {
            count += set.children().count();
            last_set = Some(set);
        }
        if let Some(last) = last_set {
            let is_plain = last.attr("sequential").is_none() && last.attr("require-all").is_none();
            let mark = (count <= attributes.len() && is_plain).then(|| "_rsc_set_".to_owned());
            return mark.into_iter().chain(self.sets(constraint, set_attribute)).collect();
        }
        let resource = |(name, qualifier, instance): &(&str, &str, &str)| {
            let id = constraint.attr(name)?;
            let qualifier = constraint.attr(qualifier).or_else(|| constraint.attr(instance));
            Some(qualifier.map_or_else(|| id.to_owned(), |qualifier| format!("{id}:{}", self.dialect.role(qualifier))))
        };
        attributes.iter().filter_map(resource).collect()
    }

    fn sets(&self, constraint: ElementRef<'_>, attribute: &str) -> Vec<String> {
        let mut words = Vec::new();
        for set in constraint.children_named("resource_set") {
            let (is_parallel, is_any) = (set.attr("sequential") == Some("false"), set.attr("require-all") == Some("false"));
            let brackets = match (is_parallel, is_any) {
                (_, true) => Some(("[", "]")),
                (true, false) => Some(("(", ")")),
                (false, false) => None,
            };
            words.extend(brackets.map(|(open, _)| open.to_owned()));
            let qualifier = set.attr(attribute).map_or_else(String::new, |text| format!(":{}", self.dialect.role(text)));
            words.extend(set.children().filter_map(ElementRef::id).map(|id| format!("{id}{qualifier}")));
            if is_any && !is_parallel {
                words.push("sequential=true".to_owned());
            }
            words.extend(brackets.map(|(_, close)| close.to_owned()));
        }
        words
    }
}

fn score(constraint: ElementRef<'_>) -> Option<String> {
    let score = constraint.attr("score").map(short_score).or_else(|| constraint.attr("score-attribute").map(str::to_owned))?;
    Some(format!("{score}:"))
}
