//! Wraps descriptions to the width of a page.

/// A line of at least this length goes on in the next one. A shorter line ends where its author ended it, as in a list.
const FULL_LINE: usize = 50;

/// Wraps a text, and begins each line with `indent` spaces. Empty lines between paragraphs stay.
pub(super) fn wrap(text: &str, indent: usize, width: usize) -> String {
    let mut wrapped = String::new();
    let mut paragraph = String::new();
    let mut continues = false;
    for line in text.lines().map(str::trim_end) {
        let is_new = line.is_empty() || line.starts_with([' ', '\t', '-', '*']);
        if is_new || !continues {
            write_paragraph(&mut wrapped, &paragraph, indent, width);
            paragraph.clear();
        }
        if line.is_empty() && !wrapped.is_empty() && !wrapped.ends_with("\n\n") {
            wrapped.push('\n');
        }
        if !paragraph.is_empty() {
            paragraph.push(' ');
        }
        paragraph.push_str(line);
        continues = line.chars().count() >= FULL_LINE;
    }
    write_paragraph(&mut wrapped, &paragraph, indent, width);
    wrapped.truncate(wrapped.trim_end().len());
    wrapped + "\n"
}

/// Writes a paragraph. Its own indentation applies to all of its lines.
fn write_paragraph(out: &mut String, paragraph: &str, indent: usize, width: usize) {
    let own = paragraph.len() - paragraph.trim_start().len();
    let margin = " ".repeat(indent + own.min(width / 4));
    let mut column = 0;
    for word in paragraph.split_whitespace() {
        let length = word.chars().count();
        if column == 0 || column + 1 + length > width {
            if column > 0 {
                out.push('\n');
            }
            out.push_str(&margin);
            column = margin.len();
        } else {
            out.push(' ');
            column += 1;
        }
        out.push_str(word);
        column += length;
    }
    if column > 0 {
        out.push('\n');
    }
}

/// Breaks the lines that need more than three rows of a terminal. Shorter ones stay whole, so that `grep` finds a whole statement.
#[must_use]
pub fn fold_long_lines(text: &str) -> String {
    const LONGEST: usize = 3 * 80;
    let mut folded = String::with_capacity(text.len());
    for line in text.split_inclusive('\n') {
        let margin = (line.len() - line.trim_start_matches(' ').len()).min(FULL_LINE) + 4;
        let (mut rest, mut room) = (line, LONGEST);
        while let Some((limit, _)) = rest.trim_end().char_indices().nth(room) {
            // The end of a statement is best. A shell goes on after `&&`, so a command can still be pasted.
            let gaps = [". ", "; ", " && ", " -> ", ": ", ", ", " "].into_iter();
            let mut ends = gaps.filter_map(|gap| Some(rest[..limit].rfind(gap)? + gap.len()));
            let Some(end) = ends.find(|&end| end > margin + FULL_LINE / 2) else { break };
            folded += rest[..end].trim_end();
            folded += &format!("\n{:margin$}", "");
            (rest, room) = (&rest[end..], LONGEST - margin);
        }
        folded += rest;
    }
    folded
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_long_line_is_broken_between_statements_and_loses_no_word() {
        let line = format!("  * {}\nshort\n", ["wéb, which has failed, stops on oak"; 20].join("; "));
        let folded = fold_long_lines(&line);
        assert!(folded.split_whitespace().eq(line.split_whitespace()));
        assert!(folded.lines().all(|line| line.chars().count() <= 240), "{folded}");
        assert!(folded.contains("oak;\n      wéb") && folded.ends_with("oak\nshort\n"), "{folded}");
    }

    #[test]
    fn full_lines_are_joined_and_short_ones_are_kept() {
        let text =
            "This is a long line that its author had to break at some place,\nas here.\nmode: fast\n\n\n  - one\n  - two\n\n";
        let expected = "  This is a long line that its author\n  had to break at some place, as here.\n  mode: fast\n\n    - one\n    - two\n";
        assert_eq!(wrap(text, 2, 40), expected);
    }

    #[test]
    fn a_word_that_is_too_long_has_its_own_line() {
        assert_eq!(wrap("see https://example.com/page now", 1, 10), " see\n https://example.com/page\n now\n");
    }
}
