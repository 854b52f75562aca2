//! One HTTP request to a service. It goes to the service directly, whatever proxy agents use, and follows no redirection.

use std::time::Duration;

use base64::Engine as _;
use base64::prelude::BASE64_STANDARD;
use http_body_util::{BodyExt as _, Empty};
use hyper::body::{Bytes, Incoming};
use hyper::header::{AUTHORIZATION, CONNECTION, HOST, USER_AGENT};
use hyper::{Request, Response, StatusCode, Uri};
use hyper_util::rt::TokioIo;
use pengine::agent::{HIDDEN_VALUE, SecretValues};
use percent_encoding::percent_decode_str;
use tokio::io::{AsyncRead, AsyncWrite};
use tokio::time::timeout;

use super::{Miss, open, tls};

/// So many characters of a page with an error are evidence.
const EXCERPT: usize = 200;
/// How long to wait for them.
const EXCERPT_TIME: Duration = Duration::from_secs(1);

/// The status of an error, and the beginning of its page.
type ErrorPage = (StatusCode, Bytes);

/// A URL without its user and its query, which may have secrets.
pub(super) fn shown(url: &str) -> String {
    let (scheme, rest) = url.split_once("://").unwrap_or_default();
    let rest = rest.split('?').next().unwrap_or_default();
    format!("{scheme}://{}", rest.rsplit_once('@').map_or(rest, |(_, place)| place))
}

/// Passes if the status is below 400.
pub(super) async fn ask(url: &str, lookup_time: Duration, secrets: &SecretValues) -> Result<(), Miss> {
    let uri: Uri = url.parse().map_err(|error| Miss::Impossible(format!("{error}")))?;
    let (request, is_secure) = (request_for(&uri)?, uri.scheme_str() == Some("https"));
    let host = uri.host().unwrap_or_default().trim_matches(['[', ']']);
    let stream = open((host, uri.port_u16().unwrap_or(if is_secure { 443 } else { 80 })), lookup_time).await?;
    let answer =
        if is_secure { exchange(tls::connect(host, stream).await?, request).await } else { exchange(stream, request).await };
    let Some((status, page)) = answer? else { return Ok(()) };
    let excerpt = excerpt_of(&page, &uri, secrets);
    Err(Miss::Failed(if excerpt.is_empty() { status.to_string() } else { format!("{status}: {excerpt}") }))
}

/// The page is masked before it is shortened, or a part of a secret might remain.
fn excerpt_of(page: &[u8], uri: &Uri, secrets: &SecretValues) -> String {
    let mut text = secrets.printable(&String::from_utf8_lossy(page));
    // The service has got the password without its escapes.
    if let Some((_, password)) = login_and_host(uri).0.and_then(|login| login.split_once(':'))
        && password.contains('%')
    {
        text = text.replace(&*percent_decode_str(password).decode_utf8_lossy(), HIDDEN_VALUE);
    }
    Vec::from_iter(text.split_whitespace()).join(" ").chars().take(EXCERPT).collect()
}

fn login_and_host(uri: &Uri) -> (Option<&str>, &str) {
    let authority = uri.authority().map(hyper::http::uri::Authority::as_str).unwrap_or_default();
    authority.rsplit_once('@').map_or((None, authority), |(login, host)| (Some(login), host))
}

fn request_for(uri: &Uri) -> Result<Request<Empty<Bytes>>, Miss> {
    let (user, host) = login_and_host(uri);
    let target = uri.query().map_or_else(|| uri.path().to_owned(), |query| format!("{}?{query}", uri.path()));
    let mut request = Request::get(target).header(HOST, host).header(USER_AGENT, "pengined").header(CONNECTION, "close");
    if let Some(user) = user {
        let login = Vec::from_iter(percent_decode_str(user));
        request = request.header(AUTHORIZATION, format!("Basic {}", BASE64_STANDARD.encode(login)));
    }
    request.body(Empty::new()).map_err(|error| Miss::Impossible(error.to_string()))
}

async fn exchange(
    stream: impl AsyncRead + AsyncWrite + Unpin,
    request: Request<Empty<Bytes>>,
) -> Result<Option<ErrorPage>, Miss> {
    let failed = |error: hyper::Error| Miss::Failed(error.to_string());
    let (mut sender, connection) = hyper::client::conn::http1::handshake(TokioIo::new(stream)).await.map_err(failed)?;
    // The connection is part of this future, so it closes when a check is given up. Its errors also reach the request.
    let transfer = async {
        drop(connection.await);
        std::future::pending().await
    };
    tokio::select! {
        answer = async { Ok(error_in(sender.send_request(request).await.map_err(failed)?).await) } => answer,
        never = transfer => never,
    }
}

async fn error_in(mut response: Response<Incoming>) -> Option<ErrorPage> {
    let status = response.status();
    if status.is_success() || status.is_redirection() {
        return None;
    }
    // The status is the failure. The page only adds to it, so it may be late or broken.
    let first = timeout(EXCERPT_TIME, response.body_mut().frame()).await.ok().flatten().and_then(Result::ok);
    Some((status, first.and_then(|frame| frame.into_data().ok()).unwrap_or_default()))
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
        let secrets = SecretValues::default();
        tokio::join!(ask(&url, Duration::from_secs(1), &secrets), server)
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
        assert_eq!(shown("https://ann:secret@localhost:8443/health?mail=a@b&key=x"), "https://localhost:8443/health");
    }
}
