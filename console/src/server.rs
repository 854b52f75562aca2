//! Listens, and sends each request to its page.

mod connections;
mod headers;
mod requests;
mod tls;

use std::io::{self, IsTerminal as _, Write as _};
use std::net::{SocketAddr, TcpListener};
use std::path::PathBuf;
use std::sync::Arc;
use std::time::Duration;

use axum::extract::DefaultBodyLimit;
use axum::http::{Method, StatusCode};
use axum::middleware::{from_fn_with_state, map_response};
use axum::response::{IntoResponse as _, Redirect, Response};
use axum::{Extension, Router};
use axum_server::Handle;
use axum_server::tls_rustls::{RustlsAcceptor, RustlsConfig};
use maud::{Markup, html};
use pengine_host::files::NewFile;
use tokio::signal::unix::{Signal, SignalKind, signal};

use crate::access::{self, Access, Accounts, LINK_TIME, PlainHttp};
use crate::app::Shared;
use crate::layout::bare_page;
use crate::{assets, change, create, edit, forms, history, manual, node, overview, practice, service, trial};
use connections::Limited;
pub(crate) use tls::TlsFiles;

/// A connection may wait so long for the next request, and a request's headers may take so long.
const TIME_OF_HEADERS: Duration = Duration::from_secs(20);
/// The headers of a request, with its path, may have so many bytes.
const MOST_HEADERS: usize = 64 * 1024;
/// Requests that have begun get so much time when the console ends.
const TIME_TO_END: Duration = Duration::from_millis(500);

/// Where the console listens.
#[derive(Debug)]
pub(crate) struct Listening {
    pub(crate) address: SocketAddr,
    /// Without it, the console speaks HTTP.
    pub(crate) tls: Option<TlsFiles>,
    /// The file that gets the one-time link.
    pub(crate) link_file: Option<PathBuf>,
}

