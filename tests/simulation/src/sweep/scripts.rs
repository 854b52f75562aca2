//! What the clusters of the sweep go through. At first `n1` is the coordinator, and services prefer it.

use pengine_control::{AgentRequest, Change, Lifetime, NodeChange, ResourceChange};
use pengine_controller::core::ExitKind;

use crate::agents::Fault;
use crate::recovery::Service::{self, Promotable, Replicated, Single};
use crate::remotes::{REMOTE, REPLICAS};
use crate::tools::{node_change, resource_change};
use crate::world::World;

/// A change that a person asks for.
#[derive(Debug, Clone, Copy)]
pub enum Wish {
    /// The change, and a text that the configuration has only with it.
    Change(fn() -> Change, &'static str),
    /// A configuration with these lines in place of the script's, and a text that tells the two apart.
    Lines(&'static [&'static str], &'static str),
}

/// A short story of a cluster.
#[derive(Debug)]
pub struct Script {
    pub name: &'static str,
    /// The resources and constraints in the crm language.
    pub lines: &'static [&'static str],
    pub has_remotes: bool,
    /// What happens before the faults begin.
    pub prepare: fn(&mut World),
    /// Begins the story, and tells the judge what it may cause.
    pub begin: fn(&mut World),
    pub wish: Option<Wish>,
    /// Its own troubles last until the repair.
    pub needs_repair: bool,
    /// What runs in the end.
    pub services: &'static [Service],
    /// All that interrupts its services, sorted. A daemon that crashes and returns adds nothing to that (NODE-50). None where the
    /// rules allow more, as NODE-52 does.
    pub interruptions: Option<&'static [&'static str]>,
}

const WEB: &str = "primitive web Dummy op monitor interval=30s";
const GROUP: &str = "primitive ip Dummy op monitor interval=30s\ngroup site ip web\nlocation home site 100: n1";
const GROUP_STOPS: &[&str] = &["stop of ip on n1", "stop of web on n1"];
const MAIL: &str = "primitive mail Dummy op monitor interval=30s\nlocation post mail 100: n2";
const DATABASE: &str = "\
primitive db Stateful op monitor interval=30s role=Promoted op monitor interval=31s role=Unpromoted
clone dbs db meta promotable=true notify=true
location primary dbs role=Promoted 10: n1";
const ON_REMOTE: &str = "\
primitive remote ocf:pacemaker:remote op monitor interval=30s
location host remote 100: n1
location away web 100: remote";
/// `web` leaves its remote node if that loses an attribute.
const WHEN_READY: &str = "location home web 2000: n1\nlocation when-ready web rule 5000: defined ready";
const IN_GUEST: &str = "\
primitive guest-vm Dummy meta remote-node=guest allow-migrate=true op monitor interval=30s
location home guest-vm 100: n1
location only web rule -inf: #uname ne guest";
const BUNDLE: &str = "\
primitive app Dummy op monitor interval=30s
bundle box podman image=app replicas=2 network control-port=3121 primitive app";
const NESTED: &str = "location nested box 100: remote\nlocation beside box 50: n2";

impl Script {
    /// The members of its groups.
    pub fn groups(&self) -> &'static [&'static [&'static str]] {
        if self.lines.contains(&GROUP) { &[&["ip", "web"]] } else { &[] }
    }
}

fn boot(world: &mut World) {
    world.nodes().for_each(|node| world.boot(node));
}

fn run(world: &mut World) {
    boot(world);
    world.run_for(60_000);
}

fn allow(world: &mut World, resources: &[&str]) {
    resources.iter().for_each(|resource| world.judge().stops.allow_resource(resource));
}

/// A change of the configuration that moves nothing.
pub fn mark(name: &str) -> Change {
    node_change(1, NodeChange::Attribute { name: name.to_owned(), value: Some("1".to_owned()), lifetime: Lifetime::Forever })
}

fn move_to_n2(resource: &str) -> Change {
    resource_change(resource, ResourceChange::Move { node: Some("n2".to_owned()) })
}

const USUAL: Script = Script {
    name: "",
    lines: &[WEB, GROUP],
    has_remotes: false,
    prepare: run,
    begin: |_| {},
    wish: None,
    needs_repair: false,
    services: &[Single("ip"), Single("web")],
    interruptions: Some(&[]),
};

