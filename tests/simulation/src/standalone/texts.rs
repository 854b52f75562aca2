//! Whatever text the daemon accepts can be read again, by any XML parser.

use fastrand::Rng;
use pengine_control::{AgentRequest, Change, CibChange, Lifetime, NodeChange, Reply, Request, TicketChange, UtilizationOwner};
use pengine_testing::unclean::PIECES;

use super::Alone;

const WEB: &str = r#"<primitive id="web" class="ocf" provider="heartbeat" type="Dummy"/>"#;

fn change(change: Change) -> Request {
    Request::Change { change, dry_run: false }
}

fn patch(element: &str) -> Request {
    change(Change::Cib(CibChange::Patch { xml: format!("<modify>{element}</modify>"), base: None }))
}

fn attribute(name: &str, value: &str, lifetime: Lifetime) -> Request {
    let (name, value) = (name.to_owned(), Some(value.to_owned()));
    Request::Agent(AgentRequest::SetAttribute { name, value, node: None, lifetime, private: false, dampening: None })
}

/// The requests that store a name and a value.
fn requests(name: &str, value: &str) -> [Request; 9] {
    let (own_name, own_value) = (|| name.to_owned(), || Some(value.to_owned()));
    let ticket = |ticket: &str| {
        change(Change::Ticket {
            ticket: ticket.to_owned(),
            change: TicketChange::Set { attributes: [(own_name(), own_value())].into() },
        })
    };
    let of_node = |lifetime| {
        change(Change::Node {
            node: "n1".to_owned(),
            change: NodeChange::Attribute { name: own_name(), value: own_value(), lifetime },
        })
    };
    [
        attribute(name, value, Lifetime::Reboot),
        attribute(name, value, Lifetime::Forever),
        of_node(Lifetime::Reboot),
        of_node(Lifetime::Forever),
        ticket("site"),
        ticket(name),
        Request::Agent(AgentRequest::SetOption { name: own_name(), value: own_value(), set: Some(own_name()) }),
        Request::Agent(AgentRequest::SetUtilization {
            of: UtilizationOwner::Node("n1".to_owned()),
            name: own_name(),
            value: own_value(),
        }),
        patch(&format!("<primitive id='web' description='{value}'/>")),
    ]
}

fn document(world: &mut Alone) -> String {
    let Reply::Cib { xml, .. } = world.ask(Request::Cib { section: None }) else { panic!("the daemon gives no CIB") };
    roxmltree::Document::parse(&xml).unwrap_or_else(|error| panic!("{error}\n{xml}"));
    xml
}

#[test]
fn no_request_and_no_agent_makes_the_document_unreadable() {
    let mut chance = Rng::with_seed(1);
    let mixed = (0..16).map(|_| (0..3).map(|_| chance.choice(PIECES).unwrap()).collect());
    for text in PIECES.map(str::to_owned).into_iter().chain(mixed) {
        println!("{text:?}");
        let mut world = Alone::new(WEB, "");
        world.fail("web", "start", 1, &text);
        world.settle();
        for request in requests(&text, "1").into_iter().chain(requests("note", &text)) {
            world.ask(request);
            document(&mut world);
            roxmltree::Document::parse(world.saved()).unwrap();
            assert!(!world.saved().contains('\u{fffd}'), "the configuration has another text than was asked for");
        }
        world.restart(|saved| saved);
        document(&mut world);
    }
}

#[test]
fn an_agent_may_store_coloured_output() {
    let mut world = Alone::new("", "");
    assert!(matches!(world.ask(attribute("health", "\u{1b}[32mok", Lifetime::Reboot)), Reply::Agent(_)));
    assert!(document(&mut world).contains("value=\"\u{fffd}[32mok\""));
}

#[test]
fn what_is_too_long_or_too_deep_is_refused() {
    let mut world = Alone::new(WEB, "");
    let deep = format!("<primitive id='web'><description>{}{}</description></primitive>", "<a>".repeat(300), "</a>".repeat(300));
    let long = "a".repeat((1 << 20) + 1);
    for (request, words) in [
        (patch(&deep), "levels"),
        (attribute("a", &long, Lifetime::Reboot), "1 MiB"),
        (attribute("a", &long, Lifetime::Forever), "1 MiB"),
    ] {
        let reply = world.ask(request);
        assert!(matches!(&reply, Reply::Refused(refusal) if refusal.to_string().contains(words)), "{reply:?}");
    }
}
