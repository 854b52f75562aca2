//! Limits how many connections are open.

use std::collections::HashMap;
use std::future::{Ready, ready};
use std::io;
use std::net::IpAddr;
use std::sync::{Arc, Mutex, PoisonError};
use std::task::{Context, Poll};
use std::time::Duration;

use axum_server::accept::Accept;
use rustix::net::sockopt::set_tcp_user_timeout;
use tokio::net::TcpStream;
use tower_service::Service;

use crate::access::origin;

/// So many connections can be open.
const MOST: usize = 512;
/// So many can come from one address.
const MOST_OF_ADDRESS: usize = 64;
/// Those of this machine can come from a proxy, and so from many people.
const MOST_LOCAL: usize = MOST - MOST_OF_ADDRESS;
/// A connection ends if the other side takes nothing for so long.
const LONGEST_SILENCE: Duration = Duration::from_secs(60);

/// The open connections of each address.
#[derive(Debug, Clone, Default)]
pub(super) struct Limited(Arc<Mutex<HashMap<IpAddr, usize>>>);

impl Limited {
    /// A place for one more connection.
    fn place(&self, address: IpAddr) -> Option<Place> {
        let mut counts = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        let is_full = counts.values().sum::<usize>() >= MOST;
        let of_address = counts.get(&address).copied().unwrap_or_default();
        if is_full || of_address >= if address.is_loopback() { MOST_LOCAL } else { MOST_OF_ADDRESS } {
            return None;
        }
        counts.insert(address, of_address + 1);
        Some(Place { all: self.clone(), address })
    }
}

/// The place of an open connection.
#[derive(Debug)]
struct Place {
    all: Limited,
    address: IpAddr,
}

impl Drop for Place {
    fn drop(&mut self) {
        let mut counts = self.all.0.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some(count) = counts.get_mut(&self.address) {
            *count -= 1;
            if *count == 0 {
                counts.remove(&self.address);
            }
        }
    }
}

impl<S> Accept<TcpStream, S> for Limited {
    type Stream = TcpStream;
    type Service = Placed<S>;
    type Future = Ready<io::Result<(TcpStream, Placed<S>)>>;

    fn accept(&self, stream: TcpStream, service: S) -> Self::Future {
        let prepare = || {
            let milliseconds = u32::try_from(LONGEST_SILENCE.as_millis()).unwrap_or(u32::MAX);
            set_tcp_user_timeout(&stream, milliseconds)?;
            stream.set_nodelay(true)?;
            let place = self.place(origin(stream.peer_addr()?.ip()));
            place.ok_or_else(|| io::Error::other("too many connections are open"))
        };
        ready(prepare().map(|place| (stream, Placed { service, _place: Arc::new(place) })))
    }
}

/// A service that keeps the place of its connection until the connection has ended.
#[derive(Debug, Clone)]
pub(super) struct Placed<S> {
    service: S,
    _place: Arc<Place>,
}

impl<S: Service<R>, R> Service<R> for Placed<S> {
    type Response = S::Response;
    type Error = S::Error;
    type Future = S::Future;

    fn poll_ready(&mut self, context: &mut Context<'_>) -> Poll<Result<(), S::Error>> {
        self.service.poll_ready(context)
    }

    fn call(&mut self, request: R) -> S::Future {
        self.service.call(request)
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    #[test]
    fn one_address_can_not_take_all_places() {
        let (limited, address) = (Limited::default(), IpAddr::from([192, 0, 2, 1]));
        let mut places: Vec<Place> = (0..MOST_OF_ADDRESS).map(|_| limited.place(address).unwrap()).collect();
        assert!(limited.place(address).is_none());
        assert!(limited.place([192, 0, 2, 2].into()).is_some());
        places.pop();
        assert!(limited.place(address).is_some());
        places.clear();
        assert!(limited.0.lock().unwrap().is_empty());
    }

    #[test]
    fn all_places_can_be_taken() {
        let (limited, local) = (Limited::default(), IpAddr::from([127, 0, 0, 1]));
        let _places: Vec<Place> = (0..MOST_LOCAL).map(|_| limited.place(local).unwrap()).collect();
        assert!(limited.place(local).is_none());
        let _others: Vec<Place> = (MOST_LOCAL..MOST).map(|_| limited.place([192, 0, 2, 1].into()).unwrap()).collect();
        assert!(limited.place([192, 0, 2, 2].into()).is_none());
    }
}
