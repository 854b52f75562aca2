//! Finds secrets inside a text by their form, such as in a connection string, a URL, a command line or a line of a log.
//!
//! Where the end of a secret is in doubt, the longer reading counts.

use std::borrow::Cow;
use std::ops::Range;

use super::{HIDDEN_VALUE, NUMBERED_MASK, Secrecy, SecretNames, masked};

/// Parts of the names of programs, and their short option for a password. Other programs take a port or a path there.
const SHORT_OPTIONS: [(&[&str], &str); 6] = [
    (&["sshpass", "mongo", "hdbsql", "fence_", " login ", "rabbitmqadmin"], " -p"),
    (&["ipmitool", "sqlcmd", "isql", "mosquitto"], " -P"),
    (&["ipmitool"], " -k"),
    (&["ipmitool"], " -y"),
    (&["redis-cli", "valkey-cli"], " -a"),
    (&["ldap"], " -w"),
];
/// These take the password only if it is joined to `-p`.
const MYSQL: [&str; 2] = ["mysql", "mariadb"];
/// Options that take `user:password`, or Samba's `user%password`.
const LOGIN_OPTIONS: [(&str, char); 5] = [("-u ", ':'), ("--user ", ':'), ("--user=", ':'), ("-U ", '%'), ("--user=", '%')];
/// Words of SQL, HTTP and the console's login link that a secret follows, in lower case.
const PHRASES: [&str; 5] = ["/enter?key=", "identified by ", "authorization: bearer ", "authorization: basic ", "requirepass "];
/// The ways to write a quotation mark: in a quoted text, in XML, and as it is.
const QUOTES: [&str; 5] = ["\\\"", "&quot;", "&apos;", "\"", "'"];

impl SecretNames {
    /// The places of the secrets in a text, in order and without overlaps.
    pub(crate) fn embedded_in(&self, text: &str) -> Vec<Range<usize>> {
        let (mut places, mut start) = (Vec::<Range<usize>>::new(), 0);
        // Most values of parameters are a single name, number or path.
        if text.bytes().all(|byte| is_of_name(byte) || byte == b'/') {
            return places;
        }
        for line in text.split('\n') {
            let mut found = self.named_in(line);
            found.extend(in_urls(line).chain(in_logins(line)).chain(after_marks(line)));
            found.retain(|place| !place.is_empty() && !is_masked(&line[place.start..]));
            found.sort_by_key(|place| place.start);
            for place in found.into_iter().map(|place| start + place.start..start + place.end) {
                match places.last_mut() {
                    Some(last) if place.start < last.end => last.end = last.end.max(place.end),
                    _ => places.push(place),
                }
            }
            start += line.len() + 1;
        }
        places
    }

    /// A text with stars for whatever has the form of a secret.
    #[doc(hidden)]
    #[must_use]
    pub fn without_embedded<'t>(&self, text: &'t str) -> Cow<'t, str> {
        with_stars(text, self.embedded_in(text))
    }

    /// Whether the value of this parameter is a secret itself, and not only where one comes from.
    pub(crate) fn is_secret(&self, name: &str) -> bool {
        self.secrecy(name) == Secrecy::Secret
    }

    /// The values that follow the name of a secret.
    fn named_in(&self, line: &str) -> Vec<Range<usize>> {
        let (mut places, mut done) = (Vec::new(), 0);
        while let Some(start) = line[done..].bytes().position(is_of_name).map(|skipped| done + skipped) {
            done = line[start..].bytes().position(|byte| !is_of_name(byte)).map_or(line.len(), |length| start + length);
            let name = &line[start..done];
            let Some(value) = value_of_name(line, start..done, || self.is_secret(name.trim_start_matches('-'))) else { continue };
            // Corosync's token is a time, and the shell's PWD is a directory.
            let is_harmless = name == "token" && line[value.clone()].bytes().all(|byte| byte.is_ascii_digit())
                || name.ends_with("PWD") && line[value.clone()].starts_with('/');
            if !is_harmless {
                done = value.end;
                places.push(value);
            }
        }
        places
    }
}

