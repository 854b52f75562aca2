//! A resource must not get the address of a node.

use pengine_control::{Aim, Change, CibChange};

use super::Bench;
use super::bench::{configuration, device};
use crate::core::{Answer, Ask, Call, Mode};

#[test]
fn an_address_that_corosync_uses_is_refused_for_a_resource() {
    for (address, is_refused) in [("192.0.2.2", true), ("2001:db8:0::2", true), ("192.0.2.8", false)] {
        let mut bench = Bench::before_start(&configuration(&[], &device("power", &[]), ""));
        bench.corosync.addresses = ["192.0.2.2", "2001:db8::2"].map(|own| (own.to_owned(), "n2".to_owned())).into();
        bench.begin_term(&["n1", "n2", "n3"]);
        let xml = format!(
            r#"<create parent="resources"><primitive id="vip" class="ocf" provider="heartbeat" type="IPaddr2">
               <instance_attributes id="own"><nvpair id="ip" name="ip" value="{address}"/></instance_attributes></primitive></create>"#
        );
        let what = Ask::Change(Change::Cib(CibChange::Patch { xml, base: None }));
        let answer = bench.call(Call { mode: Mode::Try(Aim::default()), ..Call::of(what) });
        assert_eq!(matches!(answer, Answer::Refused(_)), is_refused, "{address}: {answer:?}");
    }
}
