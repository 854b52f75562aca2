//! A small configuration with one element of each kind that settings belong to.

use std::collections::BTreeMap;

use fastrand::Rng;

use super::settings::Setting;

pub const TICKET: &str = "here";
/// A location rule tests this attribute.
pub const MARK: &str = "mark";
pub const SERVICES: [&str; 4] = ["db", "ip", "web", "vm"];

#[derive(Debug, Clone)]
pub struct Configuration {
    pub settings: Vec<Setting>,
    /// The primitive that gets the settings of resources and operations, and a location constraint.
    pub subject: &'static str,
    /// Its operation that gets them.
    operation: &'static str,
    /// `vm` prefers a remote node.
    pub has_remote: bool,
    /// The values of the parameters of `vm`: one that it can reload, and one that it can't.
    pub level: u32,
    pub path: u32,
}

impl Configuration {
    pub fn new(settings: Vec<Setting>, chance: &mut Rng) -> Self {
        let subject = chance.choice(SERVICES).unwrap();
        let operation = chance.choice(["monitor", "monitor", "start", "stop"]).unwrap();
        Self { settings, subject, operation, has_remote: chance.u8(..5) == 0, level: 0, path: 0 }
    }

    /// The usual values, and the drawn ones in their place.
    fn values<'v>(&self, home: &str, usual: &[(&'v str, &'v str)]) -> BTreeMap<&'v str, &'v str> {
        let drawn = self.settings.iter().filter(|setting| setting.home == home);
        usual.iter().copied().chain(drawn.map(|setting| (setting.name, setting.value))).collect()
    }

    fn element(&self, name: &str, usual: &[(&str, &str)], children: &str) -> String {
        element(name, self.values(name, usual), children)
    }

    fn operation(&self, resource: &str, name: &str, interval: &str, role: Option<&str>) -> String {
        let id = format!("{resource}-{name}-{interval}");
        let mut usual = vec![("id", id.as_str()), ("name", name), ("interval", interval)];
        usual.extend(role.map(|role| ("role", role)));
        if (resource, name) != (self.subject, self.operation) {
            return element("op", usual, "");
        }
        self.element("op", &usual, &set("meta_attributes", &id, self.values("op_meta", &[])))
    }

    fn primitive(&self, id: &str, agent: &str, parameters: &[(&str, &str)]) -> String {
        let mut operations = vec![("start", "0", None), ("stop", "0", None), ("monitor", "20s", None)];
        operations.extend((id == "db").then_some(("monitor", "19s", Some("Promoted"))));
        let operations: String =
            operations.iter().map(|&(name, interval, role)| self.operation(id, name, interval, role)).collect();
        let meta = if id == self.subject { self.values("resource", &[]) } else { BTreeMap::new() };
        let sets = set("meta_attributes", id, meta) + &set("instance_attributes", id, parameters.iter().copied());
        let attributes = [("id", id), ("class", "ocf"), ("provider", "heartbeat"), ("type", agent)];
        element("primitive", attributes, &format!("{sets}<operations>{operations}</operations>"))
    }

    fn resources(&self) -> String {
        let device = set("instance_attributes", "power", [("pcmk_host_check", "none"), ("pcmk_delay_base", "n1:2s")]);
        let of_clone = set("meta_attributes", "dbs", self.values("clone", &[("promotable", "true")]));
        let mut resources = vec![
            element("primitive", [("id", "power"), ("class", "stonith"), ("type", "fence_power")], &device),
            element("clone", [("id", "dbs")], &(of_clone + &self.primitive("db", "Stateful", &[]))),
            element("group", [("id", "site")], &(self.primitive("ip", "Dummy", &[]) + &self.primitive("web", "Asking", &[]))),
            self.primitive("vm", "Dummy", &[("level", &self.level.to_string()), ("path", &self.path.to_string())]),
        ];
        if self.has_remote {
            let monitor = element("operations", [], &self.operation("remote", "monitor", "20s", None));
            resources.push(element(
                "primitive",
                [("id", "remote"), ("class", "ocf"), ("provider", "pacemaker"), ("type", "remote")],
                &monitor,
            ));
        }
        resources.concat()
    }

    fn constraints(&self) -> String {
        let subject = if self.subject == "db" { "dbs" } else { self.subject };
        let members = self.element("resource_set", &[("id", "both")], r#"<resource_ref id="power"/><resource_ref id="vm"/>"#);
        let test = self.element("expression", &[("id", "test"), ("attribute", MARK), ("operation", "eq"), ("value", "2")], "");
        let mut constraints = vec![
            self.element("rsc_location", &[("id", "home"), ("rsc", subject), ("node", "n1"), ("score", "50")], ""),
            self.element("rsc_colocation", &[("id", "beside"), ("rsc", "site"), ("with-rsc", "dbs"), ("score", "500")], ""),
            self.element("rsc_order", &[("id", "after"), ("first", "dbs"), ("then", "site")], ""),
            self.element("rsc_ticket", &[("id", "granted"), ("rsc", subject), ("ticket", TICKET)], ""),
            element("rsc_order", [("id", "in-turn")], &members),
            element(
                "rsc_location",
                [("id", "marked"), ("rsc", "vm")],
                &self.element("rule", &[("id", "rule"), ("score", "5000")], &test),
            ),
        ];
        if self.has_remote {
            constraints.push(element("rsc_location", [("id", "away"), ("rsc", "vm"), ("node", "remote"), ("score", "3000")], ""));
        }
        constraints.concat()
    }

    pub fn xml(&self) -> String {
        let sections = [
            element("crm_config", [], &set("cluster_property_set", "options", self.values("cluster", &[]))),
            element("nodes", [], ""),
            element("resources", [], &self.resources()),
            element("constraints", [], &self.constraints()),
            element("rsc_defaults", [], &set("meta_attributes", "defaults", [("resource-stickiness", "1000")])),
        ];
        element("cib", [("validate-with", "pacemaker-4.0")], &element("configuration", [], &sections.concat()))
    }
}

fn element<'v>(name: &str, attributes: impl IntoIterator<Item = (&'v str, &'v str)>, children: &str) -> String {
    let attributes: Vec<String> = attributes.into_iter().map(|(name, value)| format!(r#"{name}="{value}""#)).collect();
    format!("<{name} {}>{children}</{name}>", attributes.join(" "))
}

fn set<'v>(kind: &str, owner: &str, values: impl IntoIterator<Item = (&'v str, &'v str)>) -> String {
    let pair =
        |(name, value)| element("nvpair", [("id", format!("{owner}-{name}").as_str()), ("name", name), ("value", value)], "");
    let pairs: String = values.into_iter().map(pair).collect();
    if pairs.is_empty() { pairs } else { element(kind, [("id", format!("{owner}-{kind}").as_str())], &pairs) }
}
