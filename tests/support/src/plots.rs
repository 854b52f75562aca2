//! Random configurations in the crm language, with the mistakes that people make.

use std::fmt::Write;

use fastrand::Rng;

/// With so many nodes, an audit takes shortcuts for failed starts and stops.
pub const LARGE: usize = 9;

/// A configuration, and the state that the cluster has before anything fails.
#[derive(Debug)]
pub struct Plot {
    /// The configuration.
    pub text: String,
    /// The names of its nodes.
    pub nodes: Vec<&'static str>,
    /// A node that has left in order.
    pub absent: Option<&'static str>,
    /// A node whose replica can't be promoted.
    pub behind: Option<&'static str>,
}

struct Writer {
    chance: Rng,
    nodes: Vec<&'static str>,
    text: String,
}

impl Plot {
    /// The plot with this number.
    #[must_use]
    pub fn of(seed: u64) -> Self {
        let mut chance = Rng::with_seed(seed);
        let count = if seed % 20 == 19 { LARGE } else { chance.usize(2..=4) };
        let nodes = ["a", "b", "c", "d", "e", "f", "g", "h", "i"][..count].to_vec();
        let mut writer = Writer { chance, nodes, text: String::new() };
        writer.options();
        writer.fencing();
        let resources = writer.resources();
        writer.constraints(&resources);
        let absent = writer.one_in(5).then(|| writer.node());
        let behind = writer.one_in(3).then(|| writer.node());
        Self { text: writer.text, nodes: writer.nodes, absent, behind }
    }
}

impl Writer {
    fn line(&mut self, line: impl std::fmt::Display) {
        writeln!(self.text, "{line}").unwrap();
    }

    fn one_in(&mut self, cases: u32) -> bool {
        self.chance.u32(..cases) == 0
    }

    fn pick<T: Clone>(&mut self, choices: &[T]) -> T {
        choices[self.chance.usize(..choices.len())].clone()
    }

    fn node(&mut self) -> &'static str {
        self.nodes[self.chance.usize(..self.nodes.len())]
    }

    fn options(&mut self) {
        for node in self.nodes.clone() {
            let standby = if self.one_in(12) { "attributes standby=on" } else { "" };
            self.line(format_args!("node {node} {standby}"));
        }
        let (stickiness, policy) = (self.pick(&[0, 1, 100]), self.pick(&["stop", "stop", "freeze", "ignore", "demote"]));
        let fencing = !self.one_in(6);
        self.line(format_args!("rsc_defaults resource-stickiness={stickiness}"));
        self.line(format_args!("property no-quorum-policy={policy} fencing-enabled={fencing}"));
    }

    fn fencing(&mut self) {
        let all = self.nodes.join(",");
        if self.one_in(3) {
            let (served, role) = (self.pick(&[&all, &all, &all, "a"]), self.pick(&["Started", "Started", "Started", "Stopped"]));
            return self.line(format_args!("primitive fence stonith:fence_x pcmk_host_list={served} meta target-role={role}"));
        }
        for node in self.nodes.clone() {
            self.line(format_args!("primitive fence-{node} stonith:fence_x pcmk_host_list={node}"));
            let banned = if self.one_in(3) { self.node() } else { node };
            self.line(format_args!("location not-{node} fence-{node} -inf: {banned}"));
        }
        if self.one_in(3) {
            let (target, banned, separator) = (self.node(), self.node(), self.pick(&[",", " "]));
            self.line(format_args!("primitive fence-more stonith:fence_x pcmk_host_list={all}"));
            self.line(format_args!("location not-more fence-more -inf: {banned}"));
            self.line(format_args!("fencing_topology {target}: fence-{target}{separator}fence-more"));
        }
    }

    fn primitive(&mut self, name: &str) {
        let monitor = match self.chance.u32(..16) {
            0 => String::new(),
            1 => "op monitor interval=10s enabled=false".to_owned(),
            2..6 => format!("op monitor interval=10s on-fail={}", self.pick(&["ignore", "stop", "block", "standby", "fence"])),
            _ => "op monitor interval=10s".to_owned(),
        };
        let meta = self.pick(&["", "", "meta migration-threshold=1"]);
        self.line(format_args!("primitive {name} ocf:x:service {meta} {monitor}"));
    }

    /// Returns the resources that constraints may name. Those that come later depend on earlier ones.
    fn resources(&mut self) -> Vec<&'static str> {
        let mut resources = Vec::new();
        if self.one_in(3) {
            self.primitive("disk");
            let interleave = self.chance.bool();
            self.line(format_args!("clone disks disk meta interleave={interleave}"));
            resources.push("disks");
        }
        if self.one_in(2) {
            let promoted = "op monitor interval=11s role=Promoted";
            let promoted = self.pick(&[promoted, promoted, "op monitor interval=11s role=Promoted on-fail=demote", ""]);
            self.line(format_args!("primitive db ocf:x:database op monitor interval=10s role=Unpromoted {promoted}"));
            self.line("clone dbs db meta promotable=true");
            if self.one_in(4) {
                let node = self.node();
                self.line(format_args!("location no-primary dbs role=Promoted -inf: {node}"));
            }
            resources.push("dbs");
        }
        if self.one_in(2) {
            ["address", "server"].into_iter().for_each(|name| self.primitive(name));
            self.line("group site address server");
            resources.push("site");
        }
        for name in ["mail", "web"] {
            self.primitive(name);
            resources.push(name);
        }
        if self.one_in(3) {
            let threshold = self.pick(&[0, 1]);
            self.line("primitive net ocf:pacemaker:ping host_list=gateway op monitor interval=10s");
            self.line(format_args!("clone nets net meta migration-threshold={threshold}"));
            self.line("location connected web rule -inf: not_defined pingd or pingd lte 0");
        }
        resources
    }

    fn constraints(&mut self, resources: &[&str]) {
        for (number, resource) in resources.iter().enumerate() {
            if self.one_in(3) {
                let (score, node) = (self.pick(&["-inf", "-inf", "50", "inf"]), self.node());
                self.line(format_args!("location place-{resource} {resource} {score}: {node}"));
            }
            if number == 0 || self.one_in(3) {
                continue;
            }
            let other = self.pick(&resources[..number]);
            let (role, action) = if other == "dbs" { (":Promoted", ":promote") } else { ("", "") };
            if !self.one_in(4) {
                let score = self.pick(&["inf", "inf", "inf", "500", "-inf"]);
                self.line(format_args!("colocation with-{resource} {score}: {resource} {other}{role}"));
            }
            if !self.one_in(3) {
                self.line(format_args!("order after-{resource} Mandatory: {other}{action} {resource}:start"));
            }
        }
    }
}
