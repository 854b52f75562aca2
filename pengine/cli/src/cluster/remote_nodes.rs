//! `pengine cluster add-remote`: prepares a machine, and adds it to the running cluster as a remote node.

use clap::Args;
use pengine::cib::ElementRef;
use pengine::crm_language::quote_word;
use pengine::fencing::FenceSetup;
use pengine::record::configured_remotes;
use pengine::{Cib, Settings};
use pengine_host::agents::parameters_of;

use super::super::live::remote_addition::Addition;
use super::super::output::print_warning;
use super::super::socket::SocketArg;
use super::super::{CommandError, real_now, status};
use super::handover::Manager;
use super::machine::{Machine, Member};
use super::remote_key::{RemoteKey, require_access};
use super::setup::{STOCK_REMOTE_UNIT, Setup};
use super::{print_line, rights};
use crate::corosync_conf::node::Node;

/// Lets Pacemaker's daemon use elliptic curves, unless the site has chosen priorities itself (REMOTE-3b).
const ALLOW_CURVES: &str = r#"file=/etc/default/pacemaker; [ ! -d /etc/sysconfig ] || [ -e $file ] || file=/etc/sysconfig/pacemaker
grep -qs '^ *PCMK_tls_priorities=' $file || printf '\nPCMK_tls_priorities=NORMAL:+ECDHE-PSK\n' >>$file"#;

#[derive(Debug, Args)]
pub(super) struct AddRemoteArgs {
    /// The name of the new node; add its address if the name can't be resolved
    #[arg(value_name = "NODE[=ADDRESS]")]
    node: Node,
}

impl AddRemoteArgs {
    pub(super) fn run(&self, members: &[Member<'_>], socket: &SocketArg, is_dry_run: bool) -> Result<(), CommandError> {
        let (name, address) = (self.node.name.as_str(), self.node.address());
        let refuse = |problem: String| Err(CommandError::new(status::INCOMPLETE, format_args!("nothing was changed: {problem}")));
        if self.node.addresses.len() > 1 {
            return Err(CommandError::new(status::USAGE, "a remote node has only one address"));
        }
        let is_same = |member: &&Member<'_>| member.name.eq_ignore_ascii_case(name) || member.machine.address == Some(address);
        if let Some(member) = members.iter().find(is_same) {
            return refuse(format!("the cluster node {} already has this name or address", member.name));
        }
        // With reconnect_interval, a node that was fenced comes back by itself.
        let text = format!(
            "primitive {} ocf:pacemaker:remote params {} reconnect_interval=60s op monitor interval=10s timeout=30s",
            quote_word(name),
            quote_word(&format!("server={address}"))
        );
        let addition = Addition::check(socket, name, text)?;
        let remote = Member { name, machine: Machine { address: Some(address) } };
        let setup = Setup::of(remote.machine).map_err(|error| {
            let hint = if name == address && !rights::is_lacking(&error) {
                format!("\nIf this name can't be resolved, use {name}=ADDRESS")
            } else {
                String::new()
            };
            CommandError::new(error.status, format_args!("{}{hint}", error.message))
        })?;
        let Some(unit) = setup.remote_unit() else {
            return refuse(format!("{name} has no remote daemon. Install the package pengine-remoted there"));
        };
        if let Some(obstacle) = setup.remote_obstacle() {
            return refuse(format!("{name}: {obstacle}"));
        }
        if setup.is_managed() {
            return refuse(format!("a cluster manages {address} already. Take the machine out of that cluster first"));
        }
        require_access(members.iter())?;
        let key = RemoteKey::of_cluster(members, is_dry_run)?;
        for member in members.iter().chain([&remote]) {
            key.install(*member)?;
        }
        if is_dry_run {
            print_line(&format!("Would enable and start {unit} on {name}"))?;
        } else {
            if unit == STOCK_REMOTE_UNIT {
                remote.machine.text(ALLOW_CURVES)?;
            }
            remote.machine.text(&format!("systemctl enable {unit} && systemctl restart {unit}"))?;
            print_line(&format!("Started {unit} on {name}"))?;
        }
        let fencing = FenceSetup::read(
            &Manager::Pengined.cib(Machine { address: None })?,
            &Settings { now: real_now(), ..Settings::default() },
        );
        if fencing.candidates(name).next().is_none() {
            print_warning(format!(
                "no fence device can fence {name}. Add it to the host list of a fence device, or its resources can't \
                 be recovered when it fails"
            ));
        }
        addition.make(is_dry_run)
    }
}

/// The remote nodes that no resource launches, each with the address of its machine.
pub(super) fn addresses(cib: &Cib) -> Vec<(String, String)> {
    let remotes = configured_remotes(cib.root()).into_iter().filter(|remote| !remote.is_guest);
    let with_address = |name: String| {
        let connection = cib.section("resources").into_iter().flat_map(ElementRef::children).find(|at| at.id() == Some(&name));
        let server =
            connection.into_iter().flat_map(parameters_of).find(|(parameter, _)| matches!(*parameter, "server" | "addr"));
        let address = server.map_or_else(|| name.clone(), |(_, address)| address.to_owned());
        (name, address)
    };
    remotes.map(|remote| with_address(remote.name)).collect()
}
