//! Finds health checks that are written wrongly, or in a place where nobody reads them.

use roxmltree::Node;

use super::Code;
use super::collector::FindingCollector;
use crate::cib::{HealthCheck, parse_interval_ms};

pub(super) fn check(collector: &mut FindingCollector<'_>) {
    for pair in collector.named("nvpair") {
        let Some(name) = pair.attribute("name").filter(|name| name.starts_with("check")) else { continue };
        let owner = pair.parent().and_then(|set| set.parent_element());
        let is_of_operation = owner.is_some_and(|owner| owner.has_tag_name("op"));
        match HealthCheck::of_setting(name) {
            Some(_) if !owner.is_some_and(can_have_checks) => {
                let message = format!(
                    "{name} is a health check only on a recurring monitor of a running service; write it as in 'op monitor \
                     interval=10s {name}=...', or set RESOURCE.monitor.{name}"
                );
                // An OCF agent may have a parameter with this name, but a unit or an init script has none.
                let class = owner.and_then(|owner| owner.attribute("class"));
                if is_of_operation || matches!(class, Some("systemd" | "lsb" | "service")) {
                    collector.typo(Code::MisplacedSetting, pair, "name", message);
                } else {
                    collector.warn(Code::MisplacedSetting, pair, "name", message);
                }
            }
            Some(kind) => {
                if let Some(form) = kind.mistake_in(pair.attribute("value").unwrap_or_default()) {
                    collector.typo(Code::InvalidValue, pair, "value", format!("{name} has to be {form}"));
                }
            }
            None if is_of_operation => {
                let spelt = name.replace('_', "-");
                let is_like = |kind: &HealthCheck| {
                    crate::base::spelling::nearest(&spelt, [kind.setting()].into_iter()).is_some() || kind.setting() == spelt
                };
                if let Some(meant) = HealthCheck::ALL.into_iter().find(is_like) {
                    let message = format!("{name} is only passed to the agent; a health check is called {}", meant.setting());
                    collector.warn(Code::MisplacedSetting, pair, "name", message);
                }
            }
            None => {}
        }
    }
}

fn can_have_checks(op: Node<'_, '_>) -> bool {
    let is_of_device = op.ancestors().any(|above| above.attribute("class") == Some("stonith"));
    op.has_tag_name("op")
        && op.attribute("name") == Some("monitor")
        && op.attribute("interval").and_then(parse_interval_ms).is_some_and(|interval| interval > 0)
        && !op.attribute("role").is_some_and(|role| role.eq_ignore_ascii_case("stopped"))
        && !is_of_device
}

#[cfg(all(test, feature = "configure"))]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::super::check_language;

    #[test]
    fn a_health_check_needs_a_monitor_and_a_valid_value() {
        let said = |settings: &str| {
            let findings = check_language(&format!("primitive web systemd:web {settings}"), 0).unwrap().findings;
            Vec::from_iter(findings.into_iter().map(|finding| finding.message).filter(|message| message.starts_with("check")))
        };
        assert_eq!(said("op monitor interval=10s check-url=http://localhost/ check-port=80 check-command=true"), [""; 0]);
        for (settings, words) in [
            ("op monitor interval=10s check-url=localhost", "begins with http://"),
            ("op monitor interval=10s check-port=http", "a port with or without a host"),
            ("op monitor interval=10s check_url=http://localhost/", "is called check-url"),
            ("op start timeout=9s check-port=80", "only on a recurring monitor"),
            ("meta check-command=true", "only on a recurring monitor"),
        ] {
            assert!(matches!(&said(settings)[..], [only] if only.contains(words)), "{settings}: {:?}", said(settings));
        }
    }
}
