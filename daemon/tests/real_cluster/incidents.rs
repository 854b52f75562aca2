//! A cluster reports an incident once, although its coordinator is lost in the middle of it.

use std::fs::{self, Permissions};
use std::os::unix::fs::PermissionsExt as _;

use pengine_control::{Change, CibChange, Reply, Request};

use super::machine::{ask, name};
use super::site::Site;
use crate::support::wait_for;

/// It fails while the file `down` exists.
const AGENT: &str = r#"#!/bin/sh
cd "${0%/*}" && [ ! -e down ] && echo "$CRM_alert_incident_id $CRM_alert_desc" >>messages
"#;

fn patch(site: &Site, xml: &str) {
    let change = Change::Cib(CibChange::Patch { xml: format!("<patch>{xml}</patch>"), base: None });
    let reply = site.ask(&Request::Change { change, dry_run: false });
    assert!(matches!(reply, Reply::Changed { .. }), "{reply:?}");
}

/// The coordinator, which alone serves the metrics of resources.
fn coordinator(site: &Site) -> u32 {
    let has_outage = |id: &u32| {
        let reply = ask(&site.machines()[id].socket(), &Request::Metrics);
        matches!(reply, Some(Reply::Metrics { text }) if text.contains("pengine_resource_outage{resource=\"shop\"} 1\n"))
    };
    let serving =
        wait_for("outage in the metrics", || Some((1..=3).filter(has_outage).collect::<Vec<_>>()).filter(|ids| !ids.is_empty()));
    assert_eq!(serving.len(), 1);
    serving[0]
}

pub fn are_reported_once(site: &Site) {
    let folder = tempfile::tempdir().unwrap();
    let [agent, down, messages] = ["agent", "down", "messages"].map(|name| folder.path().join(name));
    fs::write(&agent, AGENT).unwrap();
    fs::write(&messages, "").unwrap();
    for path in [folder.path(), &agent, &messages] {
        fs::set_permissions(path, Permissions::from_mode(0o777)).unwrap();
    }
    let count = |word: &str, subject: &str| {
        fs::read_to_string(&messages).unwrap().lines().filter(|line| line.contains(word) && line.contains(subject)).count()
    };
    let await_message = |word, subject: &str| wait_for(&format!("{word} {subject}"), || (count(word, subject) > 0).then_some(()));
    patch(
        site,
        &format!(
            r#"<create parent="resources"><primitive id="shop" class="ocf" provider="test" type="Broken">
                 <instance_attributes id="shop-parameters">
                   <nvpair id="shop-log" name="logfile" value="/run/shop.log"/><nvpair id="shop-password" name="password" value="Planted1"/>
                 </instance_attributes>
               </primitive></create>
               <create parent="alerts"><alert id="ops" path="{}"><meta_attributes id="ops-meta">
                 <nvpair id="ops-incidents" name="incidents" value="true"/><nvpair id="ops-delay" name="incident-delay" value="3s"/>
               </meta_attributes></alert></create>"#,
            agent.display()
        ),
    );
    await_message("Incident", "shop");

    // The next coordinator must know what was sent, and send what the receiver misses now.
    let lost = coordinator(site);
    fs::write(&down, "").unwrap();
    site.switch_off(lost);
    wait_for("failed alert", || {
        let Reply::Health(health) = site.ask(&Request::Health) else { return None };
        health.problems.iter().any(|problem| problem.text.contains("ops")).then_some(())
    });
    fs::remove_file(&down).unwrap();
    await_message("Incident", &name(lost));
    await_message("Resolved", &name(lost));
    assert_eq!(count("Resolved", "shop"), 0);

    // A shutdown is no incident. Its message would come before the last one.
    let leaving = lost % 3 + 1;
    site.end(leaving, "pengined");
    patch(site, r#"<delete><primitive id="shop"/></delete>"#);
    await_message("Resolved", "shop");
    assert_eq!(count("Incident", &name(leaving)), 0, "{:?}", fs::read_to_string(&messages));
    for subject in ["shop", &name(lost)] {
        assert_eq!([count("Incident", subject), count("Resolved", subject)], [1, 1], "{:?}", fs::read_to_string(&messages));
    }
}
