//! Finds what the next manager can't run.

use pengine::Cib;
use pengine::cib::ElementRef;
use pengine_controller::core::unsupported_resources;

use super::super::setup::Setup;
use super::Manager;

/// The classes of agents that only Pacemaker has.
const OTHER_CLASSES: [&str; 2] = ["nagios", "upstart"];

pub(super) fn in_configuration(cib: &Cib, next: Manager) -> Vec<String> {
    let resources = cib.section("resources").into_iter().flat_map(ElementRef::descendants);
    let of_agent = resources.filter_map(|resource| {
        let (id, class) = (resource.id()?, resource.attr("class")?);
        match next {
            Manager::Pengined => {
                OTHER_CLASSES.contains(&class).then(|| format!("{id}: pengined has no agents of the class {class}"))
            }
            Manager::Pacemaker => (resource.attr("provider") == Some("pengine") || class == "heartbeat")
                .then(|| format!("{id}: only pengined has its agent; give it another one")),
        }
    });
    let unsupported = if next == Manager::Pengined { unsupported_resources(cib) } else { Vec::new() };
    unsupported.iter().map(|at| format!("{}: {}", at.resource, at.reason())).chain(of_agent).collect()
}

pub(super) fn on_machine(setup: &Setup, next: Manager) -> Vec<String> {
    let missing = (!setup.is_installed(next.unit())).then(|| format!("{} is not installed", next.unit()));
    let sbd = setup.sbd_obstacle().filter(|_| next == Manager::Pengined).map(str::to_owned);
    let options = ["--standalone", "--state-dir", "--socket", "--node", "--watchdog", "--agent-dir"].into_iter();
    let options = options.filter(|option| setup.has_option(option));
    let options = options.map(|option| format!("a handover doesn't work with {option} in /etc/default/pengined"));
    missing.into_iter().chain(sbd).chain(options).collect()
}
