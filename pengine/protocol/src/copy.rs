//! The variables by which a user of Pacemaker's tools chooses a copy of the CIB over the running cluster.

/// The name of such a variable that is set. A program that can't work on the copy must then leave the cluster as it is.
#[must_use]
pub fn copy_variable() -> Option<&'static str> {
    ["CIB_shadow", "CIB_file"].into_iter().find(|name| std::env::var_os(name).is_some_and(|value| !value.is_empty()))
}
