//! `pengine cluster restart-daemon`: ends this machine's daemon as a crash would, so that the next one continues its work (NODE-53).
//!
//! No step has to be undone. If the command is interrupted, systemd starts the next daemon all the same.

use std::time::Duration;

use pengine_control::{Change, Lifetime, NodeChange};
use pengine_controller::core::PLANNED_RESTART;

use super::super::live::steering::Steering;
use super::super::{CommandError, real_now};
use super::corosync_check::quote;
use super::machine::Machine;
use super::patience::{Patience, Progress, incomplete, items};
use super::print_line;
use super::setup::Setup;

const HERE: Machine<'static> = Machine { address: None };

/// How long the next daemon may take to join.
const PATIENCE: Patience = Patience(Duration::from_secs(60));

/// The values of the unit's `Restart=` with which systemd replaces a daemon that was killed.
const RESTARTING: [&str; 4] = ["always", "on-failure", "on-abnormal", "on-abort"];

pub(super) fn run(steering: &Steering, is_dry_run: bool) -> Result<(), CommandError> {
    let setup = Setup::of(HERE)?;
    if !setup.is_active("pengined") {
        return Err(incomplete("nothing was changed, because pengined doesn't run. Start it with 'systemctl start pengined'"));
    }
    if !is_dry_run {
        // An upgrade may have changed the unit, and the checks must see the new one.
        HERE.text("systemctl daemon-reload")?;
    }
    let found = obstacles(steering, &setup)?;
    if !found.is_empty() {
        return Err(incomplete(format_args!("nothing was changed, for these reasons:{}", items(found))));
    }
    let node = steering.status()?.local_node;
    if is_dry_run {
        return print_line(&format!(
            "All checks passed. Would restart pengined on {node}. Its services would keep running, and the cluster would decide \
             nothing until the new daemon has joined"
        ));
    }

    print_line(&format!("Restarting pengined on {node}; its services keep running"))?;
    print_line(
        "If the new daemon doesn't start, run 'pengine property maintenance-mode=true' on another node. Otherwise this one is \
         fenced after five minutes, or sooner if the coordinator has not been upgraded from 0.1.3 yet",
    )?;
    let old_process = unit_property("MainPID")?;
    announce(steering, &node, Some(real_now().to_string()))?;
    // A daemon that is asked to end leaves the cluster, and moves its services away. The memo is complete after each event, so
    // killing the daemon loses nothing. Only its own process gets the signal, and not the agents and services in its unit.
    HERE.text("systemctl kill --kill-who=main --signal=KILL pengined")?;
    PATIENCE.wait(|| has_returned(steering, &node, &old_process)).map_err(|error| {
        incomplete(format_args!(
            "the new daemon has not joined the cluster: {}. 'journalctl --unit pengined' has the reason. Correct it, and run \
             'systemctl start pengined'",
            error.message
        ))
    })?;
    announce(steering, &node, None)?;
    print_line(&format!("pengined {} runs on {node}", setup.text("pengined-version")))
}

fn obstacles(steering: &Steering, setup: &Setup) -> Result<Vec<String>, CommandError> {
    let mut found = Vec::from_iter(setup.unfinished_handover());
    let restart = unit_property("Restart")?;
    if !RESTARTING.contains(&restart.as_str()) {
        found.push(format!(
            "pengined.service has Restart={restart}, so systemd would not start a new daemon. Set it to on-failure"
        ));
    }
    found.extend(setup.sbd_obstacle().map(str::to_owned));

    // The new program judges, with the options that the unit will give it.
    let options: Vec<String> = setup.text("options").split_whitespace().map(quote).collect();
    let start_state = quote(setup.text("start-state"));
    let command = format!("PCMK_node_start_state={start_state} pengined --check-restart /dev/stdin {}", options.join(" "));
    let output = HERE.shell(&command, steering.cib()?.to_xml().as_bytes())?;
    let lines = String::from_utf8_lossy(&output.stdout);
    found.extend(lines.lines().map(str::to_owned));
    if lines.is_empty() && !output.status.success() {
        let errors = String::from_utf8_lossy(&output.stderr);
        let reason = errors.lines().next().unwrap_or("it printed no error");
        found.push(format!("the new daemon would not start ({reason}). Check PENGINED_OPTIONS in /etc/default/pengined"));
    }
    Ok(found)
}

fn announce(steering: &Steering, node: &str, value: Option<String>) -> Result<(), CommandError> {
    let change = NodeChange::Attribute { name: PLANNED_RESTART.to_owned(), value, lifetime: Lifetime::Reboot };
    steering.change(Change::Node { node: node.to_owned(), change })
}

fn has_returned(steering: &Steering, node: &str, old_process: &str) -> Result<Progress<()>, CommandError> {
    match unit_property("ActiveState")?.as_str() {
        "failed" | "inactive" => return Err(incomplete("it has ended")),
        "active" if unit_property("MainPID")? != old_process => {}
        _ => return Ok(Err("systemd has not started it yet".to_owned())),
    }
    // Until it has joined, a daemon refuses this request or lets it wait.
    match steering.status() {
        Ok(status) if status.nodes.iter().any(|member| member.name == node && member.online) => Ok(Ok(())),
        Ok(_) => Ok(Err(format!("{node} is not online yet"))),
        Err(error) => Ok(Err(error.message)),
    }
}

fn unit_property(name: &str) -> Result<String, CommandError> {
    Ok(HERE.text(&format!("systemctl show --property={name} --value pengined.service"))?.trim().to_owned())
}
