//! The operations that an agent advises for a new resource, and the time that it advises for an action.

use super::{ActionRole, ActionTime, AgentAction, AgentMetadata};

/// The interval and the timeout of agents that advise none. The cluster's own timeout of 20 seconds is short for many services.
const USUAL_TIME: ActionTime = ActionTime::seconds(60);

/// The actions that a resource calls once, in the order in which people expect them.
const SINGLE_ACTIONS: [&str; 4] = ["start", "stop", "promote", "demote"];

/// An operation to add to a new resource.
#[derive(Debug, Clone, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct AdvisedOperation {
    /// The action.
    pub name: &'static str,
    /// How often to repeat it. `None` for all actions but `monitor`.
    pub interval: Option<ActionTime>,
    /// How long it may take.
    pub timeout: ActionTime,
    /// The role of the instances to monitor. `None` for all that aren't promoted.
    pub role: Option<ActionRole>,
}

impl AdvisedOperation {
    /// The attributes of the operation in a configuration, in their usual order.
    pub fn attributes(&self) -> impl Iterator<Item = (&'static str, String)> + use<> {
        let interval = self.interval.map(|interval| ("interval", interval.to_string()));
        let role = self.role.map(|role| ("role", role.as_str().to_owned()));
        interval.into_iter().chain([("timeout", self.timeout.to_string())]).chain(role)
    }
}

/// Says which operations to add to a new resource: starting, stopping and monitoring it. A resource that can be promoted has
/// a monitor for promoted instances too, and their intervals differ, because the cluster tells monitors apart by them.
#[must_use]
pub fn advised_operations(metadata: &AgentMetadata) -> Vec<AdvisedOperation> {
    let single = SINGLE_ACTIONS.into_iter().filter_map(|name| {
        let action = metadata.actions.iter().find(|action| action.name == name)?;
        Some(AdvisedOperation { name, interval: None, timeout: action.timeout.unwrap_or(USUAL_TIME), role: None })
    });
    let mut operations: Vec<AdvisedOperation> = single.collect();

    let monitors = || metadata.actions.iter().filter(|action| action.name == "monitor");
    // The monitor for instances that aren't promoted has no role. So it also works if the resource is never made promotable.
    let is_promoted = |action: &&AgentAction| action.role == Some(ActionRole::Promoted);
    let usual = monitors().filter(|action| !is_promoted(action)).min_by_key(|action| (action.depth, action.role.is_some()));
    let promoted = monitors().filter(is_promoted).min_by_key(|action| action.depth);
    let Some(first) = usual.or(promoted) else { return operations };
    let first = monitor(first);
    let second = metadata.offers("promote").then(|| {
        let mut second = promoted.map_or_else(|| first.clone(), monitor);
        second.role = Some(ActionRole::Promoted);
        if second.interval == first.interval {
            second.interval = second.interval.map(|interval| ActionTime { ms: interval.ms.saturating_add(1000) });
        }
        second
    });
    operations.push(first);
    operations.extend(second);
    operations
}

/// The timeout that an agent advises for an action. `depth` is the `OCF_CHECK_LEVEL` of a monitor. Of the advice for several roles the
/// longest counts, because a probe doesn't know which role it will find.
#[must_use]
pub fn advised_timeout(metadata: &AgentMetadata, action: &str, depth: u32) -> Option<ActionTime> {
    // Agents of OCF 1.0 have the other name for it.
    let name = if action == "reload-agent" && !metadata.offers(action) { "reload" } else { action };
    let named = || metadata.actions.iter().filter(|offered| offered.name == name);
    let depth = depth.max(named().map(|offered| offered.depth).min()?);
    named().filter(|offered| offered.depth <= depth).filter_map(|offered| offered.timeout).max_by_key(|timeout| timeout.ms)
}

fn monitor(action: &AgentAction) -> AdvisedOperation {
    let interval = Some(action.interval.unwrap_or(USUAL_TIME));
    AdvisedOperation { name: "monitor", interval, timeout: action.timeout.unwrap_or(USUAL_TIME), role: None }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    /// The advised operations of an agent with these actions, each as `name attribute=value ...`.
    fn advised(actions: &[&str]) -> Vec<String> {
        let actions: String = actions.iter().map(|action| format!("<action name={action}/>")).collect();
        let text = format!("<resource-agent><actions>{actions}</actions></resource-agent>");
        let operations = advised_operations(&AgentMetadata::parse(&text).unwrap());
        let texts = operations.iter().map(|operation| {
            let attributes = operation.attributes().map(|(name, value)| format!(" {name}={value}"));
            operation.name.to_owned() + &attributes.collect::<String>()
        });
        texts.collect()
    }

    #[test]
    fn a_resource_is_started_stopped_and_monitored() {
        let actions = [
            "'meta-data' timeout='5s'",
            "'monitor' depth='10' interval='30s' timeout='9s'",
            "'monitor' interval='10s' timeout='20s'",
            "'stop' timeout='120'",
            "'start' timeout='2min'",
            "'validate-all' timeout='5s'",
        ];
        assert_eq!(advised(&actions), ["start timeout=120s", "stop timeout=120s", "monitor interval=10s timeout=20s"]);
    }

    #[test]
    fn the_advised_timeout_depends_on_the_action_and_the_depth() {
        let text = "<resource-agent><actions>
            <action name='stop' timeout='2min'/> <action name='reload' timeout='40s'/> <action name='notify'/>
            <action name='monitor' timeout='30s'/> <action name='monitor' timeout='35s' role='Promoted'/>
            <action name='monitor' timeout='90s' depth='10'/></actions></resource-agent>";
        let metadata = AgentMetadata::parse(text).unwrap();
        let seconds = |action, depth| advised_timeout(&metadata, action, depth).map(|time| time.ms / 1000);
        assert_eq!([seconds("stop", 0), seconds("reload-agent", 0)], [Some(120), Some(40)]);
        assert_eq!([seconds("monitor", 0), seconds("monitor", 10)], [Some(35), Some(90)]);
        assert_eq!([seconds("notify", 0), seconds("promote", 0)], [None, None]);
    }

    #[test]
    fn a_thorough_monitor_is_better_than_none() {
        assert_eq!(advised(&["'monitor' depth='10' interval='30s' timeout='9s'"]), ["monitor interval=30s timeout=9s"]);
    }

    #[test]
    fn promoted_instances_have_a_monitor_with_its_own_interval() {
        let roles = ["'promote' timeout='9s'", "'monitor' interval='10s' role='Slave'", "'monitor' interval='10s' role='Master'"];
        let expected =
            ["promote timeout=9s", "monitor interval=10s timeout=60s", "monitor interval=11s timeout=60s role=Promoted"];
        assert_eq!(advised(&roles), expected);
        assert_eq!(advised(&["'promote' timeout='9s'", "'monitor' interval='10s'"]), expected);
    }

    #[test]
    fn a_fence_device_is_monitored_although_its_agent_advises_no_times() {
        assert_eq!(advised(&["'off'", "'monitor'", "'metadata'"]), ["monitor interval=60s timeout=60s"]);
    }
}
