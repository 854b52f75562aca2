//! The view of a configured resource agrees with the scheduler's own reader.

use pengine::cib::{ConfiguredResource, ElementRef};
use pengine::{Cib, Settings, Snapshot};
use pengine_testing::needs;

#[test]
fn both_readers_find_the_same_agents_and_parameters() {
    let mut compared = 0;
    for entry in needs::recorded_with("PENGINE_CONFORMANCE", "conformance", "xml").join("xml").read_dir().unwrap() {
        let path = entry.unwrap().path();
        let (cib, settings) = (Cib::parse(std::fs::read_to_string(&path).unwrap()).unwrap(), Settings::default());
        let elements = || cib.section("resources").into_iter().flat_map(ElementRef::descendants);
        // Only the scheduler evaluates rules.
        if elements().any(|element| element.name() == "rule") {
            continue;
        }
        let mut snapshot = Snapshot::read(&cib, &settings);
        for primitive in elements().filter(|element| element.name() == "primitive") {
            let Some(read) = snapshot.resource_settings(primitive.id().unwrap(), "") else { continue };
            let (view, place) = (ConfiguredResource::of(primitive), format!("{} in {}", read.id, path.display()));
            assert_eq!(
                [view.class(), view.agent()],
                ["class", "type"].map(|name| read.meta.get(name).map(String::as_str)),
                "{place}"
            );
            let own = view.pairs("instance_attributes").filter_map(|pair| pair.attr("name"));
            for name in own.chain(read.parameters.keys().map(String::as_str)) {
                assert_eq!(view.parameter(name), read.parameters.get(name).map(String::as_str), "{name} of {place}");
                compared += 1;
            }
        }
    }
    assert!(compared > 0);
}
