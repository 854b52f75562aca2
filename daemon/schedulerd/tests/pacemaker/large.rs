//! A cluster with so many resources that requests and answers are large.

use pengine_testing::sample::is_thorough;

use super::configuration::{cib, flag};
use super::machine::Scheduler;

#[test]
fn a_large_cluster() {
    // The requests are as large with fewer resources and long descriptions.
    let (count, padding) = if is_thorough() { (1000, 0) } else { (100, 4000) };
    let description = format!(r#"<primitive description="{}" "#, "x".repeat(padding));
    let flags: String = (0..count).map(|number| flag(&format!("flag-{number}")).replace("<primitive ", &description)).collect();
    // Pacemaker would start fewer agents at a time when the machine is busy. Probes would double the time.
    let options = [
        ("stonith-enabled", "false"),
        ("enable-startup-probes", "false"),
        ("load-threshold", "10000%"),
        ("node-action-limit", "8"),
    ];
    let site = super::site(1, Scheduler::Ours, &cib(&options, &flags, ""));
    let running = |wanted: usize| {
        move |status: &super::status::Status| {
            status.instances.iter().filter(|at| at.role == "Started" && !at.has_failed).count() == wanted
        }
    };
    site.settled("all services", running(count));
    site.run("crm_resource --resource flag-50 --set-parameter note --parameter-value 1");
    site.settled("changed service", |status| running(count)(status) && site.try_on("n1", "grep -q ^1 /run/flag-flag-50").is_ok());
    site.run("crm_resource --resource flag-7 --meta --set-parameter target-role --parameter-value Stopped");
    site.settled("stopped service", running(count - 1));
    site.check_decisions(&[]);
}
