//! A cluster with so many resources that requests and answers are large.

use super::configuration::{cib, flag};
use super::machine::Scheduler;

const FLAGS: usize = 1000;

#[test]
fn a_thousand_resources() {
    let flags: String = (0..FLAGS).map(|number| flag(&format!("flag-{number}"))).collect();
    // Pacemaker would start fewer agents at a time when the machine is busy. Probes would double the time.
    let options = [
        ("stonith-enabled", "false"),
        ("enable-startup-probes", "false"),
        ("load-threshold", "10000%"),
        ("node-action-limit", "8"),
    ];
    let site = super::site(1, Scheduler::Ours, &cib(&options, &flags, ""));
    let running = |count: usize| {
        move |status: &super::status::Status| {
            status.instances.iter().filter(|at| at.role == "Started" && !at.has_failed).count() == count
        }
    };
    site.settled("thousand services", running(FLAGS));
    site.run("crm_resource --resource flag-500 --set-parameter note --parameter-value 1");
    site.settled("changed service", |status| {
        running(FLAGS)(status) && site.try_on("n1", "grep -q ^1 /run/flag-flag-500").is_ok()
    });
    site.run("crm_resource --resource flag-7 --meta --set-parameter target-role --parameter-value Stopped");
    site.settled("stopped service", running(FLAGS - 1));
    site.check_decisions(&[]);
}
