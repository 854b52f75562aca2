//! DRBD devices, and the services on them (OLD-4).

use super::draft::Draft;
use pengine::cib::Score;
use pengine::crm_language::draft::{Command, Member, Operation, pairs};

/// Adds a device as a promotable clone. Returns the id of the clone.
pub(super) fn add_device(name: &str, draft: &mut Draft<'_>) -> String {
    let id = draft.ids.take(&format!("drbd-{name}"));
    let mut primitive = draft.primitive(&id, "ocf:linbit:drbd", pairs(&[("drbd_resource", name)]));
    // Two monitors of a resource need different intervals.
    primitive.operations.clear();
    for (role, interval) in [("Promoted", "10s"), ("Unpromoted", "20s")] {
        let attributes = pairs(&[("role", role), ("interval", interval), ("timeout", "20s")]);
        primitive.operations.push(Operation { name: "monitor".to_owned(), attributes });
    }
    draft.commands.push(Command::Primitive(primitive));
    let clone = draft.ids.take(&format!("{id}-clone"));
    let meta = pairs(&[("promotable", "true"), ("notify", "true")]);
    draft.commands.push(Command::Clone { id: clone.clone(), resource: id, meta });
    clone
}

/// Runs a service where a device is promoted, and after the promotion.
pub(super) fn relate_to_device(service: &str, device: &str, draft: &mut Draft<'_>) {
    let id = draft.ids.take(&format!("{service}-with-{device}"));
    draft.commands.push(Command::Colocation {
        id,
        score: Score::INFINITY,
        resource: Member::new(service),
        with: Member::with_state(device, "Promoted"),
    });
    let id = draft.ids.take(&format!("{device}-before-{service}"));
    draft.commands.push(Command::Order {
        id,
        score: Some(Score::INFINITY),
        first: Member::with_state(device, "promote"),
        then: Member::with_state(service, "start"),
        is_symmetrical: true,
    });
}
