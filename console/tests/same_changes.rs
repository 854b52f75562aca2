//! One table of changes, made through `pengine`, Pacemaker's tools, the console and the library. All must give the same result.

use std::ffi::OsString;
use std::process::ExitCode;
use std::time::Duration;

use pengine::config::Config;
use pengine::{Cib, Settings, Snapshot};
use pengine_control::TransitionState;
use pengine_controller::simulated_agents::Agents;
use pengine_controller::{Change, Controller, Event, Time};
use pengine_testing::wait_for;

use crate::browser::cluster::{CONFIGURATION, Cluster};

/// One change in the words of each client.
struct Row {
    pengine: &'static str,
    tool: &'static str,
    /// The path and the fields of the console's form.
    console: (&'static str, &'static str),
    library: fn() -> Change,
    /// Where the web server and the mail server run afterwards. None if the change is refused.
    result: Option<&'static str>,
}

const WISH: &str = "/changes/add";

const CHANGES: &[Row] = &[
    Row {
        pengine: "resource move mail alice",
        tool: "crm_resource --move -r mail -N alice",
        console: (WISH, "action=move&subject=mail&node=alice"),
        library: || Change::move_to("mail", "alice"),
        result: Some("mail@alice web-server@alice"),
    },
    Row {
        pengine: "resource ban web alice",
        tool: "crm_resource --ban -r web -N alice",
        console: (WISH, "action=ban&subject=web&node=alice"),
        library: || Change::ban("web", "alice"),
        result: Some("mail@alice web-server@bob"),
    },
    Row {
        pengine: "resource move web nowhere",
        tool: "crm_resource --move -r web -N nowhere",
        console: (WISH, "action=move&subject=web&node=nowhere"),
        library: || Change::move_to("web", "nowhere"),
        result: None,
    },
    Row {
        pengine: "resource clear web",
        tool: "crm_resource --clear -r web",
        console: (WISH, "action=clear&subject=web"),
        library: || Change::clear_moves("web"),
        result: Some("mail@alice web-server@alice"),
    },
    Row {
        pengine: "resource unmanage mail",
        tool: "crm_resource -r mail --meta -p is-managed -v false",
        console: (WISH, "action=unmanage&subject=mail"),
        library: || Change::manage("mail", false),
        result: Some("mail@alice web-server@alice"),
    },
    Row {
        pengine: "resource clear mail",
        tool: "crm_resource --clear -r mail",
        console: (WISH, "action=clear&subject=mail"),
        library: || Change::clear_moves("mail"),
        result: Some("mail@alice web-server@alice"),
    },
    Row {
        pengine: "node standby alice",
        tool: "crm_standby -N alice -v on",
        console: (WISH, "action=standby&subject=alice"),
        library: || Change::standby("alice", true),
        result: Some("mail@alice web-server@bob"),
    },
    Row {
        pengine: "resource restart mail",
        tool: "crm_resource --restart -r mail",
        console: (WISH, "action=restart&subject=mail"),
        library: || Change::restart("mail"),
        result: None,
    },
    Row {
        pengine: "node online alice",
        tool: "crm_standby -N alice -v off",
        console: (WISH, "action=online&subject=alice"),
        library: || Change::standby("alice", false),
        result: Some("mail@alice web-server@alice"),
    },
    Row {
        pengine: "resource stop web",
        tool: "crm_resource -r web --meta -p target-role -v Stopped",
        console: (WISH, "action=stop&subject=web"),
        library: || Change::stop("web"),
        result: Some("mail@alice"),
    },
    Row {
        pengine: "resource start web",
        tool: "crm_resource -r web --meta -p target-role -v Started",
        console: (WISH, "action=start&subject=web"),
        library: || Change::start("web"),
        result: Some("mail@alice web-server@alice"),
    },
    Row {
        pengine: "resource delete web-server",
        tool: "crm_resource --delete -r web-server -t primitive",
        console: ("/delete/web-server", ""),
        library: || Change::remove("web-server"),
        result: Some("mail@alice"),
    },
];

/// The wanted difference. A person is kept from removing what runs unmanaged, but programs may do that, as with Pacemaker.
const REMOVE_UNMANAGED: Row = Row {
    pengine: "resource delete mail",
    tool: "cibadmin --delete --xml-text <primitive\tid='mail'/>",
    console: ("/delete/mail", ""),
    library: || Change::remove("mail"),
    result: Some(""),
};

trait Client {
    /// Makes a change, and waits until it is carried out. Returns whether it was accepted.
    fn make(&mut self, row: &Row) -> bool;
    fn cib(&self) -> Cib;

