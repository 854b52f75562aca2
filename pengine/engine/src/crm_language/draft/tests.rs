//! What is written is read again as the same.
#![allow(clippy::unwrap_used)]

use super::*;
use crate::cib::EditableCib;
use crate::crm_language::{WriteOptions, parse, write};

const ODD: [&str; 14] =
    ["a b", "say \"no\"", "it's", "$HOME", "a$b", "#x", "a #b", "one\\two", "ends\\", "two\\\\", "\\\"", "@x", "a=b", "a\nb"];

fn web(parameters: Pairs) -> Primitive {
    let operations = vec![Operation { name: "start".to_owned(), attributes: pairs(&[("timeout", "10s")]) }];
    Primitive { id: "web".to_owned(), agent: "apache".to_owned(), parameters, operations, ..Primitive::default() }
}

fn pairs_in(cib: &EditableCib) -> Pairs {
    let all = cib.root().descendants().filter(|element| element.name() == "nvpair");
    all.map(|pair| (pair.attr("name").unwrap().to_owned(), pair.attr("value").unwrap().to_owned())).collect()
}

#[test]
fn odd_names_and_values_survive_a_new_command_and_a_whole_configuration() {
    for odd in ODD {
        for parameters in [pairs(&[("name", odd)]), pairs(&[(odd, "value")]), pairs(&[(odd, odd), ("last", "")])] {
            let text = web(parameters.clone()).to_text();
            let (cib, _) = parse(&text).unwrap();
            assert_eq!(pairs_in(&cib), parameters, "{text}");
            let text = write(&cib, &WriteOptions::default());
            assert_eq!(pairs_in(&parse(&text).unwrap().0), parameters, "{text}");
        }
    }
}

#[test]
fn odd_names_of_nodes_survive() {
    for node in ["a b", "it's", "say\"no\"", "ends\\", "a$b", "a#b"] {
        let place = Place::Node(Score::new(5), node.to_owned());
        let commands = [
            Command::Node(node.to_owned()),
            Command::Primitive(web(Pairs::new())),
            Command::Location { id: "l".to_owned(), resource: "web".to_owned(), role: None, place },
            Command::FencingTopology(vec![(node.to_owned(), vec![vec!["web".to_owned()]])]),
        ];
        let (cib, _) = parse(&text(&commands)).unwrap();
        let named =
            cib.root().descendants().filter_map(|part| ["uname", "node", "target"].iter().find_map(|name| part.attr(name)));
        assert_eq!(named.collect::<Vec<_>>(), [node; 3]);
    }
}

#[test]
fn values_are_quoted_if_they_need_it() {
    let quoted = |text: &str| Operation { name: "start".to_owned(), attributes: pairs(&[("x", text)]) }.to_text();
    assert_eq!(quoted("192.0.2.10"), "op start x=192.0.2.10");
    assert_eq!(quoted(""), "op start x=\"\"");
    assert_eq!(quoted("/dev/sdb"), "op start x=\"/dev/sdb\"");
    assert_eq!(quoted("say \"no\"\\"), r#"op start x="say \"no\"\\""#);
}

#[test]
fn each_part_of_a_command_has_a_line() {
    let tests = vec![
        Test::Presence("not_defined".to_owned(), "pingd".to_owned()),
        Test::Comparison("pingd".to_owned(), "number:lte".to_owned(), "0".to_owned()),
    ];
    let place = Place::Rules(vec![Rule { score: Score::MINUS_INFINITY, is_any: true, tests }]);
    let location = Command::Location { id: "l".to_owned(), resource: "web".to_owned(), role: None, place };
    assert_eq!(
        text(&[Command::Primitive(web(pairs(&[("configfile", "/etc/a.conf")]))), location]),
        "primitive web apache \\\n\tparams configfile=\"/etc/a.conf\" \\\n\top start timeout=10s\n\
         location l web \\\n\trule -inf: not_defined pingd or pingd number:lte 0\n"
    );
}
