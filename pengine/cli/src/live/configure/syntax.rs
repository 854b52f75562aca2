//! The syntax and the examples in the help of the `configure` commands.

use std::fmt::Write as _;

use clap::Command;

/// What the help of one command adds to its options.
struct Help {
    name: &'static str,
    /// The words after the name, for a command of the language. Clap describes those of the others.
    syntax: Option<&'static str>,
    /// What each example does, and its words after the name.
    examples: &'static [(&'static str, &'static str)],
}

const fn language(name: &'static str, syntax: &'static str, examples: &'static [(&'static str, &'static str)]) -> Help {
    Help { name, syntax: Some(syntax), examples }
}

const fn other(name: &'static str, examples: &'static [(&'static str, &'static str)]) -> Help {
    Help { name, syntax: None, examples }
}

const RESOURCE: &str = "ID AGENT [params NAME=VALUE...] [meta NAME=VALUE...] [op ACTION NAME=VALUE...]...

  AGENT is a name such as IPaddr2, ocf:heartbeat:nginx, systemd:nginx or stonith:fence_ipmilan.
  'pengine agent show AGENT' lists its parameters.";
const CLONE: &str = "ID RESOURCE [meta NAME=VALUE...]";
const SETTINGS: &str = "NAME=VALUE...";
const ROLES: &str = "NAME ROLE...";

