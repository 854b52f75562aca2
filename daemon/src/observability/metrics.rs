//! Counters and gauges for Prometheus, and health checks for load balancers, over HTTP.

use std::collections::VecDeque;
use std::convert::Infallible;
use std::io;
use std::net::{Ipv4Addr, SocketAddr};
use std::sync::{Arc, Weak};
use std::time::Duration;

use http_body_util::Full;
use hyper::body::{Bytes, Incoming};
use hyper::header::CONTENT_TYPE;
use hyper::server::conn::http1;
use hyper::service::service_fn;
use hyper::{Method, Request, Response, StatusCode};
use hyper_util::rt::{TokioIo, TokioTimer};
use pengine_control::Reply;
use pengine_controller::worker::{Service, ServiceRole, Unavailable};
use tokio::net::TcpListener;
use tokio::task::JoinHandle;
use tokio::time::{Instant, sleep};
use tracing::{debug, warn};

use crate::inbox::Inbox;
use crate::inspection::Inspections;
use crate::open_files;

/// The content type that Prometheus expects.
const TEXT: &str = "text/plain; version=0.0.4; charset=utf-8";

/// How long to wait after the system refused a connection.
const PAUSE: Duration = Duration::from_millis(100);

/// There may be one connection for so many files of the daemon's limit. Anybody can connect, and agents need files, too.
const FILES_OF_CONNECTION: u64 = 32;

/// For how long a connection may be idle before it has to make room for a new one. A new one is idle until its request is read.
const IDLE_TIME: Duration = Duration::from_millis(250);

/// How often a health check asks again while the node gets its lease, and how often a full listener looks for room.
const RETRY_INTERVAL: Duration = Duration::from_millis(10);

/// An open connection.
#[derive(Debug)]
struct Open {
    task: JoinHandle<()>,
    accepted: Instant,
    /// It has a further owner while a request waits for the node.
    request: Weak<()>,
}

impl Open {
    fn is_idle(&self) -> bool {
        self.request.strong_count() < 2 && self.accepted.elapsed() >= IDLE_TIME
    }
}

/// Waits until there is room for one more connection. Idle ones can't keep a load balancer out, and no request loses its answer.
async fn make_room(open: &mut VecDeque<Open>, most: usize) {
    loop {
        open.retain(|connection| !connection.task.is_finished());
        if open.len() < most {
            return;
        }
        // This also lets connections read their requests that have arrived while the daemon stood still.
        sleep(RETRY_INTERVAL).await;
        if let Some(oldest) = open.iter().position(Open::is_idle).and_then(|place| open.remove(place)) {
            oldest.task.abort();
            // It ends as cancelled, unless it was done anyway.
            let _ = oldest.task.await;
        }
    }
}

/// Listens for programs that collect metrics.
#[derive(Debug)]
pub struct Metrics {
    listener: TcpListener,
}

impl Metrics {
    /// Anybody who can connect may read the metrics, so other machines have to be let in on purpose.
    pub(crate) const DEFAULT_ADDRESS: Ipv4Addr = Ipv4Addr::LOCALHOST;

    /// Starts to listen. Needs a runtime.
    pub(crate) async fn bind(address: SocketAddr) -> io::Result<Self> {
        Ok(Self { listener: TcpListener::bind(address).await? })
    }

    /// Where it listens.
    #[cfg(test)]
    fn address(&self) -> io::Result<SocketAddr> {
        self.listener.local_addr()
    }

    /// Answers until it is dropped.
    pub(crate) async fn serve(self, inbox: Inbox, inspections: Inspections) {
        let (mut open, most) = (VecDeque::new(), open_files::one_in(FILES_OF_CONNECTION));
        loop {
            match self.listener.accept().await {
                Ok((stream, _)) => {
                    make_room(&mut open, most).await;
                    let (inbox, inspections, mark) = (inbox.clone(), inspections.clone(), Arc::new(()));
                    let request = Arc::downgrade(&mark);
                    let service = service_fn(move |request| {
                        let (answer, mark) = (answer(inbox.clone(), inspections.clone(), request), mark.clone());
                        async move {
                            let _mark = mark;
                            answer.await
                        }
                    });
                    let connection = http1::Builder::new()
                        // A connection ends after its first answer, or if a header takes too long.
                        .timer(TokioTimer::new())
                        .keep_alive(false)
                        // Some checkers close their sending side after the request.
                        .half_close(true)
                        .serve_connection(TokioIo::new(stream), service);
                    let task = tokio::spawn(async move {
                        if let Err(error) = connection.await {
                            debug!("a connection for metrics broke: {error}");
                        }
                    });
                    open.push_back(Open { task, accepted: Instant::now(), request });
                }
                Err(error) => {
                    warn!("a connection for metrics can't be accepted: {error}");
                    sleep(PAUSE).await;
                }
            }
        }
    }
}

