//! Draws a text on a terminal again and again.

use terminal_size::{Height, terminal_size};

/// Moves the cursor to the upper left corner.
const HOME: &str = "\x1b[H";
/// Clear the rest of the line, and the rest of the screen.
const CLEAR_LINE: &str = "\x1b[K";
const CLEAR_BELOW: &str = "\x1b[J";

/// Returns the text with the control codes that draw it over the old one. Lines that don't fit on the screen are only counted.
#[must_use]
pub fn screen(text: &str) -> String {
    drawn(text, terminal_size().map(|(_, Height(height))| usize::from(height)))
}

fn drawn(text: &str, height: Option<usize>) -> String {
    let lines: Vec<&str> = text.lines().collect();
    let fitting = match height {
        Some(height) if lines.len() >= height => height.saturating_sub(2),
        _ => lines.len(),
    };
    let mut screen = HOME.to_owned();
    for line in lines.iter().take(fitting) {
        screen += &format!("{line}{CLEAR_LINE}\n");
    }
    if fitting < lines.len() {
        screen += &format!("... and {} more lines{CLEAR_LINE}\n", lines.len() - fitting);
    }
    screen + CLEAR_BELOW
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_screen_is_drawn_over_and_never_scrolls() {
        assert_eq!(drawn("a\nb\n", Some(3)), "\x1b[Ha\x1b[K\nb\x1b[K\n\x1b[J");
        assert_eq!(drawn("a\nb\nc\nd\n", Some(4)), "\x1b[Ha\x1b[K\nb\x1b[K\n... and 2 more lines\x1b[K\n\x1b[J");
        assert_eq!(drawn("a\n", None), "\x1b[Ha\x1b[K\n\x1b[J");
    }
}