    fn result(&mut self, row: &Row) -> Option<String> {
        let is_accepted = self.make(row);
        let (cib, settings) = (self.cib(), Settings::default());
        let status = Snapshot::read(&cib, &settings).status();
        let shown = status.primitives().into_iter().filter(|found| ["mail", "web-server"].contains(&found.name.as_str()));
        let mut places: Vec<String> =
            shown.flat_map(|found| found.nodes.iter().map(|node| format!("{}@{}", found.name, node.name))).collect();
        places.sort();
        is_accepted.then(|| places.join(" "))
    }
}

/// A program that talks to a practice cluster.
struct Program<Run>(Cluster, Run);

impl<Run: FnMut(&Cluster, &Row) -> bool> Client for Program<Run> {
    fn make(&mut self, row: &Row) -> bool {
        let is_accepted = self.1(&self.0, row);
        wait_for("the transition", || self.0.status().filter(|status| status.transition.state == TransitionState::Idle));
        is_accepted
    }

    fn cib(&self) -> Cib {
        self.0.cib()
    }
}

struct Library(Controller, Agents);

impl Library {
    const NOW: u64 = 1_800_000_000;

    fn new() -> Self {
        let config = Config::from_cib(&Cib::parse(CONFIGURATION).unwrap()).unwrap();
        let mut library = Self(Controller::new(&config, Time::from_secs(Self::NOW)).unwrap(), Agents::default());
        library.0.handle(Time::from_secs(Self::NOW), Event::members(["alice", "bob", "carol"], true)).unwrap();
        library.settle();
        library
    }

    fn settle(&mut self) {
        let (Self(controller, agents), mut now) = (self, Time::from_secs(Self::NOW));
        loop {
            while let Some(job) = controller.poll_job() {
                controller.finish(now, job.id(), agents.act(&job)).unwrap();
            }
            if controller.is_settled() {
                return;
            }
            now += Duration::from_millis(100);
            controller.handle(now, Event::Tick).unwrap();
        }
    }
}

impl Client for Library {
    fn make(&mut self, row: &Row) -> bool {
        let is_accepted = self.0.apply(Time::from_secs(Self::NOW), (row.library)()).is_ok();
        self.settle();
        is_accepted
    }

    fn cib(&self) -> Cib {
        self.0.cib().clone()
    }
}

fn words(line: &str) -> Vec<OsString> {
    line.split(' ').map(OsString::from).collect()
}

fn play(mut client: impl Client, removes_unmanaged: bool) {
    for row in CHANGES {
        assert_eq!(client.result(row).as_deref(), row.result, "{}", row.pengine);
    }
    assert_eq!(client.result(&REMOVE_UNMANAGED).as_deref(), REMOVE_UNMANAGED.result.filter(|_| removes_unmanaged));
}

#[test]
fn through_pengine() {
    let run = |cluster: &Cluster, row: &Row| {
        let line = format!("pengine --socket {} {}", cluster.folder().join("socket").display(), row.pengine);
        pengine_cli::run(words(&line).into_iter()) == ExitCode::SUCCESS
    };
    play(Program(Cluster::new(CONFIGURATION), run), false);
}

#[test]
fn through_the_tools() {
    let run = |cluster: &Cluster, row: &Row| {
        let environment = pengine_tools::Environment { socket: cluster.folder().join("socket"), ..Default::default() };
        pengine_tools::answer(&words(row.tool), &environment).unwrap().status == 0
    };
    play(Program(Cluster::new(CONFIGURATION), run), false);
}

#[test]
fn through_the_console() {
    let cluster = Cluster::new(CONFIGURATION);
    let cookies = cluster.console.get(&cluster.console.link, &[]).cookies();
    let token = cluster.console.get("/", &[&cookies]).field("token").to_owned();
    let run = |cluster: &Cluster, row: &Row| {
        let post = |path: &str, fields: &str| cluster.console.ask("POST", path, &[&cookies], &format!("token={token}&{fields}"));
        if post(row.console.0, row.console.1).status() != 303 {
            return false;
        }
        let plan = cluster.console.get("/changes", &[&cookies]);
        if !plan.body.contains(r#"name="plan""#) {
            post("/changes/drop", &format!("revision={}", plan.field("revision")));
            return false;
        }
        let fields = ["version", "revision", "plan"].map(|name| format!("{name}={}", plan.field(name)));
        post("/changes/apply", &fields.join("&")).status() == 303
    };
    play(Program(cluster, run), false);
}

#[test]
fn through_the_library() {
    play(Library::new(), true);
}