#[rustfmt::skip]
const HELP: &[Help] = &[
    other("show", &[("Show two resources", "vip server"), ("Show everything as XML", "xml")]),
    other("verify", &[("Check a file instead of the running cluster", "--xml-file web.crm")]),
    other("log", &[("Find the number of a change, for 'diff' or 'undo'", "")]),
    other("diff", &[("Show change 12 of the log", "12")]),
    other("save", &[("Make a backup, which 'load replace' restores", "backup.crm")]),
    other("edit", &[("Edit one resource", "vip")]),
    other("apply", &[("See whether the cluster matches a file", "cluster.crm --check"), ("Make it match", "cluster.crm --wait")]),
    other("load", &[("See what loading a file would do", "update web.crm --dry-run")]),
    other("set", &[("Change a parameter and a timeout together", "vip.ip=192.0.2.11 vip.monitor.timeout=30s")]),
    other("unset", &[("Let the agent choose the netmask", "vip.cidr_netmask")]),
    other("rename", &[("Rename a resource; if it is running, it restarts", "vip address")]),
    other("delete", &[("Stop a resource, and remove it with its constraints", "server")]),
    other("undo", &[("Undo the last change", ""), ("Undo change 12 of the log, and keep later ones", "12")]),
    other("modgroup", &[("Put a resource into the middle of a group", "web add pages after vip")]),
    language("primitive", RESOURCE, &[
        ("Add a floating address", "address IPaddr2 params ip=192.0.2.8 op monitor interval=10s timeout=20s"),
        ("Add a systemd unit, but don't start it yet", "mail systemd:postfix meta target-role=Stopped"),
    ]),
    language("rsc_template", RESOURCE, &[
        ("Share settings; a primitive uses them by giving @addresses as its agent", "addresses IPaddr2 params cidr_netmask=24"),
    ]),
    language("group", "ID RESOURCE... [meta NAME=VALUE...]", &[("Start vip and then server, on one node", "web vip server")]),
    language("clone", CLONE, &[
        ("Run a server on every node", "servers server"),
        ("Run a primary with replicas", "stores store meta promotable=true notify=true"),
    ]),
    language("ms", CLONE, &[("The same as a clone with promotable=true", "stores store meta notify=true")]),
    language("bundle", "ID podman|docker image=IMAGE [NAME=VALUE...]
      [network NAME=VALUE... [port-mapping NAME=VALUE...]...]
      [storage [storage-mapping NAME=VALUE...]...] [meta NAME=VALUE...] [primitive RESOURCE]", &[
        ("Run two containers, each with its own address", "site podman image=localhost/httpd replicas=2 network ip-range-start=192.0.2.20"),
    ]),
    language("monitor", "RESOURCE[:ROLE] INTERVAL[:TIMEOUT]", &[
        ("Check a server every 10 seconds", "server 10s:30s"),
        ("Check the primary of a database", "db:Promoted 5s:30s"),
    ]),
    language("tag", "ID RESOURCE...", &[("Name two resources together", "frontend vip server")]),
    language("location", "ID RESOURCE [role=ROLE] SCORE: NODE
  location ID RESOURCE [role=ROLE] rule SCORE: CONDITION

  SCORE is a number for a preference, or -inf for a ban. With inf, the resource always runs there if it can.", &[
        ("Prefer a node", "prefer-alice vip 100: alice"),
        ("Never run on a node", "not-on-bob vip -inf: bob"),
        ("Avoid nodes without the attribute that a ping clone sets", "connected vip rule -inf: not_defined pingd or pingd lte 0"),
    ]),
    language("colocation", "ID SCORE: RESOURCE[:ROLE] WITH-RESOURCE[:ROLE]

  The first resource follows the second. SCORE is inf for always, -inf for never, or a number for a preference.", &[
        ("Run server only where vip runs", "server-with-vip inf: server vip"),
        ("Keep an address on the primary", "vip-with-primary inf: vip dbs:Promoted"),
        ("Keep two resources apart if possible", "apart -100: server store"),
    ]),
    language("order", "ID Mandatory:|Optional:|Serialize: FIRST[:ACTION] THEN[:ACTION] [symmetrical=false]

  ACTION is start (the default), stop, promote or demote. Stops take place in the reverse order.", &[
        ("Start server after vip, and only if vip runs", "vip-first Mandatory: vip server"),
        ("Start an address after a promotion", "promote-first Mandatory: dbs:promote vip:start"),
    ]),
    language("rsc_ticket", "ID TICKET: RESOURCE[:ROLE]... [loss-policy=stop|demote|fence|freeze]", &[
        ("Run vip only while this site has the ticket", "vip-needs-ticket site-a: vip loss-policy=stop"),
    ]),
    language("property", SETTINGS, &[("Keep resources running without quorum, but start none", "no-quorum-policy=freeze")]),
    language("rsc_defaults", SETTINGS, &[("Keep resources where they are when a node returns", "resource-stickiness=100")]),
    language("op_defaults", SETTINGS, &[("Give a minute to operations that have no timeout of their own", "timeout=60s")]),
    language("node", "NAME [attributes NAME=VALUE...] [utilization NAME=VALUE...]", &[
        ("Describe a node's site and capacity", "carol attributes site=north utilization cpu=8"),
    ]),
    language("fencing_topology", "[NODE:] LEVEL... [NODE: LEVEL...]...

  Levels are tried in order. A LEVEL is a device, or several with commas between them, which all must succeed.", &[
        ("Try IPMI first, and then the power switch", "alice: ipmi pdu bob: ipmi pdu"),
    ]),
    language("alert", "ID PROGRAM [attributes NAME=VALUE...] [select nodes|fencing|resources...] [to RECIPIENT]...", &[
        ("Call a program for node events and fencing", "notify /usr/local/bin/notify select nodes fencing to ops@example.org"),
    ]),
    language("role", "ID read|write|deny WHAT [read|write|deny WHAT]...

  WHAT is xpath:EXPRESSION, ref:ID, tag:ELEMENT, or a short form such as meta:RESOURCE:NAME.", &[
        ("Allow reading everything, and starting and stopping vip", "operator read xpath:/cib write meta:vip:target-role"),
    ]),
    language("acl_target", ROLES, &[("Give the user ann a role; it applies with the option enable-acl=true", "ann viewer")]),
    language("acl_group", ROLES, &[("Give the members of the group staff a role", "staff viewer")]),
    language("xml", "ELEMENT", &[("Add a constraint", r#"'<rsc_location id="home" rsc="vip" node="alice" score="100"/>'"#)]),
];

impl Help {
    fn text(&self) -> String {
        let Self { name, syntax, examples } = self;
        let mut text = syntax.map_or_else(String::new, |syntax| format!("Syntax:\n  {name} {syntax}\n\n"));
        text += "Examples:";
        for (purpose, words) in *examples {
            // Writing to a string can't fail.
            let _ = write!(text, "\n  {purpose}:\n    {}", format!("pengine configure {name} {words}").trim_end());
        }
        text
    }
}

/// Adds the syntax and the examples to a subcommand of `configure`.
pub(super) fn with_examples(command: Command) -> Command {
    match HELP.iter().find(|help| help.name == command.get_name()) {
        Some(help) => command.after_help(help.text()),
        None => command,
    }
}
