//! Shows the sections as an HTML page.

use std::fmt::Write;

use crate::cib::Escaped;

const HEAD: &str = "<!DOCTYPE html>
<html lang=\"en\">
<head>
<title>Cluster Status</title>
<meta charset=\"utf-8\">
";

/// Converts text output to HTML. Lines without indentation are headings, and each level of a list is indented by two spaces.
pub(super) fn page(text: &str, refresh: Option<u64>) -> String {
    let mut page = HEAD.to_owned();
    // Writing into a string can't fail.
    if let Some(seconds) = refresh {
        let _ = writeln!(page, "<meta http-equiv=\"refresh\" content=\"{seconds}\">");
    }
    page += "</head>\n<body>\n";
    let mut depth = 0;
    let mut go_to = |page: &mut String, next: usize| {
        (depth..next).for_each(|_| page.push_str("<ul>\n"));
        (next..depth).for_each(|_| page.push_str("</ul>\n"));
        depth = next;
    };
    for line in text.lines().filter(|line| !line.is_empty()) {
        let content = line.trim_start();
        let indentation = line.len() - content.len();
        match content.strip_prefix("* ").filter(|_| indentation > 0) {
            Some(item) => {
                go_to(&mut page, indentation / 2);
                let _ = writeln!(page, "<li>{}</li>", Escaped(item.trim_end()));
            }
            None => {
                go_to(&mut page, 0);
                let tag = if content.ends_with(':') { "h2" } else { "p" };
                let _ = writeln!(page, "<{tag}>{}</{tag}>", Escaped(content.trim_end_matches(':')));
            }
        }
    }
    go_to(&mut page, 0);
    page + "</body>\n</html>\n"
}

#[cfg(test)]
mod tests {
    #[test]
    fn lists_stay_nested_and_nothing_is_markup() {
        let page = super::page("Node List:\n  * a <b>:\n    * c\n  * d\n", Some(15));
        let expected = "<h2>Node List</h2>\n<ul>\n<li>a &lt;b&gt;:</li>\n<ul>\n<li>c</li>\n</ul>\n<li>d</li>\n</ul>\n";
        assert!(page.contains(expected) && page.contains("content=\"15\""), "{page}");
    }
}
