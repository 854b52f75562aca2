//! Whatever text the library accepts can be read again.

use fastrand::Rng;
use pengine::Cib;
use pengine::cib::{EditableCib, ElementRef};
use pengine::config::{Config, Node};
use pengine::crm_language::{parse, quote_word};
use pengine_controller::{Controller, Event, Outcome};
use pengine_testing::unclean::PIECES;

use pengine_test_world::{NODES, World, three, vm};

/// Each piece alone and behind a letter, and random mixtures.
fn texts() -> impl Iterator<Item = String> {
    let mut chance = Rng::with_seed(1);
    let mixed = (0..40).map(move |_| (0..3).map(|_| chance.choice(PIECES).unwrap()).collect());
    PIECES.into_iter().flat_map(|piece| [piece.to_owned(), format!("a{piece}")]).chain(mixed)
}

fn attributes(top: ElementRef<'_>) -> Vec<(&str, &str)> {
    top.descendants().flat_map(ElementRef::attributes).collect()
}

#[test]
fn the_builder_keeps_a_text_or_refuses_it() {
    for text in texts() {
        for builder in [
            three().resource(vm("web").parameter("note", &text)),
            three().resource(vm("web").parameter(&text, "1")),
            three().resource(vm(&text)),
            three().nodes([Node::new(&text)]),
        ] {
            match builder.build() {
                Ok(config) => {
                    let again = Cib::parse(config.cib().to_xml()).unwrap();
                    assert!(attributes(again.root()).iter().any(|(_, value)| *value == text), "{text:?}");
                }
                Err(error) => assert!(text != "aB" && !error.to_string().contains("well-formed"), "{text:?}: {error}"),
            }
        }
    }
}

#[test]
fn the_language_keeps_a_text_or_refuses_it() {
    let commands = [
        "node TEXT",
        "node a attributes TEXT=TEXT",
        "# TEXT\nprimitive web Dummy",
        "primitive TEXT Dummy",
        "primitive web TEXT",
        "primitive web Dummy description=TEXT params note=TEXT",
        "primitive web Dummy op monitor interval=5s TEXT=1",
        "primitive web Dummy\nlocation l web rule 1: date spec TEXT=1",
        "primitive web Dummy\nrsc_ticket t TEXT: web",
        "bundle box docker image=a TEXT=1",
        "property cluster-name=TEXT",
        "xml <primitive id='web' class='ocf' provider='a' type='b' description='TEXT'/>",
    ];
    for command in commands {
        for text in texts().flat_map(|text| [quote_word(&text), text]) {
            let Ok((cib, _)) = parse(&command.replace("TEXT", &text)) else { continue };
            let again = EditableCib::parse(&cib.to_xml()).unwrap_or_else(|error| panic!("{command} with {text:?}: {error}"));
            assert_eq!(attributes(again.root()), attributes(cib.root()), "{command} with {text:?}");
        }
    }
    let error = Config::from_crm("primitive web Dummy params password=a\u{1b}b").unwrap_err().to_string();
    assert!(error.contains("'password' contains the character U+001B"), "{error}");
}

#[test]
fn a_controller_can_be_restored_after_any_reason() {
    let mut world = World::new(&three().resource(vm("web")).build().unwrap());
    world.tell(Event::members(NODES, true));
    let job = world.cluster.poll_job().unwrap();
    world.cluster.finish(world.now, job.id(), Outcome::failed(PIECES.concat())).unwrap();
    let restored = Controller::restore(&world.cluster.save(), world.now).unwrap();
    assert_eq!(attributes(restored.cib().root()), attributes(world.cluster.cib().root()));
}

#[test]
fn prefixes_make_no_attribute_twice() {
    let cib = Cib::parse("<cib validate-with='none' xmlns:a='b'><c a:id='1' id='2'/></cib>").unwrap();
    assert_eq!(Cib::parse(cib.to_xml()).unwrap().root().child("c").unwrap().id(), Some("2"));
}

#[test]
fn a_state_of_version_0_1_0_is_repaired_but_no_configuration() {
    let pair = "<nvpair value='&#x1B;a&#x0A;&amp;#x1B;\u{ffff}'/>";
    let cib = Cib::parse(format!("<cib validate-with='none'><status>{pair}</status></cib>")).unwrap();
    assert_eq!(attributes(cib.section("status").unwrap()), [("value", "\u{fffd}a\n&#x1B;\u{fffd}")]);
    assert!(
        Cib::parse(format!("<cib validate-with='none'><configuration>{pair}</configuration><status>{pair}</status></cib>"))
            .is_err()
    );
}
