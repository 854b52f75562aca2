//! Takes back the `fencing-enabled=false` with which standalone daemons up to version 0.1.3 began their configuration (STON-49).

use std::{fs, io};

use pengine::Cib;
use pengine::cib::{ElementId, ElementRef};
use pengine_controller::core::{has_no_use_for_fencing, version_of};
use tracing::{info, warn};

use super::folder;
use super::store::{PREFIX, Store, TERM, document};

/// The record that says that the store has no such value. Any later one is a person's.
const SETTLED: &str = "fencing-settled";
/// The id that those daemons gave the option. A person's command gives it the same one.
const PAIR_ID: &str = "cib-bootstrap-options-fencing-enabled";

/// Removes the option from the present configuration and saves that, unless a person has set it.
///
/// A standalone machine keeps it as long as its removal would switch fencing on there. So does a cluster that already runs with it:
/// an upgrade must not keep its resources from starting.
pub(crate) fn take_back_disabled_fencing(store: &mut Store, cib: &mut Cib, joins_cluster: bool) -> io::Result<()> {
    if store.record::<bool>(SETTLED).is_some() || store.folder().join(TERM).try_exists()? {
        return Ok(());
    }
    if let Some(pair) = disabling_pair(cib)
        && !is_of_person(store)?
    {
        if !joins_cluster && !has_no_use_for_fencing(cib) {
            return Ok(());
        }
        let (root, epoch) = (cib.root().element_id(), version_of(cib).epoch.saturating_add(1));
        let mut changed = cib.clone();
        changed.tree_mut().remove(pair);
        changed.tree_mut().set(root, "epoch", &epoch.to_string());
        match store.save(&changed.to_xml()) {
            Ok(()) => *cib = changed,
            Err(error) if joins_cluster => return Err(error),
            // Alone, the value does no harm, and a full disk must not keep the daemon from starting.
            Err(error) => {
                warn!("the needless option fencing-enabled=false stays, because the configuration can't be saved: {error}");
                return Ok(());
            }
        }
        if joins_cluster {
            warn!(
                "fencing is enabled again: fencing-enabled=false dates from when this machine ran alone, and would allow a split \
                 brain in a cluster. No resource starts until you add a fence device, or set that option yourself"
            );
        } else {
            info!("removed fencing-enabled=false, which a standalone machine doesn't need, and a later cluster must not inherit");
        }
    }
    // Without the record, the next start only asks the saved generations again.
    if let Err(error) = store.keep_record(SETTLED, &true) {
        warn!("{} can't be written: {error}", store.folder().join(SETTLED).display());
    }
    Ok(())
}

/// The option as those daemons wrote it, in a configuration that no cluster has used.
fn disabling_pair(cib: &Cib) -> Option<ElementId> {
    let pairs = || cib.section("crm_config").into_iter().flat_map(ElementRef::descendants);
    let pair = pairs().find(|pair| pair.id() == Some(PAIR_ID) && pair.attr("value") == Some("false"))?;
    pairs().all(|pair| pair.attr("name") != Some("dc-version")).then(|| pair.element_id())
}

/// Whether the saved generations show that a person has set the option: one of them lacks it, or the very first came from a file.
/// If the oldest ones are gone, nothing may show it, and fencing is the safe guess.
fn is_of_person(store: &Store) -> io::Result<bool> {
    for (number, path) in folder::numbered(store.folder(), PREFIX)? {
        // A damaged generation shows nothing.
        let Some(cib) = fs::read(path).ok().and_then(document).and_then(|text| Cib::parse(text).ok()) else { continue };
        let has_content = ["nodes", "resources"].iter().any(|name| cib.section(name).is_some_and(|at| at.children().count() > 0));
        if disabling_pair(&cib).is_none() || (number == 1 && has_content) {
            return Ok(true);
        }
    }
    Ok(false)
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    const WEB: &str = r#"<primitive id="web" class="lsb" type="web"/>"#;
    const DEVICE: &str = r#"<primitive id="power" class="stonith" type="fence_power"/>"#;

    /// Saves generations, each with the option's value and the resources. Returns the newest.
    fn save(store: &mut Store, generations: &[(&str, &str)]) -> Cib {
        let mut text = String::new();
        for (value, resources) in generations {
            text = format!(
                r#"<cib validate-with="pacemaker-4.0" epoch="1"><configuration><crm_config>
                   <cluster_property_set id="cib-bootstrap-options"><nvpair id="{PAIR_ID}" name="fencing-enabled" value="{value}"/>
                   </cluster_property_set></crm_config><nodes/><resources>{resources}</resources></configuration></cib>"#
            );
            store.save(&text).unwrap();
        }
        Cib::parse(text).unwrap()
    }

    fn stays_off(store: &mut Store, mut cib: Cib, joins_cluster: bool) -> bool {
        take_back_disabled_fencing(store, &mut cib, joins_cluster).unwrap();
        let is_off = disabling_pair(&cib).is_some();
        assert_eq!(fs::read_to_string(store.newest().unwrap()).unwrap().contains(PAIR_ID), is_off);
        is_off
    }

    #[test]
    fn only_the_value_of_a_person_travels_into_a_cluster() {
        for (kept, generations, expected) in [
            (9, &[("false", ""), ("false", WEB)][..], false),
            (1, &[("false", ""), ("false", WEB)], false),
            (9, &[("false", WEB)], true),
            (9, &[("false", ""), ("true", WEB), ("false", WEB)], true),
        ] {
            let state = tempfile::tempdir().unwrap();
            let (mut store, _) = Store::open(state.path(), kept).unwrap();
            let cib = save(&mut store, generations);
            assert_eq!(stays_off(&mut store, cib, true), expected, "{generations:?}");
        }
    }

    #[test]
    fn an_upgrade_does_not_switch_fencing_on_for_a_standalone_machine() {
        let state = tempfile::tempdir().unwrap();
        let (mut store, _) = Store::open(state.path(), 9).unwrap();
        let cib = save(&mut store, &[("false", ""), ("false", DEVICE)]);
        assert!(stays_off(&mut store, cib.clone(), false));
        assert!(!stays_off(&mut store, cib, true));
    }

    #[test]
    fn a_value_that_is_set_after_the_upgrade_stays() {
        let state = tempfile::tempdir().unwrap();
        let (mut store, _) = Store::open(state.path(), 1).unwrap();
        let cib = save(&mut store, &[("false", ""), ("false", WEB)]);
        assert!(!stays_off(&mut store, cib, false));
        let cib = save(&mut store, &[("false", WEB)]);
        assert!(stays_off(&mut store, cib, true));
    }
}
