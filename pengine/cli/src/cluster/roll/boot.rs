//! Reboots a machine, and lets a roll go on after it has rebooted its own.

use super::super::machine::Machine;
use crate::{CommandError, status};

/// The unit that continues a roll at the next boot.
pub(super) const UNIT: &str = "pengine-roll.service";
const UNITS: &str = "/etc/systemd/system";
const IS_STOPPING: &str = r#"[ "$(systemctl is-system-running)" = stopping ]"#;
/// The exit status of ssh if the connection breaks.
const CONNECTION_LOST: i32 = 255;
const HERE: Machine<'static> = Machine { address: None };

/// What tells this boot of a machine from others. None while it shuts down.
pub(super) fn id(machine: Machine<'_>) -> Result<Option<String>, CommandError> {
    let id = machine.text(&format!("{IS_STOPPING} || cat /proc/sys/kernel/random/boot_id"))?;
    Ok(Some(id.trim().to_owned()).filter(|id| !id.is_empty()))
}

pub(super) fn reboot(machine: Machine<'_>) -> Result<(), CommandError> {
    let command = "systemctl reboot";
    let output = machine.shell(&format!("{command} || {IS_STOPPING}"), b"")?;
    // The shutdown may end the shell or the connection before they can report success.
    if output.status.code().is_none_or(|code| code == CONNECTION_LOST) {
        Ok(())
    } else {
        machine.result(command, output).map(drop)
    }
}

/// Lets the next boot of this machine run a command line.
pub(super) fn continue_at_boot(words: &[String]) -> Result<(), CommandError> {
    let command: Vec<String> = words.iter().map(|word| unit_word(word)).collect();
    let unit = format!(
        "[Unit]\nDescription=Finish 'pengine cluster roll' after the reboot\nWants=network-online.target\n\
         After=network-online.target pengined.service\n\n[Service]\nExecStart={}\n\n[Install]\nWantedBy=multi-user.target\n",
        command.join(" ")
    );
    HERE.run(&format!("cat >{UNITS}/{UNIT} && systemctl --quiet enable {UNIT} && sync"), unit.as_bytes()).map(drop)
}

/// Takes that back, so that no later boot continues a roll that has stopped.
pub(super) fn cancel_continuation() -> Result<(), CommandError> {
    HERE.text(&format!("rm -f {UNITS}/{UNIT} {UNITS}/multi-user.target.wants/{UNIT}")).map(drop)
}

/// The path of this program. Ask early, because an upgrade replaces the file.
pub(super) fn own_program() -> Result<String, CommandError> {
    let path = std::env::current_exe().map_err(|error| CommandError::new(status::SOFTWARE, error))?;
    Ok(path.to_string_lossy().into_owned())
}

fn unit_word(word: &str) -> String {
    format!("\"{}\"", word.replace('\\', "\\\\").replace('"', "\\\"").replace('%', "%%").replace('$', "$$").replace('\n', "\\n"))
}
