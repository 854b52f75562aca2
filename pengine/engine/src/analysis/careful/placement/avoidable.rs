//! Finds the losses that the placer would avoid with `make-room=true`.

use super::fleet::{Fleet, UnitKind};
use super::{Relocation, placer};
use crate::model::NodeId;
use crate::schedule::Schedule;

/// A placement in which more resources would run than in the planned one. It prints as a sentence.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct AvoidableLoss {
    /// The primitives that would run, too, each with its node.
    pub(crate) rescued: Vec<(String, String)>,
    /// The healthy primitives that would have to move.
    pub(crate) moves: Vec<Relocation>,
    /// The other primitives that would get another node than planned, each with that node.
    pub(crate) redirected: Vec<(String, String)>,
}

impl Schedule<'_> {
    /// What the placer would rescue, if one of these primitives is among that, and it loses no other one.
    pub(crate) fn avoidable_loss(&self, lost: &[&String]) -> Option<AvoidableLoss> {
        let cluster = &self.run.cluster;
        cluster.resources.ids().find(|&leaf| !lost.is_empty() && self.run.is_crowded_out(leaf))?;
        let fleet = Fleet::of(&self.run);
        let (ledger, name) = (placer::place(&fleet, true), |node: NodeId| cluster[node].name.clone());
        let mut loss = AvoidableLoss { rescued: Vec::new(), moves: Vec::new(), redirected: Vec::new() };
        for (at, unit) in fleet.units.iter().enumerate() {
            if let UnitKind::Clone(clone) = unit.kind {
                let planned = cluster.assigned_nodes(clone);
                let new = ledger.nodes_of(at).filter(|node| !planned.contains(node));
                let old = planned.iter().filter(|&&node| ledger.instance_on(at, node).is_none());
                let resource = || fleet.name(at).to_owned();
                loss.moves.extend(old.zip(new).map(|(&from, to)| Relocation {
                    resource: resource(),
                    from: name(from),
                    to: name(to),
                }));
            }
            if ledger.nodes_of(at).count() < cluster.assigned_nodes(unit.parts[0].leaf).len() {
                return None;
            }
            for instance in ledger.of_unit(at).filter(|_| unit.kind == UnitKind::Single) {
                for (index, part) in unit.parts.iter().enumerate() {
                    let node = ledger.node(instance).filter(|_| !ledger.get(instance).left_out.contains(&index));
                    let (resource, planned) = (cluster[part.leaf].id.clone(), cluster[part.leaf].assigned);
                    if node == planned {
                        continue;
                    }
                    let node = node?;
                    match cluster.healthy_node(part.leaf).filter(|&home| home != node && cluster[home].is_available()) {
                        _ if planned.is_none() => loss.rescued.push((resource, name(node))),
                        Some(home) => loss.moves.push(Relocation { resource, from: name(home), to: name(node) }),
                        None => loss.redirected.push((resource, name(node))),
                    }
                }
            }
        }
        loss.rescued.iter().any(|(resource, _)| lost.contains(&resource)).then_some(loss)
    }
}
