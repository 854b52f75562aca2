//! A configuration that is written in the configuration language and read again is the same.

use pengine::cib::EditableCib;
use pengine::crm_language::{LoadMode, LoadOptions, WriteOptions, load, write};
use pengine_tests::description::{Strictness, describe};
use proptest::prelude::*;

use super::config;
use super::random_cluster::clusters;

/// Any letters, among them those with a meaning in the language.
fn text() -> impl Strategy<Value = String> {
    proptest::collection::vec(
        prop_oneof![Just('"'), Just('\\'), Just('\''), Just(' '), Just('#'), Just('='), any::<char>()],
        0..8,
    )
    .prop_map(|letters| letters.into_iter().filter(|letter| !pengine::cib::storable::is_unprintable(*letter)).collect())
}

proptest! {
    #![proptest_config(config(96))]

    #[test]
    fn a_written_configuration_is_read_as_the_same(cluster in clusters()) {
        let cib = EditableCib::parse(&cluster.to_xml()).expect("the generated cluster is a CIB");
        let text = write(&cib, &WriteOptions::default());
        let mut again = EditableCib::empty(cib.schema());
        let loaded = load(&mut again, &text, &LoadOptions::new(LoadMode::Replace));
        prop_assert!(loaded.is_ok(), "{loaded:?}\n{text}");
        prop_assert_eq!(describe(&cib, Strictness::Meaning), describe(&again, Strictness::Meaning), "{}", text);
        prop_assert_eq!(write(&again, &WriteOptions::default()), text);
    }

    #[test]
    fn any_value_is_read_as_it_was_written(value in text(), description in text()) {
        let mut cib = EditableCib::empty("pacemaker-4.0");
        let section = cib.section_mut("resources");
        let tree = cib.tree_mut();
        let resource = tree.add_child_with(section, "primitive", &[("id", "web"), ("class", "systemd"), ("type", "nginx")]);
        tree.set(resource, "description", &description);
        let list = tree.add_child_with(resource, "meta_attributes", &[("id", "web-meta_attributes")]);
        tree.add_child_with(list, "nvpair", &[("id", "web-meta_attributes-note"), ("name", "note"), ("value", &value)]);
        let text = write(&cib, &WriteOptions::default());
        let mut again = EditableCib::empty("pacemaker-4.0");
        let loaded = load(&mut again, &text, &LoadOptions::new(LoadMode::Replace));
        prop_assert!(loaded.is_ok(), "{loaded:?}\n{text}");
        prop_assert_eq!(describe(&cib, Strictness::Ids), describe(&again, Strictness::Ids), "{}", text);
    }
}