/// Why the console can't run.
#[derive(Debug, thiserror::Error)]
pub(crate) enum ServerError {
    #[error(
        "{0} can be reached from other machines, so the console needs a certificate there: add --tls-cert FILE --tls-key FILE, or listen \
         on a loopback address such as 127.0.0.1"
    )]
    NeedsTls(SocketAddr),
    #[error(
        "{0} can be reached from other machines, so there is no login link: leave out --link-file, and log in with an account"
    )]
    LinkOnNetwork(SocketAddr),
    #[error(transparent)]
    Tls(#[from] tls::TlsError),
    #[error("The console can't listen at {address}: {error}. Choose another address or port with --listen ADDRESS:PORT")]
    Address { address: SocketAddr, error: io::Error },
    #[error("The console has failed: {0}")]
    Failed(#[from] io::Error),
}

/// Serves the console until a signal ends it.
pub(crate) fn run(listening: Listening, accounts: Accounts, app: Shared) -> Result<(), ServerError> {
    let Listening { address, tls, link_file } = listening;
    let is_local = address.ip().to_canonical().is_loopback();
    if tls.is_none() && !is_local {
        return Err(ServerError::NeedsTls(address));
    }
    if link_file.is_some() && !is_local {
        return Err(ServerError::LinkOnNetwork(address));
    }
    let tls = tls.map(|files| files.load()).transpose()?;
    let unusable = |error| ServerError::Address { address, error };
    let listener = TcpListener::bind(address).map_err(unusable)?;
    let address = listener.local_addr().map_err(unusable)?;
    if !is_local {
        accounts.log_source();
    }
    app.access.open(address.port(), accounts);
    let runtime = tokio::runtime::Builder::new_multi_thread().worker_threads(2).enable_all().build()?;
    let result = runtime.block_on(async {
        let signals = [signal(SignalKind::interrupt())?, signal(SignalKind::terminate())?];
        let handle = Handle::new();
        tokio::spawn(end_after_signal(signals, handle.clone()));
        let cleaner = app.clone();
        tokio::spawn(async move { cleaner.access.remove_ended_sessions().await });
        let url = format!("{}://{}", if tls.is_some() { "https" } else { "http" }, name_of(address));
        announce(&url, is_local, link_file, &app.access)?;
        let mut server = axum_server::from_tcp(listener)?.handle(handle).acceptor(Limited::default()).http1_only();
        server.http_builder().http1().header_read_timeout(TIME_OF_HEADERS).max_buf_size(MOST_HEADERS);
        let routes = routes(app);
        match tls {
            Some(config) => {
                let config = RustlsConfig::from_config(Arc::new(config));
                let server = server.map(|limited| RustlsAcceptor::new(config).acceptor(limited));
                let routes = routes.layer(map_response(headers::add_for_tls));
                server.serve(routes.into_make_service_with_connect_info::<SocketAddr>()).await
            }
            None => server.serve(routes.layer(Extension(PlainHttp)).into_make_service_with_connect_info::<SocketAddr>()).await,
        }
    });
    // A question to a daemon that doesn't answer must not keep the console running.
    runtime.shutdown_background();
    Ok(result?)
}

/// Says where the console is. The one-time link gives the rights of this process, so it goes only to a terminal, or to a file that the
/// user has named. Any other output may be a log.
fn announce(url: &str, is_local: bool, link_file: Option<PathBuf>, access: &Access) -> io::Result<()> {
    let new_link = || format!("{url}/enter?key={}", access.new_link().text());
    let text = if let Some(path) = link_file {
        let written = NewFile::create_private(&path).and_then(|file| file.write(&(new_link() + "\n")));
        written.map_err(|error| io::Error::other(format!("{} can't be written: {error}", path.display())))?;
        format!("Open {url}/\nThe login link is in {}.", path.display())
    } else if is_local && io::stdout().is_terminal() {
        format!("Open {}\nThis link works once, and for {} minutes.", new_link(), LINK_TIME.as_secs() / 60)
    } else {
        format!("Open {url}/\nLog in with an account. 'pengine console user add NAME' creates one.")
    };
    // If nobody reads the output, the console still runs.
    let _ = writeln!(io::stdout(), "{text}");
    Ok(())
}

async fn end_after_signal([mut interrupt, mut terminate]: [Signal; 2], handle: Handle<SocketAddr>) {
    tokio::select! { _ = interrupt.recv() => {} _ = terminate.recv() => {} }
    tracing::info!("The console ends");
    handle.graceful_shutdown(Some(TIME_TO_END));
}

/// The host and port that a browser can open.
fn name_of(address: SocketAddr) -> String {
    let system = rustix::system::uname();
    match system.nodename().to_str().ok().filter(|_| address.ip().is_unspecified()) {
        Some(host) => format!("{host}:{}", address.port()),
        None => address.to_string(),
    }
}

fn routes(app: Shared) -> Router {
    Router::new()
        .merge(overview::routes())
        .merge(crate::load::routes())
        .merge(crate::staleness::routes())
        .merge(change::routes())
        .merge(service::routes())
        .merge(node::routes())
        .merge(create::routes())
        .merge(edit::routes())
        .merge(forms::routes())
        .merge(trial::routes())
        .merge(history::routes())
        .merge(practice::routes())
        .merge(manual::routes())
        .merge(access::routes().with_state(app.access.clone()))
        .merge(assets::routes())
        .fallback(not_found)
        .method_not_allowed_fallback(only_for_forms)
        .layer(DefaultBodyLimit::max(requests::MOST_OF_USERS))
        .layer(from_fn_with_state(app.clone(), requests::limit))
        .layer(map_response(headers::add))
        .with_state(app)
}

/// Somebody reads the address of a form, perhaps after a new log-in. What the form had is gone.
async fn only_for_forms(method: Method) -> Response {
    if method == Method::GET { Redirect::to("/").into_response() } else { StatusCode::METHOD_NOT_ALLOWED.into_response() }
}

async fn not_found() -> (StatusCode, Markup) {
    let page = bare_page("There is no such page", &html! { p { a href="/" { "To the overview" } } });
    (StatusCode::NOT_FOUND, page)
}
