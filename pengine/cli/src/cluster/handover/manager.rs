//! The two cluster managers. Both answer to Pacemaker's tools.

use pengine::Cib;
use pengine_controller::core::{own_schema, parse_noting_schema, use_old_option_names};

use super::super::super::{CommandError, status};
use super::super::corosync_check::quote;
use super::super::machine::{Machine, Member};
use super::super::print_line;
use super::super::setup::Setup;
use super::gate::{OWN_TOOLS, PASS};

/// Where Pacemaker saves its configuration.
const PACEMAKER_FOLDER: &str = "/var/lib/pacemaker/cib";

/// Where `pengined` has its own tools.
const TOOLS: &str = "/var/lib/pengine/tools";
/// A running `dlm_controld` finds a helper there before its own.
const DLM_HELPER: &str = "/usr/local/sbin/dlm_stonith";

/// The drop-in files that make Pacemaker's unit a stand-in for `pengined`, and start both together. A link would end with `systemctl disable`.
const STAND_IN: &str = "/etc/systemd/system/pacemaker.service.d/60-pengine-adopted.conf";
const WANTS_STAND_IN: &str = "/etc/systemd/system/pengined.service.d/60-pengine-adopted.conf";

/// A program that runs a cluster.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(in crate::cluster) enum Manager {
    Pacemaker,
    Pengined,
}

