//! TLS 1.3 with the site's pre-shared key (REMOTE-2, REMOTE-3).

use std::io;
use std::path::{Path, PathBuf};

use s2n_tls::config::Config;
use s2n_tls::connection::{Builder, Connection, ModifiedBuilder};
use s2n_tls::enums::PskHmac;
use s2n_tls::error::{Error, ErrorType};
use s2n_tls::psk::Psk;
use s2n_tls::security::Policy;
use s2n_tls_tokio::{TlsAcceptor, TlsConnector, TlsStream};
use tokio::net::TcpStream;

/// The variable that names another file with the key.
const KEY_VARIABLE: &str = "PCMK_authkey_location";
const USUAL_KEY: &str = "/etc/pacemaker/authkey";
/// Pacemaker 2 uses this key if its own is missing, and some clusters rely on that.
const COROSYNC_KEY: &str = "/etc/corosync/authkey";
const IDENTITY: &[u8] = b"lrmd";
/// The default of the library may change, and this one is known to work with Pacemaker.
const POLICY: &str = "20240503";
/// How long the library hides the cause of a failed handshake at most, in seconds. By default a host would give up before that.
const BLINDING_S: u32 = 1;

/// A channel.
pub(crate) type Stream = TlsStream<TcpStream>;

/// Why there is no key.
#[derive(Debug, thiserror::Error)]
pub(crate) enum KeyError {
    #[error(
        "the key {path} can't be read: {source}. All cluster nodes and remote nodes need the same key there; \
             'pengine cluster remote-key' creates and copies one"
    )]
    Unreadable { path: PathBuf, source: io::Error },
    #[error("the key {path} can't be used. It must have 16 to 65535 bytes, and not only zeros")]
    Unusable { path: PathBuf },
    #[error("TLS can't be set up: {0}")]
    Setup(#[from] Error),
}

/// Why a handshake has failed.
#[derive(Debug, thiserror::Error)]
pub(crate) enum HandshakeError {
    /// Pacemaker gives no cause, so this names all that are likely (REMOTE-3c).
    #[error(
        "the remote daemon has refused the TLS handshake. Either it has another key, or it is pacemaker-remoted and needs \
         PCMK_tls_priorities=NORMAL:+ECDHE-PSK"
    )]
    Refused,
    #[error("the other side has not used the key")]
    WithoutKey,
    #[error("the TLS handshake has failed: {0}")]
    Other(#[from] Error),
}

/// The key, ready for handshakes.
pub(crate) struct Key {
    config: Config,
    psk: Psk,
}

/// Where the key is.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct KeyFiles {
    first: PathBuf,
    fallbacks: Vec<PathBuf>,
}

impl KeyFiles {
    /// The files that Pacemaker uses (REMOTE-2).
    pub(crate) fn usual() -> Self {
        let named = std::env::var_os(KEY_VARIABLE).filter(|path| !path.is_empty());
        Self { first: named.map_or_else(|| USUAL_KEY.into(), PathBuf::from), fallbacks: vec![USUAL_KEY.into()] }
    }

    /// The same files, and corosync's key if they are missing.
    pub(crate) fn or_that_of_corosync(mut self) -> Self {
        self.fallbacks.push(COROSYNC_KEY.into());
        self
    }

    pub(crate) fn only(first: PathBuf) -> Self {
        Self { first, fallbacks: Vec::new() }
    }

    /// The first file that isn't missing. A file that can't be read counts, so that its error is shown.
    pub(crate) async fn present(&self) -> &Path {
        for path in std::iter::once(&self.first).chain(&self.fallbacks) {
            if tokio::fs::try_exists(path).await.unwrap_or(true) {
                return path;
            }
        }
        &self.first
    }
}

impl Key {
    /// Reads the key. It is read for each connection, so a corrected file needs no restart.
    pub(crate) async fn read(path: &Path) -> Result<Self, KeyError> {
        let secret = tokio::fs::read(path).await.map_err(|source| KeyError::Unreadable { path: path.to_owned(), source })?;
        let mut psk = Psk::builder()?;
        psk.set_identity(IDENTITY)?.set_hmac(PskHmac::SHA256)?;
        psk.set_secret(&secret).map_err(|_| KeyError::Unusable { path: path.to_owned() })?;
        let mut config = Config::builder();
        config
            .set_security_policy(&Policy::from_version(POLICY)?)?
            .with_system_certs(false)?
            .set_max_blinding_delay(BLINDING_S)?;
        Ok(Self { config: config.build()?, psk: psk.build()? })
    }

    fn builder(&self) -> impl Builder<Output = Connection> {
        ModifiedBuilder::new(self.config.clone(), |connection: &mut Connection| {
            connection.append_psk(&self.psk)?;
            Ok(connection)
        })
    }

    /// Makes the handshake of a host.
    pub(crate) async fn connect(&self, socket: TcpStream) -> Result<Stream, HandshakeError> {
        match TlsConnector::new(self.builder()).connect("", socket).await {
            Err(error) if matches!(error.kind(), ErrorType::ConnectionClosed | ErrorType::Alert) => Err(HandshakeError::Refused),
            stream => with_key(stream?),
        }
    }

    /// Makes the handshake of a remote daemon.
    pub(crate) async fn accept(&self, socket: TcpStream) -> Result<Stream, HandshakeError> {
        with_key(TlsAcceptor::new(self.builder()).accept(socket).await?)
    }
}

/// The policy also allows certificates, so a handshake alone doesn't prove that the peer has the key.
fn with_key(stream: Stream) -> Result<Stream, HandshakeError> {
    // There is only one key, so the length of its identity says enough.
    if stream.as_ref().negotiated_psk_identity_length()? == IDENTITY.len() { Ok(stream) } else { Err(HandshakeError::WithoutKey) }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn corosyncs_key_is_used_only_while_the_own_one_is_missing() {
        assert_eq!(KeyFiles::usual().fallbacks, [Path::new("/etc/pacemaker/authkey")]);
        let folder = tempfile::tempdir().unwrap();
        let [own, fallback] = ["own", "fallback"].map(|name| folder.path().join(name));
        let files = KeyFiles { first: own.clone(), fallbacks: vec![fallback.clone()] };
        assert_eq!(files.present().await, own);
        for path in [&fallback, &own] {
            std::fs::write(path, "key").unwrap();
            assert_eq!(files.present().await, path);
        }
    }
}
