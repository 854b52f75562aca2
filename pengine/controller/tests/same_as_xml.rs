//! A random configuration is written twice: with types, and as the XML that a person would write. Both must give the same plan.

use std::fmt::Write;

use fastrand::Rng;
use pengine::config::{
    ClusterState, Colocation, Config, ConfigBuilder, Fencing, Location, NoQuorum, Node, Operation, Order, Promotion, Resource,
    Score, Set, Strategy, Ticket, TicketLoss, attribute, promote, promoted, secs,
};
use pengine::{Cib, NodeState, Settings, schedule};

const SEEDS: u64 = 300;

/// A configuration in both forms.
struct Twins {
    chance: Rng,
    typed: ConfigBuilder,
    resources: String,
    constraints: String,
    /// The name of each resource for the builder and in the XML, and whether it is promotable.
    names: Vec<(String, String, bool)>,
    primitives: Vec<String>,
}

fn set(kind: &str, id: &str, pairs: &[(&str, String)]) -> String {
    let pairs: String =
        pairs.iter().map(|(name, value)| format!(r#"<nvpair id="{id}-{name}" name="{name}" value="{value}"/>"#)).collect();
    format!(r#"<{kind} id="{id}">{pairs}</{kind}>"#)
}

impl Twins {
    fn add(&mut self, change: impl FnOnce(ConfigBuilder) -> ConfigBuilder) {
        self.typed = change(std::mem::take(&mut self.typed));
    }

    fn primitive(&mut self, id: &str, is_promotable: bool, priority: Option<(&'static str, String)>) -> (Resource, String) {
        let (size, memory, interval, timeout) =
            (self.chance.u8(..), self.chance.u32(..4), self.chance.u64(1..60), self.chance.u64(1..99));
        let mut typed = Resource::new(id).kind("vm").parameter("size", format!("<{size}>")).needs("memory", memory);
        typed = typed.monitor(secs(interval)).timeout_of(Operation::Stop, secs(timeout));
        let mut meta = Vec::from_iter(priority);
        for choice in (0..3).filter(|_| self.chance.u8(..4) == 0).collect::<Vec<_>>() {
            let number = self.chance.i32(0..200);
            let pair;
            (typed, pair) = match choice {
                0 => (typed.live_migration(), ("allow-migrate", "true".to_owned())),
                1 => (typed.stickiness(number), ("resource-stickiness", number.to_string())),
                _ => (typed.move_after_failures(2), ("migration-threshold", "2".to_owned())),
            };
            meta.push(pair);
        }
        let of_primary = format!(r#"<op id="{id}-p" name="monitor" interval="{}ms" role="Promoted"/>"#, interval * 1000 + 1);
        let xml = format!(
            r#"<primitive id="{id}" class="ocf" provider="caller" type="vm">{}{}{}<operations><op id="{id}-m" name="monitor" interval="{interval}"/>{}
               <op id="{id}-s" name="stop" interval="0" timeout="{timeout}"/></operations></primitive>"#,
            set("instance_attributes", &format!("{id}-i"), &[("size", format!("&lt;{size}>"))]),
            set("meta_attributes", &format!("{id}-a"), &meta),
            set("utilization", &format!("{id}-u"), &[("memory", memory.to_string())]),
            if is_promotable { &of_primary } else { "" }
        );
        self.primitives.push(id.to_owned());
        (typed, xml)
    }

    fn resource(&mut self, id: String) {
        let (is_cloned, is_promotable) = [(false, false), (false, false), (true, false), (true, true)][self.chance.usize(..4)];
        // In XML, only the priority of the outermost resource counts.
        let priority = (self.chance.u8(..4) == 0).then(|| self.chance.i32(0..200));
        let outermost = priority.map(|priority| ("priority", priority.to_string()));
        let own = outermost.clone().filter(|_| !is_cloned);
        let (mut typed, mut xml) = if self.chance.u8(..4) == 0 {
            let (members, xml): (Vec<_>, String) =
                ["x", "y"].map(|end| self.primitive(&format!("{id}{end}"), is_promotable, None)).into_iter().unzip();
            let meta = set("meta_attributes", &format!("{id}-a"), own.as_slice());
            (Resource::group(&id, members), format!(r#"<group id="{id}">{meta}{xml}</group>"#))
        } else {
            self.primitive(&id, is_promotable, own)
        };
        if let Some(priority) = priority {
            typed = typed.priority(priority);
        }
        let name = if is_cloned { format!("{id}-clone") } else { id.clone() };
        if is_cloned {
            let count = self.chance.u32(1..4);
            let mut meta = vec![("interleave", "true".to_owned()), ("clone-max", count.to_string())];
            meta.extend(outermost);
            typed = typed.instances(count);
            if is_promotable {
                typed = typed.promotable(Promotion::ByScore).notified();
                meta.extend([("promotable", "true".to_owned()), ("notify", "true".to_owned())]);
            }
            xml = format!(r#"<clone id="{name}">{}{xml}</clone>"#, set("meta_attributes", &format!("{name}-a"), &meta));
        }
        self.add(|config| config.resource(typed));
        self.resources += &xml;
        self.names.push((id, name, is_promotable));
    }

    fn constraint(&mut self, id: &str) {
        let mut names = self.names.clone();
        self.chance.shuffle(&mut names);
        let [(first, first_xml, is_promotable), (second, second_xml, _), (third, third_xml, _), ..] = &names[..] else {
            unreachable!()
        };
        let score = [Score::MUST, Score::NEVER, 30.into(), (-30).into(), 200.into()][self.chance.usize(..5)];
        let (rack, node) = (self.chance.i64(..=2).rem_euclid(3), format!("n{}", self.chance.u8(..3)));
        let sets = || [Set::new([first, second]).independent(), Set::new([third])];
        let sets_xml = format!(
            r#"<resource_set id="{id}-1" sequential="false"><resource_ref id="{first_xml}"/><resource_ref id="{second_xml}"/></resource_set>
               <resource_set id="{id}-2"><resource_ref id="{third_xml}"/></resource_set>"#
        );
        let (typed, xml): (pengine::config::Constraint, _) = match self.chance.u8(..8) {
            0 => (
                Location::node(&**first, &node, score).id(id).into(),
                format!(r#"rsc_location rsc="{first_xml}" node="{node}" score="{score}">"#),
            ),
            1 => (
                Location::rule(&**first, attribute("rack").at_least(rack).and(attribute("#uname").is_not(&node)), score)
                    .id(id)
                    .into(),
                format!(
                    r##"rsc_location rsc="{first_xml}"><rule id="{id}-r" score="{score}">
                        <expression id="{id}-1" attribute="rack" operation="gte" value="{rack}"/>
                        <expression id="{id}-2" attribute="#uname" operation="ne" value="{node}"/></rule>"##
                ),
            ),
            2 if *is_promotable => (
                Colocation::new(&**second, promoted(first), score).id(id).into(),
                format!(r#"rsc_colocation rsc="{second_xml}" with-rsc="{first_xml}" with-rsc-role="Promoted" score="{score}">"#),
            ),
            3 if *is_promotable => (
                Order::new(promote(first), &**second).id(id).into(),
                format!(r#"rsc_order first="{first_xml}" first-action="promote" then="{second_xml}" then-action="start">"#),
            ),
            2 if first == first_xml => (
                Colocation::new(&**second, &**first, score).by_attribute("rack").id(id).into(),
                format!(r#"rsc_colocation rsc="{second_xml}" with-rsc="{first_xml}" node-attribute="rack" score="{score}">"#),
            ),
            3 => {
                (Order::new(&**first, &**second).id(id).into(), format!(r#"rsc_order first="{first_xml}" then="{second_xml}">"#))
            }
            4 => (
                Order::new(&**first, &**second).optional().one_way().id(id).into(),
                format!(r#"rsc_order first="{first_xml}" then="{second_xml}" kind="Optional" symmetrical="false">"#),
            ),
            5 => (Order::sets(sets()).id(id).into(), format!("rsc_order >{sets_xml}")),
            6 => (Colocation::sets(sets(), score).id(id).into(), format!(r#"rsc_colocation score="{score}">{sets_xml}"#)),
            _ => (
                Ticket::new(&**first, &node).on_loss(TicketLoss::Freeze).id(id).into(),
                format!(r#"rsc_ticket rsc="{first_xml}" ticket="{node}" loss-policy="freeze">"#),
            ),
        };
        let (element, rest) = xml.split_once(' ').unwrap();
        write!(self.constraints, r#"<{element} id="{id}" {rest}</{element}>"#).unwrap();
        self.add(|config| config.constraint(typed));
    }

    fn state(&mut self) -> ClusterState {
        let mut state = ClusterState::default().quorum(self.chance.u8(..8) > 0).ticket("n0");
        for primitive in self.primitives.clone() {
            let node = format!("n{}", self.chance.u8(..3));
            state = state.promotion_score(&primitive, &node, self.chance.u32(..9));
            state = if self.chance.bool() { state.running(&primitive, &node) } else { state };
        }
        state.node("n1", [NodeState::Online, NodeState::Online, NodeState::Lost, NodeState::Off][self.chance.usize(..4)])
    }
}

#[test]
fn types_and_xml_give_the_same_plan() {
    let mut compared = 0;
    let seeds = pengine_testing::sample::of(SEEDS);
    for seed in 0..seeds {
        let typed = Config::builder().fencing(Fencing::Off).without_quorum(NoQuorum::Freeze).strategy(Strategy::Packed);
        let (resources, constraints, names, primitives) = Default::default();
        let mut twins = Twins { chance: Rng::with_seed(seed), typed, resources, constraints, names, primitives };
        let mut nodes = String::new();
        for number in 0..3 {
            let (name, memory) = (format!("n{number}"), twins.chance.u32(4..20));
            twins.add(|config| config.node(Node::new(&name).attribute("rack", number / 2).capacity("memory", memory)));
            let rack = set("instance_attributes", &format!("{name}-i"), &[("rack", (number / 2).to_string())]);
            let capacity = set("utilization", &format!("{name}-u"), &[("memory", memory.to_string())]);
            write!(nodes, r#"<node id="{name}" uname="{name}">{rack}{capacity}</node>"#).unwrap();
        }
        (0..twins.chance.u8(3..7)).for_each(|number| twins.resource(format!("r{number}")));
        (0..twins.chance.u8(..6)).for_each(|number| twins.constraint(&format!("c{number}")));
        let options = [("stonith-enabled", "false"), ("no-quorum-policy", "freeze"), ("placement-strategy", "minimal")];
        let xml = format!(
            r#"<cib validate-with="pacemaker-4.0"><configuration><crm_config>{}</crm_config><nodes>{nodes}</nodes><resources>{}</resources>
               <constraints>{}</constraints><rsc_defaults>{}</rsc_defaults></configuration><status/></cib>"#,
            set("cluster_property_set", "options", &options.map(|(name, value)| (name, value.to_owned()))),
            twins.resources,
            twins.constraints,
            set("meta_attributes", "defaults", &[("resource-stickiness", "1".to_owned())])
        );
        let state = twins.state();
        let plan = |config: Config| Some(schedule(&config.in_state(&state).ok()?, &Settings::default()).graph());
        let (typed, written) =
            (twins.typed.build().ok().and_then(plan), Config::from_cib(&Cib::parse(xml).unwrap()).ok().and_then(plan));
        assert_eq!(typed, written, "seed {seed}");
        compared += u64::from(typed.is_some());
    }
    assert!(compared > seeds / 2, "only {compared} configurations had no error");
}