impl Manager {
    /// The name of its unit.
    pub(in crate::cluster) fn unit(self) -> &'static str {
        match self {
            Self::Pacemaker => "pacemaker",
            Self::Pengined => "pengined",
        }
    }

    /// Calls its tools, and returns their output.
    pub(super) fn tools(self, machine: Machine<'_>, command: &str) -> Result<String, CommandError> {
        match self {
            Self::Pacemaker => machine.text(&format!("{PASS}; {command}")),
            Self::Pengined => machine.text(&format!("{PASS}; PATH={OWN_TOOLS}:{TOOLS}:$PATH; {command}")),
        }
    }

    /// The CIB of the running cluster.
    pub(in crate::cluster) fn cib(self, machine: Machine<'_>) -> Result<Cib, CommandError> {
        parse_noting_schema(self.cib_text(machine)?).map_err(|error| CommandError::new(status::UNREADABLE, error))
    }

    /// The same as text. It still has what an upgrade of the schema drops.
    pub(super) fn cib_text(self, machine: Machine<'_>) -> Result<String, CommandError> {
        self.tools(machine, "cibadmin --query")
    }

    /// The text of the file with which it starts on a machine. This changes nothing there.
    pub(super) fn file_of(self, machine: Machine<'_>, cib: &Cib) -> Result<Vec<u8>, CommandError> {
        let mut cib = cib.clone();
        if let Some(state) = cib.root().child("status").map(|state| state.element_id()) {
            cib.tree_mut().remove(state);
        }
        if self == Self::Pengined {
            return Ok(cib.to_xml().into_bytes());
        }
        use_old_option_names(&mut cib);
        let section = cib.root().child("configuration").map(pengine::cib::write_xml).unwrap_or_default();
        // The version must not go back, because it gives the saved inputs of different nodes their order.
        let number = |name| cib.root().attr(name).and_then(|text| text.parse::<u64>().ok()).unwrap_or(0);
        let version = quote(&format!(r#"<cib admin_epoch="{}" epoch="{}"/>"#, number("admin_epoch"), number("epoch") + 1));
        // Pacemaker's own tool writes the file, so it is valid for that version. The schema that the user had comes first.
        let write = |schema: &str| {
            let script = format!(
                "{PASS}; CIB_file=$(mktemp) && trap 'rm -f $CIB_file' EXIT && cibadmin --empty {schema} >$CIB_file && export CIB_file && \
                 cibadmin --replace --scope configuration --xml-pipe >&2 && cibadmin --modify --xml-text {version} >&2 && \
                 cat $CIB_file"
            );
            machine.run(&script, section.as_bytes())
        };
        let saved = machine
            .text(&format!(r#"sed -n 's/^<cib .*validate-with="\([^"]*\)".*/\1/p' {PACEMAKER_FOLDER}/cib.xml || true"#))?;
        match own_schema(&cib).unwrap_or(saved.trim()) {
            "" => write(""),
            schema => write(&quote(schema)).or_else(|_| write("")),
        }
    }

    /// Gives it the drop-in files of the running units. A manager writes one when it starts a unit, so that a shutdown leaves the unit
    /// to it, and removes that file when it stops the unit. The caller must reload systemd.
    pub(super) fn take_units(self, machine: Machine<'_>) -> Result<(), CommandError> {
        let (theirs, own) = match self {
            Self::Pacemaker => ("??-pengined.conf", "50-pacemaker.conf"),
            // The daemon replaces this file of its earlier versions at the first monitor.
            Self::Pengined => ("50-pacemaker.conf", "50-pengined.conf"),
        };
        let script = format!(
            r#"for file in /run/systemd/system/*.d/{theirs}; do
                 [ -e "$file" ] || continue
                 {{ printf '[Unit]\nBefore={}.service\n'; case $file in *.service.d/*) printf '[Service]\nRestart=no\n';; esac; }} >"${{file%/*}}/{own}"
                 rm "$file"
               done"#,
            self.unit()
        );
        machine.text(&script).map(drop)
    }

    /// Gives it `pacemaker.service`, which pcs and crmsh use (IPC-34). The caller must reload systemd.
    pub(super) fn take_pacemakers_unit(self, machine: Machine<'_>) -> Result<(), CommandError> {
        match self {
            Self::Pacemaker => machine.text(&format!("rm -f {WANTS_STAND_IN} {STAND_IN}")).map(drop),
            Self::Pengined => {
                let wants = format!(r"printf '[Unit]\nWants=pacemaker.service\n' >{WANTS_STAND_IN}");
                let script =
                    format!("umask 022 && mkdir -p $(dirname {STAND_IN} {WANTS_STAND_IN}) && cat >{STAND_IN} && {wants}");
                machine.run(&script, include_bytes!("stand-in.conf")).map(drop)
            }
        }
    }

    /// Gives a running `dlm_controld` our helper for fencing if its own is broken, or takes it away again (STON-42).
    pub(super) fn take_dlm(self, member: Member<'_>, setup: &Setup) -> Result<(), CommandError> {
        let script = match self {
            Self::Pacemaker => format!(r#"[ "$(readlink {DLM_HELPER})" != {TOOLS}/dlm_stonith ] || rm {DLM_HELPER}"#),
            Self::Pengined if setup.dlm_problem().is_none() => return Ok(()),
            Self::Pengined => {
                print_line(&format!("DLM's helper for fencing is broken on {}, so {DLM_HELPER} takes its place", member.name))?;
                format!("mkdir -p $(dirname {DLM_HELPER}) && ln -sfn {TOOLS}/dlm_stonith {DLM_HELPER}")
            }
        };
        member.machine.text(&script).map(drop)
    }

    /// Removes the passwords that `pengined` has left on a machine that Pacemaker runs again. Nobody would think of them when one changes.
    pub(super) fn forget_old_secrets(machine: Machine<'_>) -> Result<(), CommandError> {
        machine.text(&format!("rm -rf {PACEMAKER_FOLDER}/../before-hand-back.* && pengined --forget-secrets")).map(drop)
    }

    /// Saves such a file on a machine where it doesn't run. Its earlier configurations stay as copies.
    pub(in crate::cluster) fn import(self, machine: Machine<'_>, file: &[u8]) -> Result<(), CommandError> {
        let script = match self {
            Self::Pengined => "pengined --import /dev/stdin".to_owned(),
            Self::Pacemaker => format!(
                "cd {PACEMAKER_FOLDER} && old=$(mktemp -d ../before-hand-back.XXXXXX) && find . -maxdepth 1 -name 'cib*' -exec mv {{}} $old ';' && \
                 umask 077 && cat >cib.xml && chown hacluster:haclient cib.xml && sync"
            ),
        };
        machine.run(&script, file).map(drop)
    }
}
