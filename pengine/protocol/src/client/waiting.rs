//! Tells a daemon that waits for its cluster from one that hangs (NODE-43).
//!
//! While corosync waits for a lost node, no request reaches the coordinator. The daemon then answers a question about the cluster's
//! health from its own copy, and says why. A client whose answer is late asks that question on a second connection.

use std::io::{self, BufRead as _, ErrorKind};
use std::time::{Duration, Instant};

use super::{Client, ClientError};
use crate::{Reply, Request};

/// How long the client waits before it first asks why the answer is late.
const FIRST_PAUSE: Duration = Duration::from_secs(2);
/// The pause between later questions.
const LATER_PAUSE: Duration = Duration::from_secs(4);
/// How long a daemon may take to answer from its own copy.
const COPY_PATIENCE: Duration = Duration::from_secs(4);
/// A socket takes a timeout of zero for an error.
const SHORTEST: Duration = Duration::from_millis(1);

/// How a client waits for a cluster that is held up.
#[derive(Debug, Clone, Copy)]
pub(super) struct Waiting {
    until: Instant,
    tell: fn(&str),
}

/// The client has given up, although the daemon itself is well.
#[derive(Debug, thiserror::Error)]
#[error("the cluster has not answered for {} seconds, because {reason}; see 'pengine status'", waited.as_secs())]
pub(super) struct HeldUp {
    waited: Duration,
    reason: String,
}

impl Client {
    /// Lets the client wait beyond its patience while the daemon says that the cluster is held up, but not beyond `until`. `tell` gets
    /// the reason whenever there is a new one. A client without a limit to its patience still waits forever.
    #[doc(hidden)]
    pub fn wait_for_cluster(&mut self, until: Instant, tell: fn(&str)) {
        self.waiting = Some(Waiting { until, tell });
    }

    /// Returns when an answer has begun to arrive.
    pub(super) fn await_answer(&mut self, waiting: Waiting) -> Result<(), ClientError> {
        let patience = self.stream.get_ref().read_timeout().map_err(|source| self.broken(source))?;
        let result = self.await_within(patience, waiting);
        self.stream.get_ref().set_read_timeout(patience).map_err(|source| self.broken(source))?;
        result
    }

    fn await_within(&mut self, patience: Option<Duration>, Waiting { until, tell }: Waiting) -> Result<(), ClientError> {
        let began = Instant::now();
        let mut end = patience.and_then(|patience| began.checked_add(patience));
        let at_most = |longest: Duration, end: Option<Instant>| {
            end.map_or(longest, |end| longest.min(end.saturating_duration_since(Instant::now()))).max(SHORTEST)
        };
        let (mut pause, mut reason) = (FIRST_PAUSE, None);
        while !self.has_answer_within(at_most(pause, end)).map_err(|source| self.broken(source))? {
            if let Some((end, patience)) = end.zip(patience)
                && end <= Instant::now()
            {
                let Some(reason) = reason.filter(|_| until <= end) else {
                    return Err(ClientError::Silent { path: self.path.clone(), patience });
                };
                return Err(self.broken(io::Error::other(HeldUp { waited: began.elapsed(), reason })));
            }
            pause = LATER_PAUSE;
            // The daemon may hang, or refuse the question. In both cases only the patience is left to decide.
            let Ok(present) = self.why_held_up(at_most(COPY_PATIENCE, end)) else { continue };
            if let Some(present) = &present {
                if reason.as_ref() != Some(present) {
                    tell(present);
                }
                end = end.zip(patience).map(|(end, patience)| end.max(until.min(Instant::now() + patience)));
            }
            reason = present;
        }
        Ok(())
    }

    /// The end of the stream counts as an answer, because reading it gives the right error.
    fn has_answer_within(&mut self, time: Duration) -> io::Result<bool> {
        self.stream.get_ref().set_read_timeout(Some(time))?;
        match self.stream.fill_buf() {
            Ok(_) => Ok(true),
            Err(error) if matches!(error.kind(), ErrorKind::WouldBlock | ErrorKind::TimedOut | ErrorKind::Interrupted) => {
                Ok(false)
            }
            Err(error) => Err(error),
        }
    }

    /// Why the daemon can't reach the coordinator. None if it can.
    fn why_held_up(&self, patience: Duration) -> Result<Option<String>, ClientError> {
        let mut second = Self::connect(&self.path)?;
        second.set_patience(Some(patience))?;
        match second.ask(&Request::Health)? {
            Reply::Health(health) => Ok(health.local_copy),
            other => Err(ClientError::OffTopic(Box::new(other))),
        }
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use std::io::{BufReader, Write as _};
    use std::os::unix::net::{UnixListener, UnixStream};
    use std::sync::Mutex;
    use std::thread;

    use super::*;
    use crate::Health;

    const PATIENCE: Duration = Duration::from_secs(5);
    static TOLD: Mutex<Vec<String>> = Mutex::new(Vec::new());

    fn answer(stream: &mut UnixStream, reply: &Reply) {
        BufReader::new(&*stream).read_line(&mut String::new()).unwrap();
        writeln!(stream, "{}", serde_json::to_string(reply).unwrap()).unwrap();
    }

    /// Asks a daemon that gives this reason for its delay, and that answers after it was asked for it so many times.
    fn ask(reason: Option<&str>, questions: usize, longest: Duration) -> Result<Reply, ClientError> {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("socket");
        let listener = UnixListener::bind(&path).unwrap();
        let health = Health { problems: Vec::new(), failed_fencing: Vec::new(), local_copy: reason.map(str::to_owned) };
        thread::spawn(move || {
            let mut first = listener.accept().unwrap().0;
            for _ in 0..questions {
                answer(&mut listener.accept().unwrap().0, &Reply::Health(Box::new(health.clone())));
            }
            answer(&mut first, &Reply::Following);
        });
        let mut client = Client::connect(&path).unwrap();
        client.set_patience(Some(PATIENCE)).unwrap();
        client.wait_for_cluster(Instant::now() + longest, |reason| TOLD.lock().unwrap().push(reason.to_owned()));
        client.ask(&Request::Follow)
    }

    #[test]
    fn a_client_waits_while_the_cluster_is_held_up_and_says_why_once() {
        assert_eq!(ask(Some("a node is lost"), 2, Duration::from_secs(600)).unwrap(), Reply::Following);
        assert_eq!(TOLD.lock().unwrap().iter().filter(|reason| *reason == "a node is lost").count(), 1);
    }

    #[test]
    fn a_client_that_gives_up_does_not_blame_a_daemon_that_waits() {
        let error = ask(Some("corosync waits"), usize::MAX, Duration::ZERO).unwrap_err().to_string();
        assert!(error.starts_with("the cluster has not answered") && error.contains("because corosync waits"), "{error}");
    }

    #[test]
    fn a_daemon_without_such_a_reason_is_silent() {
        assert!(matches!(ask(None, usize::MAX, Duration::from_secs(600)), Err(ClientError::Silent { .. })));
    }
}
