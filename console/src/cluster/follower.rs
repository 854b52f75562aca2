//! Follows the events of the daemon, so that pages change when the cluster does.

use std::path::{Path, PathBuf};
use std::time::Duration;

use pengine::Cib;
use pengine_control::{Client, ClientError, Happening, Reply, Request};
use pengine_host::pacemaker::live_cib;
use tokio::sync::watch;

use crate::cluster_name::ClusterName;

/// The pause before the console tries to reach the daemon again.
const PAUSE: Duration = Duration::from_secs(2);

/// Starts a thread that counts what happens, and learns the name of the cluster. It ends when nobody listens any more.
pub(super) fn follow(socket: PathBuf, name: ClusterName) -> watch::Receiver<u64> {
    let (moments, receiver) = watch::channel(0);
    std::thread::spawn(move || {
        while !moments.is_closed() {
            // The pages say themselves that the daemon can't be reached.
            if let Err(error) = follow_once(&socket, &moments, &name) {
                tracing::debug!(%error, "the daemon's events end");
            }
            moments.send_modify(|moment| *moment += 1);
            std::thread::sleep(PAUSE);
        }
    });
    receiver
}

fn follow_once(socket: &Path, moments: &watch::Sender<u64>, name: &ClusterName) -> Result<(), ClientError> {
    let mut client = Client::connect(socket)?;
    client.ask(&Request::Follow)?;
    crate::directories::learn(socket);
    learn_name(socket, name)?;
    loop {
        moments.send_modify(|moment| *moment += 1);
        if let Happening::Configured { .. } = client.next_event()?.what {
            learn_name(socket, name)?;
        }
    }
}

fn learn_name(socket: &Path, name: &ClusterName) -> Result<(), ClientError> {
    let options = Request::Cib { section: Some("crm_config".to_owned()) };
    if let Reply::Cib { xml, .. } = Client::connect(socket)?.ask(&options)? {
        let document = format!("<cib validate-with=\"none\"><configuration>{xml}</configuration></cib>");
        Cib::parse(document).iter().for_each(|cib| name.learn(cib));
    }
    Ok(())
}

/// Starts a thread that counts while somebody listens besides the console itself. Pacemaker doesn't tell what happens. The name of the
/// cluster is read once.
pub(super) fn count(name: ClusterName) -> watch::Receiver<u64> {
    let (moments, receiver) = watch::channel(0);
    std::thread::spawn(move || {
        live_cib().ok().and_then(|text| Cib::parse(text).ok()).iter().for_each(|cib| name.learn(cib));
        while !moments.is_closed() {
            std::thread::sleep(PAUSE);
            if moments.receiver_count() > 1 {
                moments.send_modify(|moment| *moment += 1);
            }
        }
    });
    receiver
}
