//! One HTTP request to a service. It goes to the service directly, whatever proxy agents use, and follows no redirection.

use std::time::Duration;

use base64::Engine as _;
use base64::prelude::BASE64_STANDARD;
use http_body_util::{BodyExt as _, Empty};
use hyper::body::{Bytes, Incoming};
use hyper::header::{AUTHORIZATION, CONNECTION, HOST, USER_AGENT};
use hyper::{Request, Response, Uri};
use hyper_util::rt::TokioIo;
use tokio::io::{AsyncRead, AsyncWrite};
use tokio::time::timeout;

use super::{Miss, open, tls};

/// So many characters of a page with an error are evidence.
const EXCERPT: usize = 200;
/// How long to wait for them.
const EXCERPT_TIME: Duration = Duration::from_secs(1);

/// A URL without its user and its query, which may have secrets.
pub(super) fn shown(url: &str) -> String {
    let (scheme, rest) = url.split_once("://").unwrap_or_default();
    let rest = rest.rsplit_once('@').map_or(rest, |(_, place)| place);
    format!("{scheme}://{}", rest.split('?').next().unwrap_or_default())
}

/// Passes if the status is below 400.
pub(super) async fn ask(url: &str) -> Result<(), Miss> {
    let uri: Uri = url.parse().map_err(|error| Miss::Impossible(format!("{error}")))?;
    let (request, is_secure) = (request_for(&uri)?, uri.scheme_str() == Some("https"));
    let host = uri.host().unwrap_or_default().trim_matches(['[', ']']);
    let stream = open((host, uri.port_u16().unwrap_or(if is_secure { 443 } else { 80 }))).await?;
    if is_secure { exchange(tls::connect(host, stream).await?, request).await } else { exchange(stream, request).await }
}

fn request_for(uri: &Uri) -> Result<Request<Empty<Bytes>>, Miss> {
    let authority = uri.authority().map(hyper::http::uri::Authority::as_str).unwrap_or_default();
    let (user, host) = authority.rsplit_once('@').map_or((None, authority), |(user, host)| (Some(user), host));
    let target = uri.query().map_or_else(|| uri.path().to_owned(), |query| format!("{}?{query}", uri.path()));
    let mut request = Request::get(target).header(HOST, host).header(USER_AGENT, "pengined").header(CONNECTION, "close");
    if let Some(user) = user {
        let login = Vec::from_iter(percent_encoding::percent_decode_str(user));
        request = request.header(AUTHORIZATION, format!("Basic {}", BASE64_STANDARD.encode(login)));
    }
    request.body(Empty::new()).map_err(|error| Miss::Impossible(error.to_string()))
}

async fn exchange(stream: impl AsyncRead + AsyncWrite + Unpin, request: Request<Empty<Bytes>>) -> Result<(), Miss> {
    let failed = |error: hyper::Error| Miss::Failed(error.to_string());
    let (mut sender, connection) = hyper::client::conn::http1::handshake(TokioIo::new(stream)).await.map_err(failed)?;
    // The connection is part of this future, so it closes when a check is given up. Its errors also reach the request.
    let transfer = async {
        drop(connection.await);
        std::future::pending().await
    };
    tokio::select! {
        verdict = async { verdict_on(sender.send_request(request).await.map_err(failed)?).await } => verdict,
        never = transfer => never,
    }
}

async fn verdict_on(mut response: Response<Incoming>) -> Result<(), Miss> {
    let status = response.status();
    if status.is_success() || status.is_redirection() {
        return Ok(());
    }
    // The status is the failure. The page only adds to it, so it may be late or broken.
    let first = timeout(EXCERPT_TIME, response.body_mut().frame()).await.ok().flatten().and_then(Result::ok);
    let page = first.and_then(|frame| frame.into_data().ok()).unwrap_or_default();
    let excerpt: String =
        Vec::from_iter(String::from_utf8_lossy(&page).split_whitespace()).join(" ").chars().take(EXCERPT).collect();
    Err(Miss::Failed(if excerpt.is_empty() { status.to_string() } else { format!("{status}: {excerpt}") }))
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
    use tokio::net::TcpListener;

    use super::*;

    /// Returns the result of a check, and the request that the server got.
    async fn served(login: &str, answer: &'static str) -> (Result<(), Miss>, String) {
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let url = format!("http://{login}{}/health?deep=1", listener.local_addr().unwrap());
        let server = async {
            let (mut stream, mut request) = (listener.accept().await.unwrap().0, Vec::new());
            while !request.ends_with(b"\r\n\r\n") {
                request.push(stream.read_u8().await.unwrap());
            }
            stream.write_all(answer.as_bytes()).await.unwrap();
            String::from_utf8(request).unwrap()
        };
        tokio::join!(ask(&url), server)
    }

    /// EXEC-40: a status below 400 passes, and any other answer is the evidence.
    #[tokio::test]
    async fn the_status_decides() {
        let (result, request) = served("ann:p%40ss@", "HTTP/1.1 302 Found\r\nLocation: /x\r\n\r\n").await;
        assert!(result.is_ok() && request.starts_with("GET /health?deep=1 "), "{result:?} {request}");
        assert!(request.contains(&BASE64_STANDARD.encode("ann:p@ss")) && !request.contains("p%40ss"), "{request}");
        let (result, _) = served("", "HTTP/1.0 500 Oops\r\n\r\nthe pool\nis empty").await;
        assert!(
            matches!(&result, Err(Miss::Failed(words)) if words == "500 Internal Server Error: the pool is empty"),
            "{result:?}"
        );
        assert!(matches!(served("", "-ERR unknown command\r\n").await.0, Err(Miss::Failed(_))));
    }

    #[test]
    fn messages_have_no_login_and_no_query() {
        assert_eq!(shown("https://ann:secret@localhost:8443/health?token=x"), "https://localhost:8443/health");
    }
}
