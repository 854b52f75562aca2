//! The environment of OCF agents, and what the daemon reads from them.

use std::fs;

use pengine_controller::core::CallEnd;

use super::bench::{Bench, Resource};

/// An agent of the provider `test` that can reload.
fn agent(bench: &Bench, standard: &str, reload: &str, body: &str) {
    let text = format!(
        r#"#!/bin/sh
        if [ "$1" = meta-data ]; then
            echo '<resource-agent name="Own"><version>{standard}</version><actions><action name="{reload}"/></actions></resource-agent>'
            exit 0
        fi
        {body}"#
    );
    bench.script("ocf/resource.d/test/Own", &text);
}

/// EXEC-24: a reload calls `reload-agent`, or `reload` for an agent of OCF 1.0.
#[test]
async fn a_reload_has_the_name_that_the_agent_knows() {
    for (standard, reload, expected) in
        [("1.0", "reload", "reload"), ("1.1", "reload-agent", "reload-agent"), ("1.1", "reload", "reload-agent")]
    {
        let mut bench = Bench::new();
        agent(&bench, standard, reload, &format!("echo $1 >>{}", bench.path("actions").display()));
        bench.expect(&Resource::new("it", "ocf:test:Own"), "reload-agent", 0).await;
        assert_eq!(fs::read_to_string(bench.path("actions")).unwrap().trim(), expected, "{standard} {reload}");
    }
}

#[test]
async fn a_start_may_be_delayed() {
    let mut bench = Bench::new();
    let delayed = Resource::new("web", "ocf:pengine:Service").with("CRM_meta_start_delay", "300");
    // The delay counts neither for the timeout nor for the duration.
    let result = bench.run(&delayed, "start").await;
    assert_eq!((result.end, result.exit_status), (CallEnd::Exited, 0), "{result:?}");
    let long = delayed.with("CRM_meta_start_delay", "3600000");
    let call = bench.begin(&long, "start");
    bench.cancel(call);
    assert_eq!(bench.end(call).await.end, CallEnd::Cancelled);
    // The worker delays recurring actions.
    bench.expect(&long.repeated(), "monitor", 0).await;
}
