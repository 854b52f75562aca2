//! Migrates the state that versions up to 0.1.2 have saved. They kept a due restart with the command that it waited for.

use ciborium::Value;

use super::fields::Fields;
use crate::core::{DueRestart, StateChange};

/// Nothing else needs a migration since format 6, because the types have only got new variants, and fields with defaults.
pub(super) fn to_format_9(state: Value) -> Option<Value> {
    Some(Fields::of(state)?.change("core", |core| Fields::of(core)?.change("context", context))?.into())
}

fn context(context: Value) -> Option<Fields> {
    let mut context = Fields::of(context)?;
    let mut commands = context.open("commands")?;
    let (mut open, mut due) = (Vec::new(), Vec::new());
    for (identity, command) in commands.take("open")?.into_map().ok()? {
        let mut command = Fields::of(command)?;
        if let Some(StateChange::Forgotten { primitives, node: Some(node), .. }) =
            command.take("afterwards")?.deserialized().ok()?
        {
            due.extend(primitives.iter().map(|instance| DueRestart::new(&node, instance)));
        }
        open.push((identity, command.into()));
    }
    let context = context.with("commands", commands.with("open", Value::Map(open)));
    if due.is_empty() {
        return Some(context);
    }
    due.sort();
    context.change("shared", |shared| Some(Fields::of(shared)?.with("due_restarts", Value::serialized(&due).ok()?)))
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use ciborium::cbor;

    use super::*;

    #[test]
    fn a_due_restart_moves_to_the_shared_state() {
        let restart = cbor!({ "Forgotten" => { "primitives" => ["db:1"], "node" => "elm", "what" => "Parameters" } }).unwrap();
        let open =
            cbor!({ 1 => { "due_ms" => 5, "afterwards" => restart }, 2 => { "due_ms" => 6, "afterwards" => null } }).unwrap();
        let migrated = context(cbor!({ "commands" => { "open" => open }, "shared" => {} }).unwrap()).unwrap();
        let expected = cbor!({
            "commands" => { "open" => { 1 => { "due_ms" => 5 }, 2 => { "due_ms" => 6 } } },
            "shared" => { "due_restarts" => [{ "node" => "elm", "resource" => "db:1" }] },
        });
        assert_eq!(Value::from(migrated), expected.unwrap());
    }
}
