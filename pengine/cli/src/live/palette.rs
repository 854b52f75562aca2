//! Colours for output on a terminal.

use crate::output::wants_colour;

/// How important a text is. Each tone has a colour.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Tone {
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
pub(crate) struct Palette {
    pub(crate) coloured: bool,
}

impl Palette {
    /// Returns the palette for standard output.
    pub(crate) fn of_process() -> Self {
        Self { coloured: wants_colour() }
    }

    /// Adds the colour of a tone to a text.
    pub(crate) fn paint(self, tone: Tone, text: &str) -> String {
        let code = match tone {
            Tone::Good => "32",
            Tone::Notable => "33",
            Tone::Bad => "1;31",
            Tone::Plain => "",
        };
        if self.coloured && !code.is_empty() && !text.is_empty() { format!("\x1b[{code}m{text}\x1b[0m") } else { text.to_owned() }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_coloured_palette_paints() {
        assert_eq!(Palette { coloured: true }.paint(Tone::Notable, "standby"), "\x1b[33mstandby\x1b[0m");
        assert_eq!(Palette { coloured: false }.paint(Tone::Bad, "x"), "x");
    }
}
