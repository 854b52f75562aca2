//! Forms whose fields depend on the page.

use serde::Deserialize;

use crate::access::WithToken;
use crate::session::Secret;

/// The fields of a form, in their order.
#[derive(Debug, Deserialize)]
#[serde(from = "Vec<(String, String)>")]
pub(crate) struct Fields {
    token: Secret,
    fields: Vec<(String, String)>,
}

impl From<Vec<(String, String)>> for Fields {
    fn from(fields: Vec<(String, String)>) -> Self {
        let token = fields.iter().find(|(name, _)| name == "token").map(|(_, token)| Secret::of(token));
        Self { token: token.unwrap_or_else(|| Secret::of("")), fields }
    }
}

impl WithToken for Fields {
    fn token(&self) -> &Secret {
        &self.token
    }
}

impl Fields {
    /// The value of a field. It is empty if there is no such field.
    pub(crate) fn get(&self, name: &str) -> &str {
        self.fields.iter().find(|(at, _)| at == name).map(|(_, value)| as_meant(name, value)).unwrap_or_default()
    }

    /// The fields whose names begin with a prefix, without it.
    pub(crate) fn with_prefix(&self, prefix: &str) -> impl Iterator<Item = (&str, &str)> {
        self.fields.iter().filter_map(move |(name, value)| Some((name.strip_prefix(prefix)?, as_meant(name, value))))
    }
}

/// Spaces around a value are a slip of the user, except in a password. There the user could not see that they are gone.
fn as_meant<'v>(name: &str, value: &'v str) -> &'v str {
    if pengine::agent::SecretNames::default().hides(name) { value } else { value.trim() }
}

/// Tells the user that somebody else has given a field this value while the form was open.
pub(crate) fn contested(label: &str, value: &str) -> String {
    let theirs = if value.is_empty() { "emptied" } else { &format!("set '{value}' in") };
    format!("Somebody else has {theirs} “{label}” meanwhile. Send the form again to use your value.")
}

#[cfg(test)]
mod tests {
    #[test]
    fn only_passwords_keep_the_spaces_around_them() {
        assert_eq!(["p:passwd", "password", "p:ip"].map(|name| super::as_meant(name, " x y ")), [" x y ", " x y ", "x y"]);
    }
}
