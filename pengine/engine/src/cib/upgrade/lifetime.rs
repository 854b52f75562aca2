//! Upgrades location constraints with several rules or with a lifetime from 3.10 to 4.0 (steps m and n of CIB section 2.1).

use super::Upgrade;
use super::to_4_0::NEW_ID_PREFIX;
use crate::cib::ElementId;

impl Upgrade<'_> {
    /// Upgrades a location constraint.
    pub(super) fn upgrade_location(&mut self, constraint: ElementId) {
        let rules = self.children(constraint, "rule");
        if rules.len() < 2 {
            return self.convert_lifetime(constraint);
        }
        let old_id = self.id_text(constraint);
        // Step m: each rule becomes a constraint in the place of the old one.
        for &rule in &rules {
            self.edit().remove(rule);
        }
        for (number, rule) in (1..).zip(rules) {
            let tree = self.edit();
            let copy = tree.duplicate_as_root(constraint);
            tree.move_before(copy, constraint);
            tree.move_comments(constraint, copy);
            tree.set(copy, "id", &format!("{NEW_ID_PREFIX}{old_id}-{number}"));
            tree.move_to(rule, copy);
            self.convert_lifetime(copy);
        }
        self.edit().remove(constraint);
    }

    /// Step n: moves the lifetime and the old rule into a new rule. That rule has no score, so the scheduler ignores the whole constraint
    /// (CIB-15).
    fn convert_lifetime(&mut self, constraint: ElementId) {
        let Some(lifetime) = self.children(constraint, "lifetime").first().copied() else { return };
        let id_prefix = format!("{NEW_ID_PREFIX}{}", self.id_text(constraint));
        let lifetime_rules = self.children(lifetime, "rule");
        let rule = match self.children(constraint, "rule").first() {
            Some(&rule) => rule,
            None => self.rule_for_node(constraint, &id_prefix),
        };
        let tree = self.edit();
        let outer = [("id", &*format!("{id_prefix}-lifetime-rule")), ("boolean-op", "and")];
        let outer = tree.add_child_with(constraint, "rule", &outer);
        tree.move_to(rule, outer);
        let lifetime_parent = if lifetime_rules.len() > 1 {
            let either = [("id", &*format!("{id_prefix}-lifetime-or-rule")), ("boolean-op", "or")];
            tree.add_child_with(outer, "rule", &either)
        } else {
            outer
        };
        for rule in lifetime_rules {
            tree.move_to(rule, lifetime_parent);
        }
        tree.remove_but_keep_comments(lifetime);
        tree.unset(constraint, "node");
        tree.unset(constraint, "score");
    }

    /// Creates a rule with the meaning of the attributes `node` and `score`.
    fn rule_for_node(&mut self, constraint: ElementId, id_prefix: &str) -> ElementId {
        let score = self.attr(constraint, "score").unwrap_or_default().to_owned();
        let node = self.attr(constraint, "node").unwrap_or_default().to_owned();
        let tree = self.edit();
        let rule_id = format!("{id_prefix}-node-rule");
        let rule = tree.add_child_with(constraint, "rule", &[("id", &rule_id), ("score", &score)]);
        let expression_id = format!("{rule_id}-expression");
        let expression = [("id", &*expression_id), ("attribute", "#uname"), ("operation", "eq"), ("value", &node)];
        tree.add_child_with(rule, "expression", &expression);
        rule
    }
}
