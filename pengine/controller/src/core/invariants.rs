//! What holds for the core after each input. Only debug builds check it.

use super::Core;

impl Core {
    pub(super) fn check_invariants(&self) {
        if !cfg!(debug_assertions) {
            return;
        }
        let context = &self.context;
        context.commands.check_invariants();
        self.configurator.check_invariants(context);
        // A new core has inherited commands and fencing, and reviews them when it learns the members.
        if context.members.online().members.is_empty() {
            return;
        }
        self.fencer.check_invariants(context);
        for member in &context.members.online().members {
            debug_assert!(!context.shared.fencing.is_fenced(&member.name), "a fenced daemon is never online (STON-3)");
        }
    }

    /// What holds once no input is queued. An embedded controller needs several inputs to follow the loss of a node.
    pub fn check_invariants_at_rest(&self) {
        let context = &self.context;
        if !cfg!(debug_assertions) || context.members.online().members.is_empty() {
            return;
        }
        for command in context.commands.iter().filter(|command| command.operation().is_some()) {
            debug_assert!(context.is_online(&command.node), "nobody waits for an operation on a lost node (NODE-32)");
        }
    }
}
