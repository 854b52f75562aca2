//! The same input gives the same output, byte for byte. The order of unordered XML elements doesn't matter.

use pengine_tests::Arrangement;
use proptest::prelude::*;

use super::random_cluster::clusters;
use super::{config, outputs, parse, settings};

proptest! {
    #![proptest_config(config(96))]

    #[test]
    fn the_same_input_gives_the_same_bytes(cluster in clusters(), turn in 0..8usize, backwards in any::<bool>()) {
        let expected = outputs(&cluster.to_xml());
        prop_assert_eq!(&outputs(&cluster.to_xml()), &expected);
        let arranged = cluster.to_xml_arranged(Arrangement { turn, backwards });
        prop_assert_eq!(outputs(&arranged), expected, "in another order: {}", arranged);
    }

    #[test]
    fn the_transition_is_written_as_the_same_graph(cluster in clusters()) {
        let (cib, settings) = (parse(&cluster.to_xml()), settings());
        let schedule = pengine::schedule(&cib, &settings);
        prop_assert_eq!(schedule.graph(), schedule.transition().to_xml());
    }
}
