//! The parameters of an address, a mount and a lock change while they are in use. Then everything is moved, stopped and
//! deleted. No machine may have anything left over, and nobody may be fenced for it.

use pengine_control::{Change, CibChange, Reply, Request, ResourceChange};

use super::machine::name;
use super::site::Site;
use crate::support::wait_for;

const GROUP: &str = r#"<create parent="resources">
  <group id="extra">
    <primitive id="extra-address" class="ocf" provider="heartbeat" type="IPaddr2">
      <instance_attributes id="extra-address-parameters">
        <nvpair id="extra-ip" name="ip" value="192.168.1.51"/><nvpair id="extra-mask" name="cidr_netmask" value="24"/>
      </instance_attributes>
      <operations><op id="extra-address-monitor" name="monitor" interval="1s"/></operations>
    </primitive>
    <primitive id="extra-mount" class="ocf" provider="heartbeat" type="Filesystem">
      <instance_attributes id="extra-mount-parameters">
        <nvpair id="extra-device" name="device" value="/srv/web/exported"/>
        <nvpair id="extra-directory" name="directory" value="/srv/extra-1"/>
        <nvpair id="extra-type" name="fstype" value="none"/><nvpair id="extra-options" name="options" value="bind"/>
      </instance_attributes>
      <operations><op id="extra-mount-monitor" name="monitor" interval="1s"/></operations>
    </primitive>
    <primitive id="extra-lock" class="ocf" provider="heartbeat" type="Dummy">
      <instance_attributes id="extra-lock-parameters">
        <nvpair id="extra-state" name="state" value="/run/extra-1"/>
      </instance_attributes>
      <operations><op id="extra-lock-monitor" name="monitor" interval="1s"/></operations>
    </primitive>
  </group>
</create>"#;

/// What the group leaves on a machine while it is active there.
fn traces(number: u32) -> Vec<String> {
    ["192.168.1.5", "/srv/extra-", "/run/extra-"].iter().map(|trace| format!("{trace}{number}")).collect()
}

pub fn leave_nothing_behind(site: &Site) {
    let cuts = site.cuts();
    site.machines().values().for_each(|machine| drop(machine.run("mkdir -p /srv/extra-1 /srv/extra-2").unwrap()));
    for is_stopped_first in [true, false] {
        patch(site, GROUP.to_owned());
        let (first, _) = expect(site, "group that starts", 1);
        let modify = |pair: &str, value: String| format!(r#"<nvpair id="{pair}" value="{value}"/>"#);
        let [address, directory, state] = <[String; 3]>::try_from(traces(2)).unwrap();
        let pairs = [modify("extra-ip", address), modify("extra-directory", directory), modify("extra-state", state)].concat();
        patch(site, format!("<modify>{pairs}</modify>"));
        expect(site, "group with other parameters", 2);

        change(site, ResourceChange::Move { node: None });
        let (second, _) = expect(site, "group that moves", 2);
        assert_ne!(first, second);
        if is_stopped_first {
            change(site, ResourceChange::Stop);
            wait_for("group that stops", || found(site).is_empty().then_some(()));
        }
        change(site, ResourceChange::Clear { node: None });
        patch(site, r#"<delete><group id="extra"/></delete>"#.to_owned());
        wait_for("group that is deleted", || found(site).is_empty().then_some(()));
    }
    assert_eq!(site.cuts(), cuts, "somebody was fenced");
}

fn patch(site: &Site, xml: String) {
    ask(site, Change::Cib(CibChange::Patch { xml: format!("<patch>{xml}</patch>"), base: None }));
}

fn change(site: &Site, change: ResourceChange) {
    ask(site, Change::Resource { resource: "extra".to_owned(), change });
}

fn ask(site: &Site, change: Change) {
    let reply = site.ask(&Request::Change { change, dry_run: false });
    assert!(matches!(reply, Reply::Changed { .. }), "{reply:?}");
}

/// Waits until the group is active on one machine with these parameters, and has left nothing anywhere else.
fn expect(site: &Site, what: &str, number: u32) -> (String, Vec<String>) {
    wait_for(what, || {
        let mut found = found(site);
        let only = found.pop().filter(|(_, there)| found.is_empty() && *there == traces(number));
        only.filter(|_| site.status_when(what, |_| true).transition.state.as_str() == "idle")
    })
}

/// What exists of the group, by machine.
fn found(site: &Site) -> Vec<(String, Vec<String>)> {
    let look = "ip -o -4 address show dev eth0 | grep -o '192[.]168[.]1[.]5[0-9]'; \
                grep -o '/srv/extra-[0-9]' /proc/self/mounts; ls -d /run/extra-* 2>/dev/null; true";
    let machines = site.machines();
    let there = machines.values().map(|machine| (name(machine.id), machine.run(look).unwrap_or_default()));
    let there = there.map(|(name, text)| (name, text.lines().map(str::to_owned).collect::<Vec<_>>()));
    there.filter(|(_, traces)| !traces.is_empty()).collect()
}
