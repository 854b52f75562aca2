//! `ha.cf`: nodes, links, times and devices.

use super::super::corosync::Logging;
use super::super::draft::Draft;
use super::super::input::{InputFile, Word, lines};
use super::super::node_names::NodeNames;
use super::super::notes::Advice;
use pengine::spelling::nearest;

/// All directives.
const DIRECTIVES: &[&str] = &[
    "apiauth",
    "auto_failback",
    "autojoin",
    "baud",
    "bcast",
    "cluster",
    "compression",
    "compression_threshold",
    "conn_logd_time",
    "coredumps",
    "crm",
    "deadping",
    "deadtime",
    "debug",
    "debugfile",
    "hopfudge",
    "initdead",
    "keepalive",
    "logfacility",
    "logfile",
    "mcast",
    "mcast6",
    "msgfmt",
    "nice_failback",
    "node",
    "ping",
    "ping_group",
    "realtime",
    "respawn",
    "rtprio",
    "serial",
    "stonith",
    "stonith_host",
    "syslogmsgfmt",
    "traditional_compression",
    "ucast",
    "udpport",
    "use_logd",
    "uuidfrom",
    "warntime",
    "watchdog",
];

/// The port that heartbeat uses by default. Corosync has another one.
const HEARTBEAT_PORT: u16 = 694;

/// The most links that corosync can have.
const MOST_LINKS: usize = 8;

/// The content of `ha.cf`.
#[derive(Debug, Default)]
pub(crate) struct HaCf<'t> {
    pub(super) nodes: Vec<Word<'t>>,
    names: NodeNames,
    pub(super) cluster: Option<&'t str>,
    pub(super) deadtime_ms: Option<u32>,
    pub(super) initdead_ms: Option<u32>,
    pub(super) port: Option<u16>,
    /// Whether services return to their preferred node.
    pub(super) returns_home: Option<bool>,
    /// The line that switches the newer cluster manager on.
    pub(crate) crm: Option<u32>,
    pub(super) links: Vec<Link<'t>>,
    /// The hosts to ping, with the line of the first.
    pub(super) pinged: Vec<Word<'t>>,
    /// Whether a program moves services away from nodes without network.
    pub(super) has_ping_program: bool,
    pub(super) logging: Logging,
    /// The `stonith_host` lines, from the host on.
    pub(super) fence_devices: Vec<Vec<Word<'t>>>,
}

/// A network device with the addresses of other nodes there.
#[derive(Debug)]
pub(super) struct Link<'t> {
    pub(super) device: Word<'t>,
    pub(super) peers: Vec<&'t str>,
}