const UNFENCEABLE: Script = Script { needs_repair: true, services: &[Single("web")], interruptions: None, ..USUAL };

/// No fencing works, and `web` stays on this node once it is there, also without quorum.
fn make_unfenceable(world: &mut World, node: u32) {
    allow(world, &["web"]);
    world.fault(None, "power", "reboot", Fault::Exits(1));
    world.fault(node, "web", "stop", Fault::Exits(1));
}

pub static SCRIPTS: [Script; 25] = [
    Script { name: "first-start", prepare: |_| {}, begin: boot, interruptions: None, ..USUAL },
    Script {
        name: "change",
        lines: &[WEB],
        wish: Some(Wish::Change(|| mark("mark"), r#""mark""#)),
        services: &[Single("web")],
        ..USUAL
    },
    Script {
        name: "removal",
        lines: &[WEB, GROUP, MAIL],
        begin: |world| allow(world, &["ip", "web"]),
        wish: Some(Wish::Lines(&[MAIL], r#""site""#)),
        interruptions: Some(GROUP_STOPS),
        services: &[Single("mail")],
        ..USUAL
    },
    Script {
        name: "move",
        interruptions: Some(GROUP_STOPS),
        begin: |world| allow(world, &["ip", "web"]),
        wish: Some(Wish::Change(|| move_to_n2("site"), "cli-prefer")),
        ..USUAL
    },
    Script {
        name: "migration",
        lines: &["primitive vm Dummy meta allow-migrate=true op monitor interval=30s\nlocation home vm 100: n1"],
        begin: |world| allow(world, &["vm"]),
        wish: Some(Wish::Change(|| move_to_n2("vm"), "cli-prefer")),
        services: &[Single("vm")],
        interruptions: Some(&["migrate_to of vm on n1", "stop of vm on n1"]),
        ..USUAL
    },
    Script {
        name: "switchover",
        lines: &[DATABASE],
        begin: |world| allow(world, &["db"]),
        wish: Some(Wish::Lines(&[DATABASE, "location switch dbs role=Promoted -inf: n1"], r#""switch""#)),
        interruptions: Some(&["demote of db on n1"]),
        services: &[Promotable("db")],
        ..USUAL
    },
    Script {
        name: "failed-stop",
        begin: |world| {
            allow(world, &["ip", "web"]);
            world.fault(1, "web", "stop", Fault::Denies);
        },
        wish: Some(Wish::Change(|| move_to_n2("site"), "cli-prefer")),
        interruptions: None,
        ..USUAL
    },
    Script {
        name: "failed-stop-and-fencing",
        begin: |world| {
            allow(world, &["ip", "web"]);
            world.fault(1, "web", "stop", Fault::Denies);
            // That lasts longer than the failure timeout.
            world.fault(None, "power", "reboot", Fault::Exits(1));
        },
        wish: Some(Wish::Change(|| move_to_n2("site"), "cli-prefer")),
        needs_repair: true,
        interruptions: None,
        ..USUAL
    },
    Script {
        name: "failed-start",
        lines: &[WEB, "location home web 100: n1"],
        begin: |world| {
            allow(world, &["web"]);
            world.fault(2, "web", "start", Fault::Exits(1));
        },
        wish: Some(Wish::Change(|| move_to_n2("web"), "cli-prefer")),
        services: &[Single("web")],
        interruptions: None,
        ..USUAL
    },
    Script {
        name: "fencing",
        // A stop that hangs outlasts the wait for a watchdog.
        lines: &["primitive web Dummy op monitor interval=30s op stop timeout=60s\nlocation home web 100: n2"],
        begin: |world| world.cut(&[2]),
        services: &[Single("web")],
        interruptions: None,
        ..USUAL
    },
    Script { name: "shutdown", begin: |world| world.stop_daemon(1), interruptions: None, ..USUAL },
    Script {
        name: "join",
        lines: &[DATABASE],
        prepare: |world| {
            run(world);
            world.stop_daemon(2);
            world.run_for(20_000);
            world.power_off(2);
            world.run_for(20_000);
        },
        begin: |world| world.boot(2),
        services: &[Promotable("db")],
        interruptions: None,
        ..USUAL
    },
    Script { name: "restart", lines: &[DATABASE], begin: |world| world.crash_daemon(1), services: &[Promotable("db")], ..USUAL },
    Script {
        name: "restart-of-all",
        lines: &[DATABASE],
        begin: |world| world.nodes().for_each(|node| world.crash_daemon(node)),
        services: &[Promotable("db")],
        interruptions: None,
        ..USUAL
    },
    Script { name: "exit", begin: |world| world.exit_process(1, "web", ExitKind::Crash), interruptions: None, ..USUAL },
    Script {
        name: "connection",
        lines: &[WEB, ON_REMOTE],
        has_remotes: true,
        wish: Some(Wish::Change(|| move_to_n2("remote"), "cli-prefer")),
        services: &[Single("web")],
        ..USUAL
    },
    Script {
        name: "remote-stop",
        lines: &[WEB, ON_REMOTE],
        has_remotes: true,
        begin: |world| {
            allow(world, &["web"]);
            world.fault(REMOTE, "web", "stop", Fault::Denies);
        },
        wish: Some(Wish::Change(|| move_to_n2("web"), "cli-prefer")),
        services: &[Single("web")],
        interruptions: None,
        ..USUAL
    },
    Script {
        name: "guest",
        lines: &[WEB, IN_GUEST],
        has_remotes: true,
        begin: |world| allow(world, &["guest-vm"]),
        wish: Some(Wish::Change(|| move_to_n2("guest-vm"), "cli-prefer")),
        services: &[Single("guest-vm"), Single("web")],
        interruptions: Some(&["migrate_to of guest-vm on n1", "stop of guest-vm on n1"]),
        ..USUAL
    },
    Script {
        name: "host-restart",
        lines: &[WEB, IN_GUEST],
        has_remotes: true,
        begin: |world| world.crash_daemon(1),
        services: &[Single("guest-vm"), Single("web")],
        ..USUAL
    },
    Script {
        name: "bundle",
        lines: &[BUNDLE],
        has_remotes: true,
        begin: |world| world.crash_daemon(REPLICAS[0]),
        services: &[Single("box-podman-0"), Single("box-podman-1"), Replicated("app", 2)],
        interruptions: None,
        ..USUAL
    },
    Script {
        name: "bundle-on-remote",
        lines: &[BUNDLE, WEB, ON_REMOTE, NESTED],
        has_remotes: true,
        begin: |world| world.reset(1),
        services: &[Single("web"), Single("box-podman-0"), Single("box-podman-1"), Replicated("app", 2)],
        interruptions: None,
        ..USUAL
    },
    Script {
        name: "remotes-at-rest",
        lines: &[BUNDLE, WEB, ON_REMOTE, WHEN_READY, "location not-nested box -inf: remote"],
        has_remotes: true,
        prepare: |world| {
            run(world);
            let (name, value, node) = ("ready".to_owned(), Some("1".to_owned()), Some("remote".to_owned()));
            world.tool(
                1,
                AgentRequest::SetAttribute { name, value, node, lifetime: Lifetime::Reboot, private: false, dampening: None },
            );
            world.run_for(10_000);
        },
        services: &[Single("web"), Single("box-podman-0"), Single("box-podman-1"), Replicated("app", 2)],
        ..USUAL
    },
    Script {
        name: "unfenceable-member",
        lines: &[WEB, "location home web 100: n1"],
        begin: |world| make_unfenceable(world, 2),
        wish: Some(Wish::Change(|| move_to_n2("web"), "cli-prefer")),
        ..UNFENCEABLE
    },
    Script {
        name: "unfenceable-coordinator",
        lines: &[WEB, "location home web 100: n2"],
        begin: |world| make_unfenceable(world, 1),
        wish: Some(Wish::Change(|| resource_change("web", ResourceChange::Move { node: Some("n1".to_owned()) }), "cli-prefer")),
        ..UNFENCEABLE
    },
    Script {
        name: "beside-unfenced",
        lines: &[WEB, MAIL, "location home web 100: n1"],
        begin: |world| {
            make_unfenceable(world, 2);
            world.fault(2, "mail", "stop", Fault::Exits(1));
            allow(world, &["mail"]);
            world.cut(&[2]);
            world.crash_service(1, "web");
        },
        services: &[Single("web"), Single("mail")],
        ..UNFENCEABLE
    },
];