/// Any method will do, because HAProxy asks with OPTIONS by default.
async fn health_check(inspections: &Inspections, path: &str) -> (StatusCode, String) {
    let (role, resource) = match path.rsplit_once('/') {
        Some(("/active", resource)) => (ServiceRole::Any, resource),
        Some(("/primary", resource)) => (ServiceRole::Primary, resource),
        Some(("/replica", resource)) => (ServiceRole::Replica, resource),
        _ => {
            let paths = "there are only /metrics, /active/RESOURCE, /primary/RESOURCE and /replica/RESOURCE\n";
            return (StatusCode::NOT_FOUND, paths.to_owned());
        }
    };
    let service = Service { resource: resource.to_owned(), role };
    loop {
        let service = service.clone();
        match inspections.read_node(move |node, now| node.serves(&service, now)).await.unwrap_or(Err(Unavailable::Unsure)) {
            Ok(()) => return (StatusCode::OK, "yes\n".to_owned()),
            Err(Unavailable::Unconfirmed) => sleep(RETRY_INTERVAL).await,
            Err(reason) => return (StatusCode::SERVICE_UNAVAILABLE, format!("no: {reason}\n")),
        }
    }
}

async fn answer(inbox: Inbox, inspections: Inspections, request: Request<Incoming>) -> Result<Response<Full<Bytes>>, Infallible> {
    let (status, text) = match (request.method(), request.uri().path()) {
        (&Method::GET | &Method::HEAD, "/metrics") => match inbox.request(pengine_control::Request::Metrics).await {
            Reply::Metrics { text } => (StatusCode::OK, text),
            Reply::Refused(refusal) => (StatusCode::SERVICE_UNAVAILABLE, format!("{refusal}\n")),
            _ => (StatusCode::INTERNAL_SERVER_ERROR, "no metrics\n".to_owned()),
        },
        (_, "/metrics") => (StatusCode::METHOD_NOT_ALLOWED, "metrics can be read only\n".to_owned()),
        (_, path) => health_check(&inspections, path).await,
    };
    let mut response = Response::new(Full::from(text));
    *response.status_mut() = status;
    response.headers_mut().insert(CONTENT_TYPE, hyper::header::HeaderValue::from_static(TEXT));
    Ok(response)
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use tokio::io::{AsyncReadExt, AsyncWriteExt};
    use tokio::net::TcpStream;

    use super::*;
    use crate::inbox::Incoming;

    async fn ask(address: SocketAddr, head: &str) -> String {
        let mut stream = TcpStream::connect(address).await.unwrap();
        stream.write_all(format!("{head} HTTP/1.1\r\nHost: localhost\r\n\r\n").as_bytes()).await.unwrap();
        let mut answer = String::new();
        stream.read_to_string(&mut answer).await.unwrap();
        answer
    }

    #[tokio::test]
    async fn metrics_are_those_of_the_core_and_nothing_else_is_there() {
        let (inbox, mut receiver) = Inbox::new();
        let metrics = Metrics::bind(([127, 0, 0, 1], 0).into()).await.unwrap();
        let address = metrics.address().unwrap();
        assert!(address.ip().is_loopback());
        tokio::spawn(metrics.serve(inbox, Inspections::new().0));
        tokio::spawn(async move {
            while let Some(Incoming::Call(_, answer)) = receiver.inputs.recv().await {
                answer.send(Reply::Metrics { text: "pengine_transitions_total 3\n".to_owned() }.into()).unwrap();
            }
        });
        let answer = ask(address, "GET /metrics").await;
        assert!(
            answer.starts_with("HTTP/1.1 200 OK\r\n") && answer.ends_with("\r\n\r\npengine_transitions_total 3\n"),
            "{answer}"
        );
        assert!(ask(address, "GET /").await.starts_with("HTTP/1.1 404 "));
        assert!(ask(address, "POST /metrics").await.starts_with("HTTP/1.1 405 "));
    }

    #[tokio::test]
    async fn a_checker_that_closes_its_sending_side_gets_its_answer() {
        let metrics = Metrics::bind(([127, 0, 0, 1], 0).into()).await.unwrap();
        let mut stream = TcpStream::connect(metrics.address().unwrap()).await.unwrap();
        stream.write_all(b"GET /active/web HTTP/1.0\r\n\r\n").await.unwrap();
        stream.shutdown().await.unwrap();
        let (inspections, mut asked) = Inspections::new();
        tokio::spawn(metrics.serve(Inbox::new().0, inspections));
        drop(asked.recv().await);
        let mut answer = String::new();
        stream.read_to_string(&mut answer).await.unwrap();
        assert!(answer.contains(" 503 "), "{answer}");
    }

    #[tokio::test]
    async fn idle_connections_make_room_for_new_ones() {
        let metrics = Metrics::bind(([127, 0, 0, 1], 0).into()).await.unwrap();
        let address = metrics.address().unwrap();
        tokio::spawn(metrics.serve(Inbox::new().0, Inspections::new().0));
        let mut idle = Vec::new();
        for _ in 0..open_files::one_in(FILES_OF_CONNECTION) {
            idle.push(TcpStream::connect(address).await.unwrap());
        }
        assert!(ask(address, "GET /").await.starts_with("HTTP/1.1 404 "));
        idle[0].write_all(b"GET / HTTP/1.1\r\n\r\n").await.unwrap();
        assert!(idle[0].read_u8().await.is_err());
    }
}
