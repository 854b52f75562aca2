//! Hides secrets in the lines that a message quotes from a configuration.
//!
//! Messages are often about texts that can't be parsed, so this looks only for `NAME=VALUE`, which XML and the crm language share.

use std::ops::Range;

use rustc_hash::FxHashSet;

use super::embedded::path_of_url;
use super::{HIDDEN_VALUE, RECORDED_MARKS, SecretNames};

/// A configuration in XML or in the crm language, from which messages quote.
#[derive(Debug)]
pub struct SourceText<'t> {
    text: &'t str,
    /// Where the secrets are, in order.
    secrets: Vec<Range<usize>>,
}

/// A `NAME=VALUE`.
struct Pair<'t> {
    name: &'t str,
    /// Without its quotation marks.
    value: Range<usize>,
    /// The number of the XML tag that it is in.
    tag: Option<usize>,
}

impl<'t> SourceText<'t> {
    /// Finds the secrets of a text.
    #[must_use]
    pub fn new(text: &'t str) -> Self {
        let pairs = pairs(text);
        let value = |pair: &Pair<'_>| text.get(pair.value.clone()).unwrap_or_default();
        let marks = pairs.iter().filter(|pair| pair.name == RECORDED_MARKS).map(value);
        let names = marks.fold(SecretNames::default(), SecretNames::with_recorded);
        // A document has few different names, and the test of each takes a while.
        let distinct = FxHashSet::from_iter(pairs.iter().map(|pair| if pair.name == "name" { value(pair) } else { pair.name }));
        let hidden = FxHashSet::from_iter(distinct.into_iter().chain(["name"]).filter(|name| names.hides(name)));
        let mut secrets = Vec::new();
        for tag in pairs.chunk_by(|one, next| one.tag.is_some() && one.tag == next.tag) {
            let names_secret = tag.iter().any(|pair| pair.name == "name" && hidden.contains(value(pair)));
            for pair in tag {
                if hidden.contains(pair.name) || names_secret && pair.name == "value" {
                    secrets.push(pair.value.clone());
                } else {
                    let (start, places) = (pair.value.start, names.parts_of(pair.name, value(pair)));
                    secrets.extend(places.into_iter().map(|place| start + place.start..start + place.end));
                }
            }
        }
        secrets.extend(paths_of_recipients(text));
        secrets.sort_by_key(|secret| secret.start);
        // A password in the query of a URL is part of its path.
        secrets.dedup_by(|next, last| {
            let overlaps = next.start < last.end;
            if overlaps {
                last.end = last.end.max(next.end);
            }
            overlaps
        });
        Self { text, secrets }
    }

    /// The whole text, with its secrets.
    #[must_use]
    pub fn original(&self) -> &'t str {
        self.text
    }

    /// A part of the text with stars for its secrets. It has the same number of lines.
    #[must_use]
    pub fn quote(&self, part: Range<usize>) -> String {
        let piece = |range: Range<usize>| self.text.get(range).unwrap_or_default();
        let first = self.secrets.partition_point(|secret| secret.end <= part.start);
        let (mut quoted, mut done) = (String::new(), part.start);
        for secret in self.secrets.iter().skip(first).take_while(|secret| secret.start < part.end) {
            let hidden = secret.start.max(done)..secret.end.min(part.end);
            if hidden.is_empty() {
                continue;
            }
            quoted.extend([piece(done..hidden.start), HIDDEN_VALUE]);
            done = hidden.end;
            quoted.extend(piece(hidden).matches('\n'));
        }
        quoted + piece(done..part.end)
    }
}

/// The paths in `to URL` and in `<recipient value="URL">`.
fn paths_of_recipients(text: &str) -> Vec<Range<usize>> {
    let (mut paths, mut end) = (Vec::new(), 0);
    let mut is_recipient = false;
    for word in text.split_inclusive(|sign: char| sign.is_whitespace() || "\"'>".contains(sign)) {
        let start = end;
        end += word.len();
        let word = word.trim_end_matches(|sign: char| sign.is_whitespace() || "\"'>".contains(sign));
        if word.contains("://") {
            let skipped = if word.starts_with("value=") { "value=".len() } else { 0 };
            let path = path_of_url(&word[skipped..]).filter(|_| is_recipient);
            paths.extend(path.map(|path| start + skipped + path.start..start + skipped + path.end));
        } else if word == "to" || word.ends_with("<recipient") {
            is_recipient = true;
        } else if word.contains('<') || word == "params" {
            is_recipient = false;
        }
    }
    paths
}

