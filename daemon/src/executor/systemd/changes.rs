//! Follows the signals by which systemd says that a unit has become inactive.

use std::collections::HashMap;

use futures_lite::StreamExt as _;
use tokio::sync::{Mutex, broadcast};
use tokio::task::JoinSet;
use zbus::message::Type;
use zbus::{MatchRule, Message, MessageStream, OwnedVariant};

use super::bus::Bus;

/// How many signals a watch may be behind before it misses some.
const MOST_WAITING: usize = 256;

/// All units share one listener, because the bus allows each connection only so many match rules.
#[derive(Debug, Default)]
pub(super) struct UnitChanges(Mutex<Option<Listener>>);

#[derive(Debug)]
struct Listener {
    /// The paths of the units that have become inactive.
    inactive: broadcast::Receiver<String>,
    task: JoinSet<()>,
}

impl UnitChanges {
    pub(super) async fn wait_until_inactive(&self, bus: &Bus, name: &str) -> zbus::Result<()> {
        let mut inactive = self.subscribe(bus).await?;
        let unit = bus.unit(name).await?;
        if is_inactive(&unit.active_state().await?) {
            return Ok(());
        }
        loop {
            match inactive.recv().await {
                Ok(path) if path == unit.inner().path().as_str() => return Ok(()),
                Ok(_) | Err(broadcast::error::RecvError::Lagged(_)) => {}
                Err(broadcast::error::RecvError::Closed) => return Err(zbus::Error::Failure("the bus has gone".to_owned())),
            }
        }
    }

    async fn subscribe(&self, bus: &Bus) -> zbus::Result<broadcast::Receiver<String>> {
        let mut listener = self.0.lock().await;
        listener.take_if(|listener| listener.task.try_join_next().is_some());
        let listener = match &mut *listener {
            Some(listener) => listener,
            none => none.insert(Listener::start(bus).await?),
        };
        Ok(listener.inactive.resubscribe())
    }
}

impl Listener {
    async fn start(bus: &Bus) -> zbus::Result<Self> {
        let manager = bus.manager().await?;
        // Systemd refuses to subscribe twice.
        let _ = manager.subscribe().await;
        let rule = MatchRule::builder()
            .msg_type(Type::Signal)
            .sender("org.freedesktop.systemd1")
            .member("PropertiesChanged")
            .arg(0, "org.freedesktop.systemd1.Unit");
        let mut signals = MessageStream::for_match_rule(rule.build()?, manager.inner().connection(), None).await?;
        let ((sender, inactive), mut task) = (broadcast::channel(MOST_WAITING), JoinSet::new());
        task.spawn(async move {
            while let Some(Ok(signal)) = signals.next().await {
                if inactive_unit(&signal).is_some_and(|path| sender.send(path).is_err()) {
                    return;
                }
            }
        });
        Ok(Self { inactive, task })
    }
}

fn inactive_unit(signal: &Message) -> Option<String> {
    let (_, changed, _): (String, HashMap<String, OwnedVariant>, Vec<String>) = signal.body().deserialize().ok()?;
    let state: &str = changed.get("ActiveState")?.downcast_ref().ok()?;
    signal.header().path().filter(|_| is_inactive(state)).map(ToString::to_string)
}

fn is_inactive(state: &str) -> bool {
    matches!(state, "inactive" | "failed")
}
