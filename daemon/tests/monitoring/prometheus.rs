//! A Prometheus with the shipped rules.

use std::fs;
use std::path::Path;
use std::process::{Child, Command, Stdio};

use serde_json::{Value, json};

use super::{free_address, shipped};

/// A running Prometheus. It is killed when it is dropped.
pub struct Prometheus {
    child: Child,
    address: String,
}

impl Prometheus {
    /// Scrapes a daemon twice, as if it were two nodes.
    pub fn start(folder: &Path, daemon: &str) -> Self {
        fs::create_dir(folder).unwrap();
        // promtool tests the real times.
        fs::write(folder.join("rules.yml"), shipped("pengine.rules.yml").replace("for: 1m", "for: 1s")).unwrap();
        let targets = ["n1", "n2"].map(|node| json!({ "targets": [daemon], "labels": { "cluster": "test", "instance": node } }));
        let configuration = json!({
            "global": { "scrape_interval": "1s", "evaluation_interval": "1s" },
            "rule_files": ["rules.yml"],
            "scrape_configs": [{ "job_name": "pengine", "static_configs": targets }],
        });
        fs::write(folder.join("prometheus.yml"), configuration.to_string()).unwrap();
        let address = free_address("127.0.0.1");
        let options = ["--config.file=prometheus.yml", "--storage.tsdb.path=data", "--log.level=warn", "--web.listen-address"];
        let child = Command::new("prometheus").args(options).arg(&address).current_dir(folder).stdin(Stdio::null()).spawn();
        Self { child: child.unwrap(), address }
    }

    /// The labels of the series that a query finds. None until Prometheus has started.
    pub fn series(&self, query: &str) -> Option<Vec<Value>> {
        let mut curl = Command::new("curl");
        curl.args(["--silent", "--noproxy", "*", "--data-urlencode", &format!("query={query}")]);
        let output = curl.arg(format!("http://{}/api/v1/query", self.address)).output().unwrap();
        let answer: Value = serde_json::from_slice(&output.stdout).ok()?;
        assert_ne!(answer["errorType"], "bad_data", "{query}: {answer}");
        Some(answer["data"]["result"].as_array()?.iter().map(|series| series["metric"].clone()).collect())
    }

    /// The labels of the alerts that fire, except the one that a busy machine causes by missing scrapes.
    pub fn alerts(&self) -> Option<Vec<Value>> {
        self.series(r#"sum without (alertstate) (ALERTS{alertstate="firing",alertname!="ClusterUnreachable"})"#)
    }
}

impl Drop for Prometheus {
    fn drop(&mut self) {
        // It may have ended already.
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}
