//! The certificate with which all nodes of a cluster log in to the server of its quorum device.

use super::super::corosync_check::quote;
use super::super::machine::Machine;
use super::super::units::copy;
use super::host::HERE;
use crate::CommandError;

const SERVER_DATABASE: &str = "/etc/corosync/qnetd/nssdb";
const NODE_DATABASE: &str = "/etc/corosync/qdevice/net/nssdb";

/// Creates the server's certificate authority, unless its package has done that. Other clusters may rely on an existing one.
pub(super) fn create_authority(server: Machine<'_>) -> Result<(), CommandError> {
    server.text(&format!("[ -e {SERVER_DATABASE}/qnetd-cacert.crt ] || corosync-qnetd-certutil -i")).map(drop)
}

/// Makes a key on this machine, and lets the server sign it. The key never reaches the server.
///
/// Corosync's scripts report success even if one of their steps has failed, so each result is read from a file that didn't exist before.
pub(super) fn issue(server: Machine<'_>, cluster_name: &str) -> Result<(), CommandError> {
    let name = quote(cluster_name);
    let authority = server.run(&format!("cat {SERVER_DATABASE}/qnetd-cacert.crt"), b"")?;
    HERE.text(&format!(
        "[ ! -e {NODE_DATABASE} ] || mv --backup=numbered --no-target-directory {NODE_DATABASE} {NODE_DATABASE}.old"
    ))?;
    with_file(HERE, r#"corosync-qdevice-net-certutil -i -c "$file""#, &authority)?;
    let request =
        HERE.run(&format!("corosync-qdevice-net-certutil -r -n {name} >&2 && cat {NODE_DATABASE}/qdevice-net-node.crq"), b"")?;
    let signed = quote(&format!("{SERVER_DATABASE}/cluster-{cluster_name}.crt"));
    let sign = format!(r#"rm -f {signed} && corosync-qnetd-certutil -s -c "$file" -n {name} >&2 && cat {signed}"#);
    let certificate = with_file(server, &sign, &request)?;
    let import = format!(r#"corosync-qdevice-net-certutil -M -c "$file" && [ -s {NODE_DATABASE}/qdevice-net-node.p12 ] && sync"#);
    with_file(HERE, &import, &certificate).map(drop)
}

/// Gives one node the key and the certificate of another.
pub(super) fn share(from: Machine<'_>, to: Machine<'_>) -> Result<(), CommandError> {
    copy(from, to, &[NODE_DATABASE.trim_start_matches('/')])?;
    to.text("sync").map(drop)
}

/// Runs a command for which `$file` has these contents. Returns its output.
fn with_file(machine: Machine<'_>, command: &str, contents: &[u8]) -> Result<Vec<u8>, CommandError> {
    machine.run(&format!(r#"file=$(mktemp) && trap 'rm -f "$file"' EXIT && cat >"$file" && {command}"#), contents)
}