/// Whether a line begins with a directive.
pub(crate) fn is_ha_cf_line(words: &[Word<'_>]) -> bool {
    words.first().is_some_and(|word| DIRECTIVES.contains(&word.text))
}

impl<'t> HaCf<'t> {
    /// Reads the file, and notes what has no counterpart.
    pub(crate) fn read(file: InputFile<'t>, draft: &mut Draft<'_>) -> Self {
        let mut all = Self::default();
        for line in lines(file.text) {
            let Some((directive, values)) = line.split_first() else { continue };
            let advice = if values.is_empty() && DIRECTIVES.contains(&directive.text) {
                Some(Advice::NoValue { name: directive.text.to_owned() })
            } else {
                all.read_directive(directive.text, values)
            };
            if let Some(advice) = advice {
                draft.note(file.name, directive.line, advice);
            }
        }
        all.names = NodeNames::new(all.nodes.iter().map(|node| node.text));
        all
    }

    /// Reads a directive with at least one value.
    fn read_directive(&mut self, directive: &str, values: &[Word<'t>]) -> Option<Advice> {
        let value = values.first().copied().unwrap_or(Word { text: "", line: 0 });
        let mut bad = None;
        let mut time = |text: &str| {
            let ms = milliseconds(text);
            if ms.is_none() {
                bad = Some(Advice::NoTime { name: directive.to_owned(), text: text.to_owned() });
            }
            ms
        };
        match directive {
            "node" => self.nodes.extend(values),
            "cluster" => self.cluster = Some(value.text),
            "deadtime" => self.deadtime_ms = time(value.text),
            "initdead" => self.initdead_ms = time(value.text),
            "udpport" => return self.read_port(value.text),
            "mcast" | "mcast6" => {
                self.add_link(value, None);
                let bad_port = values.get(2).and_then(|port| self.read_port(port.text));
                let group = values.get(1).map_or("", |group| group.text).to_owned();
                return Some(bad_port.unwrap_or(Advice::MulticastGroup { group }));
            }
            "bcast" => values.iter().for_each(|device| self.add_link(*device, None)),
            "ucast" => self.add_link(value, values.get(1).map(|peer| peer.text)),
            "auto_failback" => match value.text.to_ascii_lowercase().as_str() {
                "on" | "yes" | "true" | "legacy" => self.returns_home = Some(true),
                "off" | "no" | "false" => self.returns_home = Some(false),
                _ => return Some(Advice::NoSwitch { name: directive.to_owned(), text: value.text.to_owned() }),
            },
            // The older directive says the opposite.
            "nice_failback" => self.returns_home = Some(matches!(value.text, "off" | "no")),
            "crm" => {
                self.crm = (!matches!(value.text.to_ascii_lowercase().as_str(), "off" | "no" | "false")).then_some(value.line);
            }
            "ping" | "ping_group" => {
                let hosts = if directive == "ping" { values } else { values.get(1..).unwrap_or_default() };
                self.pinged.extend(hosts);
            }
            "respawn" => return self.read_program(values),
            "stonith_host" => self.fence_devices.push(values.to_vec()),
            "stonith" => {
                let file = values.get(1).map_or("", |file| file.text).to_owned();
                return Some(Advice::FenceFile { plugin: value.text.to_owned(), file });
            }
            "logfile" => self.logging.file = Some(value.text.to_owned()),
            "debugfile" => return Some(Advice::DebugFile),
            "logfacility" if value.text == "none" => self.logging.is_without_syslog = true,
            "logfacility" => return self.logging.set_facility(value.text),
            "debug" => self.logging.is_debug = !matches!(value.text, "0" | "off" | "no" | "false"),
            "keepalive" => return Some(Advice::Keepalive),
            "warntime" => return Some(Advice::Warntime),
            "serial" => return Some(Advice::SerialLink),
            "watchdog" => return Some(Advice::Watchdog { device: value.text.to_owned() }),
            _ if DIRECTIVES.contains(&directive) => return Some(Advice::NotNeeded { name: directive.to_owned() }),
            _ => {
                let similar = nearest(directive, DIRECTIVES.iter().copied()).map(str::to_owned);
                return Some(Advice::UnknownDirective { name: directive.to_owned(), similar });
            }
        }
        bad
    }

    fn read_port(&mut self, text: &str) -> Option<Advice> {
        match text.parse::<u16>() {
            Ok(port) => self.port = (port != HEARTBEAT_PORT).then_some(port),
            Err(_) => return Some(Advice::NoPort { text: text.to_owned() }),
        }
        None
    }

    fn add_link(&mut self, device: Word<'t>, peer: Option<&'t str>) {
        match self.links.iter_mut().take(MOST_LINKS).find(|link| link.device.text == device.text) {
            Some(link) => link.peers.extend(peer),
            None => self.links.push(Link { device, peers: peer.into_iter().collect() }),
        }
    }

    /// Reads `respawn USER PROGRAM [ARGUMENT...]`.
    fn read_program(&mut self, values: &[Word<'t>]) -> Option<Advice> {
        let path = values.get(1).map_or("", |program| program.text);
        match path.rsplit('/').next().unwrap_or_default() {
            "ipfail" | "pingd" => {
                self.has_ping_program = true;
                None
            }
            "dopd" => Some(Advice::DrbdOutdater),
            _ => Some(Advice::Program { path: path.to_owned() }),
        }
    }

    /// Finds the node that a word of another file means. Names with other letters or without domain are accepted, with a note.
    pub(super) fn find_node(&self, file: &str, word: Word<'_>, draft: &mut Draft<'_>) -> String {
        let name = word.text.to_owned();
        let known = self.names.find(&name).map(str::to_owned);
        if known.as_ref() != Some(&name) {
            draft.note(file, word.line, Advice::OtherNodeName { name: name.clone(), known: known.clone() });
        }
        known.unwrap_or(name)
    }
}

/// Reads a time: seconds, unless `ms` follows.
fn milliseconds(text: &str) -> Option<u32> {
    if let Some(number) = text.strip_suffix("ms") {
        return number.parse().ok();
    }
    text.strip_suffix('s').unwrap_or(text).parse::<u32>().ok()?.checked_mul(1000)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn times_are_seconds_or_milliseconds() {
        let times = ["10", "10s", "1500ms", "ten", "", "99999999"].map(milliseconds);
        assert_eq!(times, [Some(10_000), Some(10_000), Some(1500), None, None, None]);
    }

    #[test]
    fn typos_and_missing_values_are_noted() {
        let mut draft = Draft::new(&|_| None);
        let text = "deadtme 10\nnode\nauto_failback maybe\ndeadtime soon\nudpport 70000\nnode a\n";
        let all = HaCf::read(InputFile { name: "ha.cf", text }, &mut draft);
        assert_eq!(all.nodes.len(), 1);
        let lines: Vec<_> = draft.notes.iter().map(|note| note.line).collect();
        assert_eq!(lines, [1, 2, 3, 4, 5].map(Some));
        assert!(draft.notes[0].to_string().contains("'deadtime'"), "{}", draft.notes[0]);
    }
}