/// A text with stars in some places.
pub(super) fn with_stars(text: &str, places: Vec<Range<usize>>) -> Cow<'_, str> {
    if places.is_empty() {
        text.into()
    } else {
        masked(text, places.into_iter().map(|place| (place, HIDDEN_VALUE)).collect()).into()
    }
}

/// The secrets in some places of a text, to look for in other texts. `a;b` may also be the secret `a` and the next setting.
pub(crate) fn readings(text: &str, places: Vec<Range<usize>>) -> Vec<&str> {
    let mut found = Vec::new();
    for secret in places.into_iter().map(|place| &text[place]) {
        found.push(secret);
        found.extend(secret.match_indices([',', ';', '&', '@', ' ']).take(4).map(|(end, _)| &secret[..end]));
    }
    found
}

/// All that follows the host, if a text is a URL.
pub(super) fn path_of_url(text: &str) -> Option<Range<usize>> {
    let (scheme, rest) = text.split_once("://")?;
    let begin = text.len() - rest.len() + rest.find(['/', '?'])? + 1;
    let is_url = scheme.trim_start().bytes().all(|byte| is_of_name(byte) || byte == b'+');
    (is_url && begin < text.len() && !is_masked(&text[begin..])).then_some(begin..text.len())
}

fn is_of_name(byte: u8) -> bool {
    byte.is_ascii_alphanumeric() || matches!(byte, b'_' | b'-' | b'.')
}

/// Like [`str::match_indices`]. Each line of the log is searched, and `contains` rules most of them out at a fraction of the cost.
fn occurrences<'t>(text: &'t str, mark: &'t str) -> impl Iterator<Item = (usize, &'t str)> {
    text.contains(mark).then(|| text.match_indices(mark)).into_iter().flatten()
}

/// A support bundle has its own masks, which tell different secrets apart.
fn is_masked(text: &str) -> bool {
    let after_stars = text.strip_prefix(HIDDEN_VALUE);
    text.starts_with(NUMBERED_MASK) || after_stars.is_some_and(|rest| rest.is_empty() || rest.starts_with(['"', '\'', '@']))
}

fn quote_at(text: &str) -> Option<&'static str> {
    QUOTES.into_iter().find(|quote| text.starts_with(quote))
}

/// The value in `name=value`, `name: value`, `--name value`, `NAME 'value'` and XML's `"name" value="value"`.
fn value_of_name(line: &str, name: Range<usize>, is_secret: impl FnOnce() -> bool) -> Option<Range<usize>> {
    let (before, after) = (&line[..name.start], &line[name.end..]);
    let closing = quote_at(after).unwrap_or_default();
    let after = &after[closing.len()..];
    let (rest, is_option) = (after.trim_start(), line[name.clone()].starts_with('-'));
    let is_spaced = rest.len() < after.len();
    let value = if let Some(value) = rest.strip_prefix("=>").filter(|value| value.starts_with([' ', '"', '\''])) {
        value.trim_start()
    } else if let Some(value) = rest.strip_prefix('=') {
        // `a= b` has an empty value.
        if is_spaced { value.trim_start() } else { value }
    } else if let Some(value) = rest.strip_prefix(':') {
        // An error may follow the path of a file, and a number the name of a cloned resource.
        let digits = value.bytes().take_while(u8::is_ascii_digit).count();
        let is_instance = (1..4).contains(&digits) && !value[digits..].starts_with(char::is_alphabetic);
        if before.ends_with('/') || is_instance {
            return None;
        }
        value.trim_start()
    } else if let Some(value) = rest.strip_prefix("value=").filter(|_| !closing.is_empty()) {
        value
    } else if is_option && (is_spaced || !closing.is_empty()) {
        Some(rest.trim_start_matches([',', ' '])).filter(|value| !value.starts_with("--"))?
    } else if is_spaced && closing.is_empty() && rest.starts_with('\'') && line[name].eq_ignore_ascii_case("password") {
        rest
    } else {
        return None;
    };
    is_secret().then(|| value_at(line, line.len() - value.len(), closing.is_empty().then_some(before)))
}

