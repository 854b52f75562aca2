//! The name of the cluster, so that nobody takes it for another one.

use std::sync::{Arc, Mutex, PoisonError};

use pengine::Cib;
use pengine::cib::ElementRef;

/// The option `cluster-name`, as soon as it is known. All pages show it.
#[derive(Debug, Clone, Default)]
pub(crate) struct ClusterName(Arc<Mutex<Option<String>>>);

impl ClusterName {
    /// The name, if the cluster has one.
    pub(crate) fn get(&self) -> Option<String> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner).clone()
    }

    /// Takes the name from a configuration.
    pub(crate) fn learn(&self, cib: &Cib) {
        let options = cib.section("crm_config").into_iter().flat_map(ElementRef::descendants);
        let mut names =
            options.filter(|option| option.attr("name") == Some("cluster-name")).filter_map(|name| name.attr("value"));
        let name = names.next().filter(|name| !name.is_empty()).map(str::to_owned);
        *self.0.lock().unwrap_or_else(PoisonError::into_inner) = name;
    }
}
