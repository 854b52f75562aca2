//! Hides secrets in what an agent prints.

use std::cmp::Reverse;

use super::{HIDDEN_VALUE, Secrecy, SecretNames};

/// The length of the shortest password that is taken from inside a value.
const SHORTEST_EMBEDDED: usize = 4;

/// The secret values among the parameters of a call.
#[derive(Clone, Debug, Default)]
pub struct SecretValues(Vec<String>);

impl SecretValues {
    /// Finds them by the names of the parameters, and inside values such as URLs.
    #[must_use]
    pub fn of<'p>(parameters: impl IntoIterator<Item = (&'p String, &'p String)>, names: &SecretNames) -> Self {
        let secrets = parameters.into_iter().flat_map(|(name, value)| {
            // A few letters of a URL would also match ordinary words.
            let embedded = names.secrets_in(value).into_iter().filter(|secret| secret.len() >= SHORTEST_EMBEDDED);
            embedded.chain((names.secrecy(name) == Secrecy::Secret).then_some(value.as_str()))
        });
        // Logs are handled line by line.
        let lines = secrets.flat_map(str::lines).map(str::trim).filter(|line| !line.is_empty());
        let mut lines: Vec<String> = lines.map(str::to_owned).collect();
        // A secret may be part of another one, so long ones are replaced first.
        lines.sort_by_key(|line| Reverse(line.len()));
        Self(lines)
    }

    /// Whether the call has no secrets.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Replaces these secrets in a text, and whatever else has the form of one. Do this before the text is shortened or filtered, or a part of a secret may remain.
    #[must_use]
    pub fn hide(&self, text: &str) -> String {
        let text = self.0.iter().fold(text.to_owned(), |text, secret| text.replace(secret, HIDDEN_VALUE));
        SecretNames::default().without_embedded(&text).into_owned()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_password_inside_a_parameter_is_hidden() {
        let (name, url) = ("url".to_owned(), "db://app:hunter2@oak".to_owned());
        let secrets = SecretValues::of([(&name, &url)], &SecretNames::default());
        assert_eq!(secrets.hide(&format!("can't reach {url}")), "can't reach db://app:******@oak");
        assert_eq!(secrets.hide("hunter2 or --password other"), "****** or --password ******");
    }
}
