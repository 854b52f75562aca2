//! Asks a server through `psql`, which logs in to another node just as the server's WAL receiver and the repair programs do.

use std::time::Duration;

use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

use super::processes::Postmaster;
use crate::error::Result;
use crate::instance::Instance;
use crate::program::Running;

/// The agent's sessions wait for no replica, find no user's functions, and stay out of the log.
const LOCAL_OPTIONS: &str = "-c synchronous_commit=local -c search_path=pg_catalog -c statement_timeout=0 -c log_statement=none \
    -c log_min_duration_statement=-1 -c log_min_error_statement=panic -c default_transaction_read_only=off \
    -c default_transaction_isolation=read\\ committed -c pg_stat_statements.track=none";

/// Where a primary listens.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Endpoint {
    /// The node's own addresses, one for each link. A floating address could lead to another server.
    pub(crate) hosts: Vec<String>,
    pub(crate) port: String,
}

/// A connection string.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Connection(pub(crate) String);

impl Connection {
    fn of(pairs: &[(&str, &str)]) -> Self {
        let quoted = pairs.iter().map(|(name, value)| format!("{name}='{}'", value.replace('\\', "\\\\").replace('\'', "\\'")));
        Self(quoted.collect::<Vec<_>>().join(" "))
    }

    /// To the server of this node, as its superuser.
    pub(crate) fn local(instance: &Instance, server: &Postmaster) -> Self {
        Self::of(&[
            ("host", &server.socket),
            ("port", &server.port),
            ("user", &instance.user),
            ("dbname", "postgres"),
            ("application_name", "pengine agent"),
            ("options", LOCAL_OPTIONS),
        ])
    }

    /// To another node, as long as that is a primary. The name decides whether commits wait for this connection.
    pub(crate) fn remote(instance: &Instance, primary: &Endpoint, name: &str) -> Self {
        Self::of(&[
            ("host", &primary.hosts.join(",")),
            ("port", &primary.port),
            ("user", Instance::ROLE),
            ("dbname", "postgres"),
            ("passfile", &instance.password_file().to_string_lossy()),
            ("application_name", name),
            ("target_session_attrs", "primary"),
            ("connect_timeout", "2"),
            // A repair must not wait for hours for a primary that has lost power.
            ("keepalives_idle", "5"),
            ("keepalives_interval", "2"),
            ("tcp_user_timeout", "15000"),
        ])
    }

    /// The same for the commands of the replication protocol.
    pub(crate) fn for_replication(&self) -> Self {
        Self(format!("{} replication=true", self.0))
    }

    /// Runs statements, and returns what they print.
    pub(crate) fn run(&self, instance: &Instance, script: &str, patience: Duration) -> Result<String> {
        let mut psql = instance.command("psql");
        psql.args([
            "--no-psqlrc",
            "--no-password",
            "--quiet",
            "--no-align",
            "--tuples-only",
            "--set=ON_ERROR_STOP=1",
            "--dbname",
            &self.0,
        ]);
        Running::start(psql.env("PGCLIENTENCODING", "UTF8"), Some(script))?.finish(patience)
    }

    /// The only row of a query.
    pub(crate) fn ask<T: DeserializeOwned>(&self, instance: &Instance, query: &str, patience: Duration) -> Result<T> {
        Ok(serde_json::from_str(&self.run(instance, &format!("select to_json(answer) from ({query}) answer"), patience)?)?)
    }
}

/// A text as a constant in SQL.
pub(crate) fn literal(text: &str) -> String {
    format!("E'{}'", text.replace('\\', "\\\\").replace('\'', "''"))
}

/// A name in SQL.
pub(crate) fn identifier(name: &str) -> String {
    format!("\"{}\"", name.replace('"', "\"\""))
}
