//! The site and the configuration of a life.

use fastrand::Rng;

use crate::judge::Rules;
use crate::recovery::Service;
use crate::site::{Quorum, Site, name};

pub const TICKET: &str = "here";
const FAILURE_TIMEOUT_S: u64 = 60;
const MIGRATION_THRESHOLD: usize = 3;

/// How nodes are fenced.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Fencing {
    Off,
    Power,
    /// The first level has a power switch, and the second both power supplies.
    Levels,
    Storage,
    Watchdog,
}

/// A site and its configuration.
#[derive(Debug, Clone)]
pub struct Setup {
    pub site: Site,
    pub fencing: Fencing,
    /// Parameters that delay the devices.
    delay: &'static str,
    pub policy: &'static str,
    /// The primitives, without devices.
    pub services: Vec<&'static str>,
    pub has_permanent_scores: bool,
    pub is_in_maintenance: bool,
    /// The values of the parameters of `vm`: one that it can reload, and one that it can't.
    pub level: u32,
    pub path: u32,
}

pub fn pick<T: Copy>(chance: &mut Rng, choices: &[T]) -> T {
    choices[chance.usize(..choices.len())]
}

impl Setup {
    pub fn random(chance: &mut Rng) -> Self {
        let nodes = pick(chance, &[2, 2, 3, 3, 3, 3, 4, 5]);
        let mut site = Site { seed: Some(chance.u64(..)), boot_ms: Some(chance.u64(3_000..40_000)), ..Site::of(nodes) };
        site.token_ms = pick(chance, &[1_000, 3_000, 3_000, 10_000, 30_000]);
        if nodes.is_multiple_of(2) && chance.bool() {
            site.quorum = Quorum::Device(pick(chance, &[3_000, 30_000]));
        }
        let policy = pick(chance, &["stop", "stop", "stop", "demote", "freeze", "ignore", "fence"]);
        let has_exclusive_quorum = site.quorum != Quorum::TwoNode && policy != "ignore";
        let fencing = match pick(chance, &[Fencing::Off, Fencing::Power, Fencing::Levels, Fencing::Storage, Fencing::Watchdog]) {
            // Watchdogs need a quorum that only one partition can have (STON-12). So does storage: a node that is cut off
            // but goes on deciding would unfence itself (STON-35).
            Fencing::Watchdog | Fencing::Storage if !has_exclusive_quorum => Fencing::Power,
            Fencing::Off if chance.bool() => Fencing::Power,
            fencing => fencing,
        };
        site.watchdog_ms = (fencing == Fencing::Watchdog).then_some(30_000);
        let parts: [(&[&str], u8); 4] = [(&["db"], 8), (&["ip", "web"], 6), (&["vm", "ping"], 4), (&["mail"], 3)];
        let mut services: Vec<&str> =
            parts.iter().filter(|(_, tenths)| chance.u8(..10) < *tenths).flat_map(|part| part.0).copied().collect();
        if services.is_empty() {
            services.push("db");
        }
        let delay = pick(chance, &["", "", "pcmk_delay_base=4s", "pcmk_delay_max=10s"]);
        let has_permanent_scores = chance.u8(..4) == 0;
        Self { site, fencing, delay, policy, services, has_permanent_scores, is_in_maintenance: false, level: 0, path: 0 }
    }

    pub fn has(&self, service: &str) -> bool {
        self.services.contains(&service)
    }

    pub fn wanted(&self) -> Vec<Service> {
        let wanted = |&id| match id {
            "db" => Service::Promotable(id),
            "ping" => Service::Cloned(id),
            _ => Service::Single(id),
        };
        self.services.iter().map(wanted).collect()
    }

    pub fn rules(&self) -> Rules {
        Rules {
            policy: self.policy,
            tied: &["db", "ip", "web"],
            needs_ping: "vm",
            groups: &[],
            is_strict: false,
            failure_timeout_ms: FAILURE_TIMEOUT_S * 1000,
            migration_threshold: MIGRATION_THRESHOLD,
        }
    }

    /// The configuration in the crm language. Services are sticky, so that none moves without need. Failures expire, so that
    /// the cluster can recover without a cleanup (EXEC-8).
    pub fn configuration(&self) -> String {
        let Self { policy, is_in_maintenance, level, path, .. } = self;
        let mut lines = self.devices();
        if self.has("db") {
            let lifetime = if self.has_permanent_scores { "forever" } else { "reboot" };
            let monitors = "op monitor interval=20s role=Promoted op monitor interval=30s role=Unpromoted";
            lines.push(format!("primitive db Database params lifetime={lifetime} {monitors}"));
            lines.push("clone db-clone db meta promotable=true notify=true".to_owned());
        }
        if self.has("web") {
            lines.push("primitive ip Dummy op monitor interval=30s".to_owned());
            lines.push("primitive web Asking op monitor interval=15s timeout=10s\ngroup site ip web".to_owned());
        }
        if self.has("web") && self.has("db") {
            lines.push("colocation site-with-db inf: site db-clone:Promoted".to_owned());
            lines.push("order db-first Mandatory: db-clone:promote site:start".to_owned());
        }
        if self.has("vm") {
            lines.push(format!(
                "primitive vm Dummy params level={level} path={path} meta allow-migrate=true op monitor interval=30s"
            ));
            lines.push("primitive ping ping op monitor interval=25s\nclone ping-clone ping".to_owned());
            lines.push("location vm-connected vm rule -inf: not_defined pingd or pingd lte 0".to_owned());
        }
        if self.has("mail") {
            lines.push(format!("primitive mail Dummy op monitor interval=30s\nlocation mail-home mail 50: {}", name(2)));
            lines.push(format!("rsc_ticket mail-here {TICKET}: mail loss-policy=stop"));
        }
        let fencing = match self.fencing {
            Fencing::Off => "fencing-enabled=false",
            Fencing::Watchdog => "fencing-watchdog-timeout=-1",
            Fencing::Power | Fencing::Levels | Fencing::Storage => "",
        };
        lines.push(format!("property no-quorum-policy={policy} maintenance-mode={is_in_maintenance} {fencing}"));
        lines.push(format!(
            "rsc_defaults resource-stickiness=1000 failure-timeout={FAILURE_TIMEOUT_S}s migration-threshold={MIGRATION_THRESHOLD}"
        ));
        lines.join("\n")
    }

    fn devices(&self) -> Vec<String> {
        let device = |id: &str, agent: &str| format!("primitive {id} stonith:{agent} params pcmk_host_check=none {}", self.delay);
        match self.fencing {
            Fencing::Off => Vec::new(),
            Fencing::Power => vec![device("power", "fence_power")],
            Fencing::Levels => vec![
                device("power", "fence_power"),
                device("left", "fence_supply"),
                device("right", "fence_supply"),
                "fencing_topology pattern:.*[.].* power left,right".to_owned(),
            ],
            Fencing::Storage => vec![device("power", "fence_storage") + " meta provides=unfencing"],
            Fencing::Watchdog => vec!["primitive power stonith:fence_watchdog".to_owned()],
        }
    }
}
