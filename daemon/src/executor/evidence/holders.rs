//! Finds the processes that hold a port or a mount.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

use super::super::process_info::ProcessInfo;
use super::super::service_files::mount_points;
use super::service_processes::{self, open_files, unit_of};

/// How many holders are named.
const MOST: usize = 3;
/// The state of a TCP socket that listens, and that of a UDP socket that is only bound.
const TABLES: [(&str, &str); 4] = [("tcp", "0A"), ("tcp6", "0A"), ("udp", "07"), ("udp6", "07")];

/// A process for people, without its arguments: they belong to another service, whose secrets are unknown.
fn described(process: i32) -> Option<String> {
    let unit = unit_of(process).map_or_else(String::new, |unit| format!(", in {unit}"));
    Some(format!("{} (process {process}{unit})", ProcessInfo::name(process)?))
}

/// The ports in a line: the numbers after a colon or after "port", except those of a time.
fn ports_in(line: &str) -> impl Iterator<Item = u16> {
    let words = line.split(|letter: char| letter.is_whitespace() || "()'\",;".contains(letter)).filter(|word| !word.is_empty());
    let pairs = std::iter::once("").chain(words.clone()).zip(words);
    pairs.filter_map(|(before, word)| {
        let word = word.trim_end_matches([':', '.', ']']);
        let is_time = word.split(':').count() == 3 && word.split(':').all(|part| part.len() == 2);
        let after_colon = word.rsplit_once(':').filter(|_| !is_time).map(|(_, port)| port);
        after_colon.or(before.to_lowercase().trim_end_matches(':').ends_with("port").then_some(word))?.parse().ok()
    })
}

/// Who holds the ports that some lines call "in use". If they name none, the parameters may.
pub(super) fn of_ports<'l>(lines: impl Iterator<Item = &'l str>, parameters: &[(String, String)]) -> Vec<String> {
    let complaints: Vec<&str> = lines.filter(|line| line.to_lowercase().contains(" in use")).collect();
    let mut ports: BTreeSet<u16> = complaints.iter().flat_map(|line| ports_in(line)).collect();
    if ports.is_empty() && !complaints.is_empty() {
        ports.extend(
            parameters.iter().filter(|(name, _)| name.contains("port")).filter_map(|(_, value)| value.parse::<u16>().ok()),
        );
    }
    let holder = |port: u16| {
        let sockets = sockets_at(port);
        let mut holders = service_processes::all().take_while(|_| !sockets.is_empty());
        let first = holders.find(|&process| open_files(process).any(|(_, file)| sockets.contains(&file)))?;
        Some(format!("port {port} is held by {}", described(first)?))
    };
    ports.into_iter().filter_map(holder).take(MOST).collect()
}

/// The sockets that are bound to a port, as the links of descriptors name them.
fn sockets_at(port: u16) -> BTreeSet<PathBuf> {
    let (suffix, mut sockets) = (format!(":{port:04X}"), BTreeSet::new());
    for (table, bound) in TABLES {
        // A kernel may lack a protocol.
        for line in fs::read_to_string(format!("/proc/net/{table}")).iter().flat_map(|text| text.lines()) {
            if let [_, local, _, state, _, _, _, _, _, inode, ..] = line.split_whitespace().collect::<Vec<_>>()[..]
                && local.ends_with(&suffix)
                && state == bound
            {
                sockets.insert(format!("socket:[{inode}]").into());
            }
        }
    }
    sockets
}

/// Who uses the mounts that the parameters name.
pub(super) fn of_mounts(parameters: &[(String, String)]) -> Vec<String> {
    let Ok(mounts) = mount_points() else { return Vec::new() };
    let named =
        parameters.iter().map(|(_, value)| Path::new(value)).filter(|path| path.parent().is_some() && mounts.contains(*path));
    let users = named.flat_map(|mount| {
        let inner = mounts.iter().filter(move |other| *other != mount && other.starts_with(mount));
        let users = service_processes::all().filter_map(move |process| {
            let places = ["cwd", "exe"].into_iter().filter_map(|link| fs::read_link(format!("/proc/{process}/{link}")).ok());
            let file = open_files(process).map(|(_, file)| file).chain(places).find(|file| file.starts_with(mount))?;
            Some(format!("{} uses {}", described(process)?, file.display()))
        });
        inner.map(move |other| format!("{} is mounted inside {}", other.display(), mount.display())).chain(users)
    });
    users.take(MOST).collect()
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    #[test]
    fn the_holder_of_a_port_is_named_only_after_a_complaint() {
        let listener = std::net::TcpListener::bind("127.0.0.1:0").unwrap();
        let port = listener.local_addr().unwrap().port();
        let found = |line: String| of_ports(std::iter::once(&*line), &[]).concat();
        let text = found(format!("12:00:22 bind() to 0.0.0.0:{port} failed (98: Address already in use)"));
        assert!(
            text.starts_with(&format!("port {port} is held by")) && text.contains(&format!("process {}", std::process::id())),
            "{text}"
        );
        assert_eq!(found(format!("listening on port {port}")), "");
    }
}