fn pairs(text: &str) -> Vec<Pair<'_>> {
    let (mut pairs, mut tag, mut done) = (Vec::new(), None, 0);
    for (position, sign) in text.match_indices(['=', '<', '>']) {
        // A sign in a value has no meaning.
        let Some(before) = text.get(done..position) else { continue };
        done = position + 1;
        if sign != "=" {
            tag = (sign == "<").then_some(position);
            continue;
        }
        let before = before.trim_end();
        let rest = before.trim_end_matches(|letter: char| letter.is_alphanumeric() || "_-.".contains(letter));
        let name = before.get(rest.len()..).unwrap_or_default();
        let after = text.get(done..).unwrap_or_default();
        let skipped = after.trim_start_matches([' ', '\t']);
        // `a= b=c` has an empty value, but `a = b` is a typing error.
        let has_empty_value = skipped.len() < after.len()
            && skipped.split([' ', '\n', '"', '\'']).next().is_some_and(|word| word.trim_end_matches('=').contains('='));
        if has_empty_value {
            continue;
        }
        let start = text.len() - skipped.len();
        let length = value_length(skipped, rest.chars().next_back().filter(|letter| matches!(letter, '"' | '\'')), tag.is_some());
        let value = skipped.get(..length).unwrap_or_default();
        let is_quoted = length > 1 && ['"', '\''].into_iter().any(|mark| value.starts_with(mark) && value.ends_with(mark));
        let is_open = !is_quoted && value.starts_with(['"', '\'']) && !SecretNames::default().hides(name) && name != "value";
        // A forgotten quotation mark must not swallow the password behind it.
        if is_open {
            continue;
        }
        done = start + length;
        pairs.push(Pair { name, value: start + usize::from(is_quoted)..done - usize::from(is_quoted), tag });
    }
    pairs
}

/// The length of the value at the start of a text. `quote` is a quotation mark that was opened before the name.
fn value_length(text: &str, mut quote: Option<char>, is_xml: bool) -> usize {
    let mut letters = text.char_indices();
    while let Some((position, letter)) = letters.next() {
        match (quote, letter) {
            (Some(mark), _) if letter == mark && is_xml => return position + 1,
            (Some(mark), _) if letter == mark => quote = None,
            (None, '"' | '\'') => quote = Some(letter),
            (_, '\\') if !is_xml && (quote != Some('\'') || letters.as_str().starts_with('\n')) => {
                letters.next();
            }
            (None, ' ' | '\t' | '\u{a0}' | '\r' | '\n') => return position,
            (Some(_), '\n') if !is_xml => return position,
            _ => {}
        }
    }
    text.len()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn secrets_are_hidden_however_they_are_written() {
        for (text, quoted) in [
            ("params password=hush ip=1", "params password=****** ip=1"),
            (r#"passwd="h \" ä" ip=1"#, r#"passwd="******" ip=1"#),
            ("'passwd=a b' ip=1", "'passwd=****** ip=1"),
            ("token = hush ip= passwd=hush", "token = ****** ip= passwd=******"),
            ("passwd='a \\\nb' ip=1", "passwd='******\n' ip=1"),
            ("passwd=\"open end\nnode a", "passwd=******\nnode a"),
            ("ip=\"open passwd=hush", "ip=\"open passwd=******"),
            (
                r#"<p value="a>b\" name="passwd"/><p name="ip" value="1"/>"#,
                r#"<p value="******" name="passwd"/><p name="ip" value="1"/>"#,
            ),
            (
                "<p name='pin' value='1'/><o op-secure-params=' pin '/>",
                "<p name='pin' value='******'/><o op-secure-params=' pin '/>",
            ),
        ] {
            assert_eq!(SourceText::new(text).quote(0..text.len()), quoted);
        }
    }

    #[test]
    fn a_part_of_a_secret_is_hidden_too() {
        let source = SourceText::new("passwd=hush ip=1");
        assert_eq!([source.quote(0..9), source.quote(9..16)], ["passwd=******", "****** ip=1"]);
    }
}
