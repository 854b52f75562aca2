//! Comments in the code name rules of `docs/behaviour/` by codes such as COLO-37. Each of these rules exists, and the comment also says it in
//! words.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

/// Returns the files with this extension in a folder and the folders below it, but not build products.
pub fn files(folder: &Path, extension: &str) -> Vec<PathBuf> {
    let mut found = Vec::new();
    for entry in fs::read_dir(folder).unwrap().map(Result::unwrap) {
        let (path, name) = (entry.path(), entry.file_name());
        if entry.file_type().unwrap().is_dir() {
            if name != "target" && !name.as_encoded_bytes().starts_with(b".") {
                found.extend(files(&path, extension));
            }
        } else if path.extension().is_some_and(|found| found == extension) {
            found.push(path);
        }
    }
    found.sort();
    found
}

/// Splits a text into words; a rule code is one word.
fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|character: char| !character.is_alphanumeric() && character != '-').filter(|word| !word.is_empty())
}

/// Returns the prefix of a rule code: `COLO` for `COLO-37`.
fn prefix(word: &str) -> Option<&str> {
    let (letters, number) = word.split_once('-')?;
    // A few rules have a letter behind the number, such as RSC-91a.
    let number = number.strip_suffix(|last: char| last.is_ascii_lowercase()).unwrap_or(number);
    let is_code = !letters.is_empty()
        && letters.bytes().all(|byte| byte.is_ascii_uppercase())
        && !number.is_empty()
        && number.bytes().all(|byte| byte.is_ascii_digit());
    is_code.then_some(letters)
}

/// Returns the code of the rule that a line of a chapter defines: the line begins with the code in bold, perhaps as a list item.
fn defined(line: &str) -> Option<&str> {
    let item = line.strip_prefix("* ").or_else(|| line.strip_prefix("- ")).unwrap_or(line);
    words(item.strip_prefix("**")?).next().filter(|word| prefix(word).is_some())
}

/// Returns the codes of all rules.
fn rules(chapters: &[String]) -> BTreeSet<&str> {
    chapters.iter().flat_map(|chapter| chapter.lines()).filter_map(defined).collect()
}

/// Returns the text of each chapter.
fn chapters() -> Vec<String> {
    files(&root().join("docs/behaviour"), "md").iter().map(|path| fs::read_to_string(path).unwrap()).collect()
}

pub fn root() -> &'static Path {
    Path::new(env!("CARGO_MANIFEST_DIR")).ancestors().nth(2).unwrap()
}

/// A line number and the text of a comment there.
type CommentLine<'a> = (usize, &'a str);

/// Returns the comments of a file. Consecutive comment lines are one comment.
fn comments(source: &str) -> Vec<Vec<CommentLine<'_>>> {
    let mut comments: Vec<Vec<CommentLine>> = Vec::new();
    let mut continues = false;
    for (number, line) in (1..).zip(source.lines()) {
        let Some((code, text)) = line.split_once("//") else {
            continues = false;
            continue;
        };
        let is_whole_line = code.trim().is_empty();
        match comments.last_mut() {
            Some(comment) if continues && is_whole_line => comment.push((number, text)),
            _ => comments.push(vec![(number, text)]),
        }
        continues = is_whole_line;
    }
    comments
}

/// Fails with the problems that a check finds in the comments of the repository's code.
fn check(find: impl Fn(&[CommentLine]) -> Vec<(usize, String)>) {
    let mut problems = Vec::new();
    for path in files(root(), "rs") {
        let source = fs::read_to_string(&path).unwrap();
        let name = path.strip_prefix(root()).unwrap().display();
        let found = comments(&source).into_iter().flat_map(|comment| find(&comment));
        problems.extend(found.map(|(line, problem)| format!("{name}:{line}: {problem}")));
    }
    assert!(problems.is_empty(), "{}", problems.join("\n"));
}

#[test]
fn rules_named_in_comments_exist() {
    let chapters = chapters();
    let rules = rules(&chapters);
    let prefixes: BTreeSet<&str> = rules.iter().copied().filter_map(prefix).collect();
    assert!(prefixes.len() >= 15, "{prefixes:?}");
    check(|comment| {
        let named = comment.iter().flat_map(|&(line, text)| words(text).map(move |word| (line, word)));
        let unknown =
            named.filter(|(_, word)| prefix(word).is_some_and(|prefix| prefixes.contains(prefix)) && !rules.contains(word));
        unknown.map(|(line, code)| (line, format!("docs/behaviour has no rule {code}"))).collect()
    });
}

#[test]
fn comments_say_rules_in_words() {
    let chapters = chapters();
    let rules = rules(&chapters);
    check(|comment| {
        let (codes, others): (Vec<&str>, Vec<&str>) =
            comment.iter().flat_map(|&(_, text)| words(text)).partition(|word| rules.contains(word));
        let line = comment.first().map_or(0, |&(line, _)| line);
        (!codes.is_empty() && others.len() < 2).then(|| (line, format!("{} needs words", codes.join(", ")))).into_iter().collect()
    });
}

/// The comments of test functions, and the descriptions of drills.
fn descriptions_of_tests() -> Vec<String> {
    let mut descriptions = Vec::new();
    for path in files(root(), "rs") {
        let source = fs::read_to_string(path).unwrap();
        let lines: Vec<&str> = source.lines().collect();
        let is_test = |line: usize| lines.get(line).is_some_and(|line| line.trim().starts_with("#[") && line.contains("test"));
        let of_tests = comments(&source).into_iter().filter(|comment| comment.last().is_some_and(|&(line, _)| is_test(line)));
        descriptions.extend(of_tests.flatten().map(|(_, text)| text.to_owned()));
    }
    for path in ["tests/drills/cases", "tests/machines/cases"].iter().flat_map(|folder| files(&root().join(folder), "py")) {
        descriptions.extend(fs::read_to_string(path).unwrap().split(r#"""""#).nth(1).map(str::to_owned));
    }
    descriptions
}

#[test]
fn each_rule_of_the_daemon_has_a_test() {
    let (chapters, descriptions) = (chapters(), descriptions_of_tests());
    let named: BTreeSet<&str> = descriptions.iter().flat_map(|text| words(text)).collect();
    let of_daemon =
        rules(&chapters).into_iter().filter(|rule| matches!(prefix(rule), Some("NODE" | "STON" | "EXEC" | "ATTR" | "PG")));
    assert_eq!(of_daemon.filter(|rule| !named.contains(rule)).collect::<Vec<_>>(), [""; 0]);
}