/// The value that begins at a position, without its quotation marks. If the text before its name ends with a quotation mark, as in
/// `-e "PASSWORD=a b"`, the value lasts until the next one.
fn value_at(line: &str, begin: usize, before_name: Option<&str>) -> Range<usize> {
    let text = &line[begin..];
    let around = before_name.and_then(|before| QUOTES.into_iter().find(|quote| before.ends_with(quote)));
    let (begin, quote) = match quote_at(text) {
        Some(quote) => (begin + quote.len(), Some(quote)),
        None if text.starts_with('{') && text.contains('}') => (begin + 1, Some("}")),
        None => (begin, around),
    };
    let text = &line[begin..];
    let quoted = quote.map_or(0, |quote| length_until(text, |rest| rest.starts_with(quote)));
    let after = &text[(quoted + quote.map_or(0, str::len)).min(text.len())..];
    // A shell joins `'it'\''s'` to one word.
    if quote.is_some() && !after.trim_start_matches(['\'', '"']).starts_with(|sign: char| sign.is_alphanumeric() || sign == '\\')
    {
        return begin..begin + quoted;
    }
    let end = line.len() - after.len() + word_length(after);
    // The word may end a longer text in quotation marks.
    let word = &line[begin..end];
    let bare = word.trim_end_matches([',', ')', ']', '}', '/', '>']);
    let inner = QUOTES.into_iter().fold(bare, |word, quote| word.trim_end_matches(quote));
    begin..if inner.len() < bare.len() { begin + inner.len() } else { end }
}

/// The length of a shell's word. A quotation mark that no other one closes is an ordinary character.
fn word_length(text: &str) -> usize {
    let mut length = 0;
    loop {
        length +=
            length_until(&text[length..], |rest| rest.starts_with(|sign: char| sign.is_whitespace() || "'\"".contains(sign)));
        let Some(quote) = text[length..].chars().next().filter(|sign| !sign.is_whitespace()) else { return length };
        length += 1;
        if text[length..].starts_with(char::is_alphanumeric) {
            length += text[length..].find(quote).map_or(0, |inner| inner + 1);
        }
    }
}

/// The length of a text up to an end that no backslash escapes.
fn length_until(text: &str, is_end: impl Fn(&str) -> bool) -> usize {
    let mut signs = text.char_indices();
    while let Some((position, sign)) = signs.next() {
        if is_end(&text[position..]) {
            return position;
        }
        if sign == '\\' {
            signs.next();
        }
    }
    text.len()
}

/// The passwords in `scheme://user:password@host`. People often don't escape the `/` and `@` in them.
fn in_urls(line: &str) -> impl Iterator<Item = Range<usize>> {
    occurrences(line, "://").filter_map(|(position, mark)| {
        let begin = position + mark.len();
        let url = line[begin..].split(mark).next()?.split(char::is_whitespace).next()?;
        let (user, password) = url[..url.rfind('@')?].split_once(':')?;
        let is_port = password.split_once('/').is_some_and(|(port, _)| port.parse::<u16>().is_ok());
        let begin = begin + user.len() + 1;
        (!is_port && !user.contains(['/', '['])).then_some(begin..begin + password.len())
    })
}

fn in_logins(line: &str) -> impl Iterator<Item = Range<usize>> {
    LOGIN_OPTIONS.into_iter().flat_map(move |(option, separator)| {
        let options = occurrences(line, option).filter(|(position, _)| !line[..*position].ends_with(char::is_alphanumeric));
        options.filter_map(move |(position, _)| {
            let login = value_at(line, position + option.len(), None);
            let (user, password) = line[login.clone()].split_once(separator)?;
            // Containers take `--user 1000:1000`.
            let is_group = user.parse::<u32>().is_ok() && password.parse::<u32>().is_ok();
            (!is_group).then_some(login.end - password.len()..login.end)
        })
    })
}

