//! Finds secrets inside a text, such as a connection string, a URL or a line of a log.

use std::ops::Range;

use super::{Secrecy, SecretNames};

impl SecretNames {
    /// The places of the values of `password=…`, `"password": …` and `--password …`, and of the passwords in
    /// `scheme://user:password@host`, `-u user:password` and `mysql -ppassword`.
    pub(crate) fn embedded_in(&self, text: &str) -> Vec<Range<usize>> {
        let is_of_name = |sign: char| sign.is_ascii_alphanumeric() || "_-".contains(sign);
        let assignments = text.match_indices(['=', ':', ' ']).filter_map(|(at, separator)| {
            let name = text[..at].trim_end_matches(['"', '\'']).rsplit(|sign| !is_of_name(sign)).next()?;
            let spaces = if separator == "=" { 0 } else { text[at + 1..].bytes().take_while(|&byte| byte == b' ').count() };
            let value = (self.is_secret(name) && (separator != " " || name.starts_with("--")))
                .then(|| value_at(text, at + 1 + spaces))?;
            // Corosync's token is a time.
            (name != "token" || !text[value.clone()].bytes().all(|byte| byte.is_ascii_digit())).then_some(value)
        });
        let urls = text.match_indices("://").filter_map(|(at, mark)| {
            let begin = at + mark.len();
            let authority = text[begin..].split(|sign: char| sign == '/' || sign.is_whitespace()).next()?;
            let end = authority.rfind('@')?;
            Some(begin + authority[..end].find(':')? + 1..begin + end)
        });
        let logins = [" -u ", " --user ", " --user="].into_iter().flat_map(|option| text.match_indices(option)).filter_map(
            |(at, option)| {
                let login = value_at(text, at + option.len());
                Some(login.start + text[login.clone()].find(':')? + 1..login.end)
            },
        );
        // Other programs take a port behind -p.
        let of_mysql = text.match_indices(" -p").filter_map(|(at, option)| {
            let line = text[..at].rsplit('\n').next()?;
            (line.contains("mysql") || line.contains("mariadb")).then(|| value_at(text, at + option.len()))
        });
        assignments.chain(urls).chain(logins).chain(of_mysql).filter(|place| !place.is_empty()).collect()
    }

    /// A text with stars in those places.
    #[cfg(feature = "configure")]
    pub(crate) fn without_embedded(&self, text: &str) -> String {
        let mut places = self.embedded_in(text);
        // A support bundle has its own masks, which tell different secrets apart.
        places.retain(|place| !text[place.start..].starts_with(super::NUMBERED_MASK));
        places.sort_by_key(|place| place.start);
        let (mut hidden, mut done) = (String::new(), 0);
        for place in places {
            if place.start >= done {
                hidden.extend([&text[done..place.start], super::HIDDEN_VALUE]);
            }
            done = done.max(place.end);
        }
        hidden + &text[done..]
    }

    /// Whether the value of this parameter is a secret itself, and not only where one comes from.
    pub(crate) fn is_secret(&self, name: &str) -> bool {
        self.secrecy(name) == Secrecy::Secret
    }
}

/// The value that begins at a position, without its quotes.
fn value_at(text: &str, begin: usize) -> Range<usize> {
    let quote = text[begin..].chars().next().filter(|sign| matches!(sign, '"' | '\''));
    let begin = begin + usize::from(quote.is_some());
    let is_end = |sign: char| match quote {
        Some(quote) => sign == quote || sign == '\n',
        None => sign.is_whitespace() || ",;&\"'".contains(sign),
    };
    begin..text[begin..].find(is_end).map_or(text.len(), |length| begin + length)
}
