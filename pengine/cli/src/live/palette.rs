//! Colours for output on a terminal.

use crate::output::wants_colour;

/// How important a text is. Each tone has a colour.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Tone {
    Plain,
    /// The usual state.
    Good,
    /// An unusual state that somebody has chosen.
    Notable,
    /// A problem.
    Bad,
}

/// Whether to use colours.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Palette {
    pub(super) coloured: bool,
}

impl Palette {
    /// Returns the palette for standard output.
    pub(super) fn of_process() -> Self {
        Self { coloured: wants_colour() }
    }

    /// Adds the colour of a tone to a text.
    pub(super) fn paint(self, tone: Tone, text: &str) -> String {
        let code = match tone {
            Tone::Good => "32",
            Tone::Notable => "33",
            Tone::Bad => "1;31",
            Tone::Plain => "",
        };
        if self.coloured && !code.is_empty() && !text.is_empty() { format!("\x1b[{code}m{text}\x1b[0m") } else { text.to_owned() }
    }

    /// Adds colours to the lines of a cluster state, in the format of `crm_mon`, that show something unusual.
    pub(super) fn paint_state(self, text: &str) -> String {
        text.lines().map(|line| self.paint(tone_of(line), line) + "\n").collect()
    }
}

/// Returns the tone of a line of the cluster state.
fn tone_of(line: &str) -> Tone {
    let has = |words: &[&str]| words.iter().any(|word| line.contains(word));
    if has(&["UNCLEAN", "OFFLINE", "FAILED", "blocked"]) {
        Tone::Bad
    } else if has(&["standby", "maintenance", "unmanaged", "(disabled)", "pending"]) {
        Tone::Notable
    } else {
        Tone::Plain
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_unusual_lines_have_colours() {
        let state = "Node List:\n  * Online: [ a ]\n  * OFFLINE: [ b ]\n";
        let palette = Palette { coloured: true };
        assert_eq!(palette.paint_state(state), "Node List:\n  * Online: [ a ]\n\x1b[1;31m  * OFFLINE: [ b ]\x1b[0m\n");
        assert_eq!(palette.paint(Tone::Notable, "standby"), "\x1b[33mstandby\x1b[0m");
        let palette = Palette { coloured: false };
        assert_eq!((palette.paint_state(state).as_str(), palette.paint(Tone::Bad, "x").as_str()), (state, "x"));
    }
}