/// The values that follow a phrase, or the short option of a known program.
fn after_marks(line: &str) -> Vec<Range<usize>> {
    let lower = line.to_ascii_lowercase();
    let ends = |text: &str, mark: &str, from: usize| -> Vec<usize> {
        occurrences(&text[from..], mark).map(|(position, _)| from + position + mark.len()).collect()
    };
    let first = |programs: &[&str]| programs.iter().filter_map(|program| line.find(program)).min();
    let mut spaced: Vec<usize> = PHRASES.into_iter().flat_map(|phrase| ends(&lower, phrase, 0)).collect();
    for (programs, option) in SHORT_OPTIONS.into_iter().filter(|(_, option)| line.contains(option)) {
        spaced.extend(first(programs).into_iter().flat_map(|from| ends(line, option, from)));
    }
    let mut places: Vec<_> =
        spaced.into_iter().map(|end| value_at(line, line.len() - line[end..].trim_start().len(), None)).collect();
    if line.contains("-p")
        && let Some(from) = first(&MYSQL)
    {
        for end in [" -p", " '-p", " \"-p"].into_iter().flat_map(|option| ends(line, option, from)) {
            places.push(value_at(line, end, Some(&line[..end - "-p".len()])));
        }
    }
    places
}

#[cfg(test)]
mod tests {
    use super::*;

    /// In each form, the secret is between `«` and `»`.
    const FORMS: &str = r#"
        -e MYSQL_ROOT_PASSWORD=«half,tail» -e A=b
        --env=DB_PASS=«a;b&c» next
        -e "PGPASSWORD=«two words»" -e 'MYSQL_PWD=«two words»' next
        password="«a \" b»" secret='«a "b»' token=«a\ b» next
        password='«it'\''s long»' next
        password=«it's» next
        sh -c "app --password=«abc»" next
        app --password  «abc» --db-pass '«a b»' -storepass «abc» -Ddb.password=«abc»
        ["--password", "«a b»"]
        {"password": "«a»", "apikey":"«b»"} secret: «c» password = «d» :password => '«e»'
        reason="password=\"«a b»\"" password=&quot;«a b»&quot;
        Server=db;Pwd={«a b»};Port=1
        <nvpair name="passwd" value="«a b»"/>
        Open http://127.0.0.1:7630/enter?key=«abc»
        RABBITMQ_ERLANG_COOKIE=«abc» SSHPASS=«abc»
        db://ann:«a,b;c&d»@oak/shop,db://bob:«p@s/s»@elm redis://:«abc»@oak
        https://oak/?user=ann&token=«abc&x=1»
        curl -u ann:«abc» --user 'ann:«a b»' ; smbclient -U ann%«abc»
        mysql -u root -p«abc» '-p«a b»' -p'«a b»' -p shop
        sshpass -p «abc» ipmitool -P«abc» redis-cli -a «abc»
        CREATE USER ann IDENTIFIED BY '«a b»'; ALTER ROLE ann PASSWORD '«a b»'
        curl -H 'Authorization: Bearer «abc»' é=
        ssh -p22 --user 1000:1000 token: 3000 PWD=/root bypass=1 password= a --no-password --host b
        http://oak:80/a@b the password is wrong, and /etc/passwd: No such file; secret-db:0_start_0 password_file=/a"#;

    #[test]
    fn secrets_are_found_in_the_forms_that_people_write() {
        let names = SecretNames::default();
        for form in FORMS.lines() {
            let expected: Vec<&str> =
                form.split(['«', '»']).enumerate().map(|(part, text)| [text, HIDDEN_VALUE][part % 2]).collect();
            let (text, expected) = (form.replace(['«', '»'], ""), expected.concat());
            assert_eq!(names.without_embedded(&text), expected);
            assert_eq!(names.without_embedded(&expected), expected, "a second masking changes nothing");
        }
    }

    #[test]
    fn a_text_may_be_cut_anywhere() {
        for form in FORMS.lines() {
            for (before, after) in form.char_indices().map(|(position, _)| form.split_at(position)) {
                for text in [before, after] {
                    assert!(SecretNames::default().embedded_in(text).into_iter().all(|place| text.get(place).is_some()));
                }
            }
        }
    }
}
