//! Text tables with aligned columns.

use super::palette::{Palette, Tone};

/// The text of a cell with its tone.
pub(crate) type Cell = (Tone, String);

/// Formats a table with a header.
pub(crate) fn table<const N: usize>(palette: Palette, header: [&str; N], rows: &[[Cell; N]]) -> String {
    let width = |column: usize| {
        let cells = rows.iter().filter_map(|row| row.get(column)).map(|(_, text)| text.chars().count());
        cells.chain(header.get(column).map(|text| text.chars().count())).max().unwrap_or(0)
    };
    let widths: Vec<usize> = (0..N).map(width).collect();
    let line = |cells: &[Cell]| {
        let mut line = String::new();
        let mut gap = 0;
        for ((tone, text), width) in cells.iter().zip(&widths) {
            if !text.is_empty() {
                line.extend(std::iter::repeat_n(' ', gap));
                line += &palette.paint(*tone, text);
                gap = 0;
            }
            gap += width - text.chars().count() + 2;
        }
        line + "\n"
    };
    let header = header.map(plain);
    std::iter::once(line(&header)).chain(rows.iter().map(|row| line(row))).collect()
}

/// Makes a cell without colour.
pub(crate) fn plain(text: impl Into<String>) -> Cell {
    (Tone::Plain, text.into())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn columns_line_up_and_lines_end_where_their_text_does() {
        let rows = [
            [plain("a"), (Tone::Bad, "failed".to_owned()), plain("x")],
            [plain("a longer ñame"), plain(""), plain("y")],
            [plain("b"), plain("fine"), plain("")],
        ];
        let header = ["NAME", "STATE", "END"];
        let expected = "NAME           STATE   END\na              failed  x\na longer ñame          y\nb              fine\n";
        assert_eq!(table(Palette { coloured: false }, header, &rows), expected);
        let painted = table(Palette { coloured: true }, header, &rows);
        assert!(painted.contains("\na              \x1b[1;31mfailed\x1b[0m  x\n"), "{painted}");
    }
}
