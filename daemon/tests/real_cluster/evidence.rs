//! A service fails on one machine. All machines can tell why, even after that machine has lost its power.

use pengine_control::{Change, CibChange, Client, Evidence, Reply, Request, RequestOptions};

use super::site::Site;
use crate::support::{pengine, wait_for};

const RESOURCE: &str = r#"<patch>
  <create parent="resources">
    <primitive id="shop" class="ocf" provider="test" type="Broken">
      <instance_attributes id="shop-parameters">
        <nvpair id="shop-log" name="logfile" value="/run/shop.log"/><nvpair id="shop-password" name="password" value="Planted1"/>
      </instance_attributes>
    </primitive>
  </create>
  <create parent="constraints">
    <rsc_location id="shop-not-n2" rsc="shop" node="n2" score="-INFINITY"/>
    <rsc_location id="shop-not-n3" rsc="shop" node="n3" score="-INFINITY"/>
  </create>
</patch>"#;

fn evidence_on(site: &Site, id: u32) -> Evidence {
    wait_for("evidence", || {
        let mut client = Client::connect(&site.machines()[&id].socket()).ok()?;
        let (_, details) = client.ask_with(&Request::Evidence, &RequestOptions::default()).ok()?;
        details.evidence.into_iter().find(|evidence| evidence.resource == "shop")
    })
}

pub fn reaches_all_machines(site: &Site) {
    site.machines()[&1].run("echo 'error: last week the disk was full' >/run/shop.log").unwrap();
    let change = Change::Cib(CibChange::Patch { xml: RESOURCE.to_owned(), base: None });
    let reply = site.ask(&Request::Change { change, dry_run: false });
    assert!(matches!(reply, Reply::Changed { .. }), "{reply:?}");

    let evidence = evidence_on(site, 1);
    let lines = evidence.clues.iter().map(|clue| format!("{}: {}", clue.source, clue.text));
    assert_eq!(Vec::from_iter(lines), ["agent: the shop has not come up", "/run/shop.log: login with ****** was denied"]);
    assert_eq!((evidence_on(site, 2), evidence_on(site, 3)), (evidence.clone(), evidence.clone()));

    site.switch_off(1);
    site.switch_off(2);
    site.switch_on(2);
    assert_eq!(evidence_on(site, 2), evidence);

    // NODE-59: the action log of each node tells what the lost one did.
    let state = site.machines()[&2].socket().with_file_name("state");
    let command = format!("{} history --actions {}", pengine().display(), state.display());
    let actions =
        wait_for("the action log", || site.machines()[&2].run(&command).filter(|text| text.contains("start of shop on n1")));
    assert!(
        actions.contains("start of shop on n1: failed after") && actions.contains("* agent: the shop has not come up"),
        "{actions}"
    );
}
