//! Finds what the next manager can't run.

use pengine::Cib;
use pengine::cib::{ElementRef, HealthCheck};
use pengine::record::configured_remotes;

use super::super::super::CommandError;
use super::super::corosync_check::quote;
use super::super::machine::{Machine, Member};
use super::super::print_line;
use super::super::remote_nodes::addresses;
use super::super::setup::Setup;
use super::Manager;

/// Asks the daemon of a node, with the options that its unit will give it.
pub(in crate::cluster) fn for_pengined(member: Member<'_>, setup: &Setup, xml: &str) -> Result<Vec<String>, CommandError> {
    let name = if setup.has_option("--node") { Vec::new() } else { vec!["--node", member.name] };
    let options: Vec<String> = setup.text("options").split_whitespace().chain(name).map(quote).collect();
    let output = member.machine.shell(&format!("pengined --check /dev/stdin {}", options.join(" ")), xml.as_bytes())?;
    let mut found: Vec<String> = String::from_utf8_lossy(&output.stdout).lines().map(str::to_owned).collect();
    if found.is_empty() && !output.status.success() {
        let errors = String::from_utf8_lossy(&output.stderr);
        found.push(format!(
            "'pengined --check' fails ({}). It needs valid options in /etc/default/pengined",
            errors.lines().next().unwrap_or("it printed no error")
        ));
    }
    Ok(found)
}

pub(super) fn for_pacemaker(machine: Machine<'_>, cib: &Cib) -> Vec<String> {
    let resources = cib.section("resources").into_iter().flat_map(ElementRef::descendants);
    let ours =
        resources.filter(|resource| resource.attr("provider") == Some("pengine") || resource.attr("class") == Some("heartbeat"));
    let of_agents = ours.filter_map(ElementRef::id).map(|id| {
        format!(
            "{id}: its agent is available only under pengined; switch \
        the resource to another agent"
        )
    });
    let refusal = Manager::Pacemaker.file_of(machine, cib).err();
    of_agents.chain(refusal.map(|error| format!("Pacemaker refuses the configuration: {}", error.message))).collect()
}

/// Names the resources whose health checks end with the handover.
pub(super) fn ignored_health_checks(cib: &Cib, next: Manager) -> Option<String> {
    let has_check = |primitive: &ElementRef<'_>| {
        primitive.descendants().any(|pair| pair.attr("name").is_some_and(|name| HealthCheck::of_setting(name).is_some()))
    };
    let elements = cib.section("resources").into_iter().flat_map(ElementRef::descendants);
    let definitions = elements.filter(|element| matches!(element.name(), "primitive" | "template"));
    let checked = Vec::from_iter(definitions.filter(has_check).filter_map(ElementRef::id));
    (next == Manager::Pacemaker && !checked.is_empty()).then(|| {
        format!(
            "Pacemaker will ignore the health checks of {}. It notices only what the agent or the unit reports",
            checked.join(", ")
        )
    })
}

pub(super) fn on_machine(setup: &Setup, next: Manager) -> Vec<String> {
    let missing = (!setup.is_installed(next.unit())).then(|| format!("{} is not installed", next.unit()));
    let sbd = setup.sbd_obstacle().filter(|_| next == Manager::Pengined).map(str::to_owned);
    let dlm = setup.dlm_problem().filter(|_| next == Manager::Pengined && setup.text("dlm-helper-replaceable").is_empty());
    let options = ["--standalone", "--state-dir", "--socket", "--node", "--watchdog", "--agent-dir"].into_iter();
    let options = options.filter(|option| setup.has_option(option));
    let options = options.map(|option| {
        format!(
            "{option} is set in /etc/default/pengined, but a handover between Pacemaker and pengined works only \
             without that option. Remove it first"
        )
    });
    missing.into_iter().chain(sbd).chain(dlm).chain(options).collect()
}

/// What may go wrong on a machine, but can't be found out before the handover.
pub(super) fn risk_on_machine(setup: &Setup, next: Manager) -> Option<&'static str> {
    (next == Manager::Pengined && setup.is_active("sbd") && setup.number("selinux-enforcing") == Some(1)).then_some(
        "SELinux is enforcing, and its policy may not let sbd talk to pengined. Without disks, pengined would then not start; with \
         disks, losing them would reset the node. Run 'semanage permissive -a sbd_t' first, and look for denials afterwards",
    )
}

/// Why a cluster node couldn't connect to the remote nodes after the handover.
pub(super) fn on_host(setup: &Setup, cib: &Cib) -> Option<&'static str> {
    let has_no_key = setup.text("remote-key").is_empty();
    let missing = has_no_key.then_some("the key for remote nodes is missing. Run 'pengine cluster remote-key'");
    setup.certificate_obstacle().or(missing).filter(|_| !configured_remotes(cib.root()).is_empty())
}

/// Looks at the remote nodes by ssh. It never connects to their daemons, because that would get them fenced (REMOTE-29).
pub(super) fn on_remotes(cib: &Cib, next: Manager) -> Result<Vec<String>, CommandError> {
    let mut found = Vec::new();
    for (name, address) in addresses(cib).into_iter().filter(|_| next == Manager::Pengined) {
        match Setup::of(Machine { address: Some(&address) }) {
            Ok(setup) => found.extend(setup.remote_obstacle().map(|obstacle| format!("{name}: {obstacle}"))),
            Err(_) => print_line(&format!(
                "The remote node {name} can't be reached by ssh with root's rights, so it was not checked for sbd. \
                Make sure that sbd doesn't run on it, because pengined doesn't support sbd on remote nodes"
            ))?,
        }
    }
    Ok(found)
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    #[test]
    fn a_broken_helper_of_dlm_is_an_obstacle() {
        let count = |setup: &str| on_machine(&Setup::parse(&format!("pengined-loaded=loaded\n{setup}")), Manager::Pengined).len();
        assert_eq!(count("sbd-active=active"), 0);
        let broken = "dlm-missing-library=libstonithd.so.26";
        assert_eq!([count(broken), count(&format!("{broken}\ndlm-helper-replaceable=yes"))], [1, 0]);
    }

    #[test]
    fn sbd_under_selinux_is_a_risk() {
        let is_risky = |setup: &str, next| risk_on_machine(&Setup::parse(setup), next).is_some();
        let both = "sbd-active=active\nselinux-enforcing=1";
        assert!(is_risky(both, Manager::Pengined) && !is_risky(both, Manager::Pacemaker));
        assert!(!is_risky("sbd-active=active\nselinux-enforcing=0", Manager::Pengined));
        assert!(!is_risky("selinux-enforcing=1", Manager::Pengined));
    }

    #[test]
    fn a_cluster_with_remote_nodes_needs_a_key_and_no_certificates() {
        let obstacle = |setup: &str, resources: &str| {
            let cib =
                format!("<cib validate-with='none'><configuration><resources>{resources}</resources></configuration></cib>");
            on_host(&Setup::parse(setup), &Cib::parse(cib).unwrap()).unwrap_or_default()
        };
        let remote = "<primitive id='r1' class='ocf' provider='pacemaker' type='remote'/>";
        let with_certificate = "remote-key=1\nremote-certificate=/etc/node.pem";
        assert!(obstacle(with_certificate, remote).starts_with("PCMK_cert_file is set"));
        assert!(obstacle("", remote).contains("key for remote nodes is missing"));
        assert_eq!([obstacle("remote-key=1\nremote-certificate=", remote), obstacle(with_certificate, "")], ["", ""]);
    }
}
