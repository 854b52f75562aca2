//! A client that fetches the page of a cluster's web service all the time.

use std::fs::File;
use std::io::{self, Read as _, Write as _};
use std::net::{Ipv4Addr, SocketAddr, TcpStream};
use std::os::fd::AsFd as _;
use std::sync::{Arc, Mutex};
use std::thread::{self, sleep};
use std::time::{Duration, Instant};

use rustix::thread::{LinkNameSpaceType, move_into_link_name_space};

use crate::namespace::Namespace;

const SERVICE: (Ipv4Addr, u16) = (Ipv4Addr::new(192, 168, 1, 8), 80);
const PAUSE: Duration = Duration::from_millis(50);

/// The client. It ends when it is dropped.
pub struct Visitor {
    /// When each visit ended, and whether it got the page.
    visits: Arc<Mutex<Vec<(Instant, bool)>>>,
}

impl Visitor {
    /// Starts it in the network of a namespace. It waits so long for a connection, and for each part of the answer.
    #[must_use]
    pub fn start(hub: &Namespace, to_connect: Duration, to_answer: Duration) -> Self {
        let network = File::open(format!("/proc/{}/ns/net", hub.pid())).unwrap();
        let visits = Arc::new(Mutex::new(Vec::new()));
        let log = Arc::downgrade(&visits);
        thread::spawn(move || {
            move_into_link_name_space(network.as_fd(), Some(LinkNameSpaceType::Network)).unwrap();
            while let Some(log) = log.upgrade() {
                let has_page = fetch(to_connect, to_answer).is_ok_and(|answer| answer.starts_with("HTTP/1.1 200"));
                log.lock().unwrap().push((Instant::now(), has_page));
                sleep(PAUSE);
            }
        });
        Self { visits }
    }

    /// How often it didn't get the page since that moment.
    #[must_use]
    pub fn misses(&self, since: Instant) -> usize {
        self.visits.lock().unwrap().iter().filter(|&&(at, has_page)| at >= since && !has_page).count()
    }

    /// The longest time without the page since that moment.
    #[must_use]
    pub fn outage(&self, since: Instant) -> Duration {
        let (mut last, mut longest) = (since, Duration::ZERO);
        for &(at, has_page) in self.visits.lock().unwrap().iter().filter(|(at, _)| *at >= since) {
            longest = longest.max(at - last);
            if has_page {
                last = at;
            }
        }
        longest
    }
}

fn fetch(to_connect: Duration, to_answer: Duration) -> io::Result<String> {
    let mut stream = TcpStream::connect_timeout(&SocketAddr::from(SERVICE), to_connect)?;
    stream.set_read_timeout(Some(to_answer))?;
    stream.write_all(b"GET / HTTP/1.0\r\n\r\n")?;
    let mut answer = String::new();
    stream.read_to_string(&mut answer)?;
    Ok(answer)
}
