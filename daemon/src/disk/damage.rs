//! Starts nothing by an earlier configuration that takes the place of a damaged one (NODE-77). The lost change may have been a stop.

use pengine::CibError;
use pengine::cib::edit::{Sets, pairs_named};
use pengine::cib::{EditableCib, ElementRef};
use pengine_controller::verdict::AFTER_DAMAGE;
use tracing::error;

use super::store::Store;

const SETS: &str = "cluster_property_set";
const MAINTENANCE: &str = "maintenance-mode";

/// Puts the loaded configuration into maintenance if a newer one is damaged.
///
/// Its version and its lineage stay. So a node that has the newer configuration, or has been running meanwhile, still wins when the
/// nodes meet, and this maintenance never takes effect.
pub(crate) fn hold_after_damage(store: &mut Store, loaded: &mut String) -> Result<(), CibError> {
    let Some(damaged) = store.damaged_newest() else { return Ok(()) };
    error!(
        "the changes in {} are lost, so the cluster starts in maintenance, unless another node has the newer configuration",
        damaged.display()
    );
    *loaded = in_maintenance(loaded)?;
    // Without this generation, the next start finds the damage again.
    if let Err(error) = store.save(loaded) {
        error!("that maintenance can't be saved: {error}");
    }
    Ok(())
}

fn in_maintenance(saved: &str) -> Result<String, CibError> {
    let mut cib = EditableCib::parse(saved)?;
    let options = cib.section_mut("crm_config");
    // A value in a set with a rule would apply only at times.
    Sets::of(cib.tree_mut(), options, SETS).set(MAINTENANCE, None);
    Sets::of(cib.tree_mut(), options, SETS).set(MAINTENANCE, Some("true"));
    let pair = pairs_named(cib.element(options), SETS, MAINTENANCE).next().map(ElementRef::element_id);
    if let Some(pair) = pair {
        cib.tree_mut().set(pair, "id", AFTER_DAMAGE);
    }
    let lineage = saved.rsplit_once("</cib>").map_or("", |(_, after)| after.trim_start());
    let xml = cib.to_xml();
    Ok(format!("{}</cib>\n{lineage}", xml.rsplit_once("</cib>").map_or(xml.as_str(), |(before, _)| before)))
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;
    use crate::disk::EMPTY;

    #[test]
    fn the_maintenance_is_saved_once_and_keeps_the_lineage() {
        let state = tempfile::tempdir().unwrap();
        let (mut store, _) = Store::open(state.path(), 10).unwrap();
        let lineage = "<!-- lineage {\"term\":3} -->\n";
        store.save(&format!("{EMPTY}{lineage}")).unwrap();
        store.save(EMPTY).unwrap();
        std::fs::write(store.newest().unwrap(), "").unwrap();
        // A crash after the damaged file was renamed must not lose the maintenance.
        drop(Store::open(state.path(), 10).unwrap());

        let (mut store, loaded) = Store::open(state.path(), 10).unwrap();
        let mut text = loaded.document.unwrap();
        hold_after_damage(&mut store, &mut text).unwrap();
        assert!(text.contains(AFTER_DAMAGE) && text.contains(r#" epoch="0""#) && text.ends_with(lineage), "{text}");
        let (store, loaded) = Store::open(state.path(), 10).unwrap();
        assert_eq!((store.damaged_newest(), loaded.document), (None, Some(text)));
    }
}
