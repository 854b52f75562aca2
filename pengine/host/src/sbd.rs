//! Reads the options of sbd, and the header of its disks (STON-14).

/// The options that take a value, as sbd(8) lists them.
const WITH_VALUE: &str = "dnwSp12345CIstFr";
const USUAL_LOOP_S: u64 = 1;
const USUAL_IO_TIMEOUT_S: u64 = 3;

/// The words of `SBD_OPTS`.
#[derive(Debug, Clone, Default)]
pub struct Options<'t>(Vec<(char, &'t str)>);

impl<'t> Options<'t> {
    /// Reads them as getopt does, so `-v -1 60` and `-v160` mean the same.
    #[must_use]
    pub fn parse(text: &'t str) -> Self {
        let (mut words, mut options) = (text.split_whitespace(), Vec::new());
        while let Some(word) = words.next() {
            let letters = word.strip_prefix('-').unwrap_or_default();
            if let Some((at, letter)) = letters.char_indices().find(|&(_, letter)| WITH_VALUE.contains(letter)) {
                let attached = Some(&letters[at + 1..]).filter(|value| !value.is_empty());
                options.extend(attached.or_else(|| words.next()).map(|value| (letter, value)));
            }
        }
        Self(options)
    }

    /// The disks that they name.
    pub fn disks(&self) -> impl Iterator<Item = &'t str> {
        self.0.iter().filter(|(letter, _)| *letter == 'd').map(|(_, disk)| *disk)
    }

    /// The watchdog's timeout in seconds. It takes precedence over `SBD_WATCHDOG_TIMEOUT`.
    #[must_use]
    pub fn watchdog_s(&self) -> Option<u64> {
        self.seconds('1')
    }

    /// By how many seconds they delay the reset of a node whose daemon has stopped answering, if sbd has no disks.
    #[must_use]
    pub fn delay_s(&self) -> u64 {
        delay_s(self.seconds('3'), self.io_timeout_s())
    }

    /// How many seconds sbd waits for a disk.
    #[must_use]
    pub fn io_timeout_s(&self) -> u64 {
        self.seconds('I').unwrap_or(USUAL_IO_TIMEOUT_S)
    }

    fn seconds(&self, wanted: char) -> Option<u64> {
        self.0.iter().rev().find(|(letter, _)| *letter == wanted)?.1.parse().ok()
    }
}

/// By how many seconds these times delay a reset: sbd tolerates a silent watcher for one loop and one I/O timeout. With disks, it takes
/// the loop from their header.
#[must_use]
pub fn delay_s(loop_s: Option<u64>, io_timeout_s: u64) -> u64 {
    loop_s.unwrap_or(USUAL_LOOP_S).saturating_add(io_timeout_s).saturating_sub(USUAL_LOOP_S + USUAL_IO_TIMEOUT_S)
}

/// A timeout such as `watchdog` or `msgwait` in the output of `sbd dump`, in seconds.
#[must_use]
pub fn timeout_in_header(dump: &str, name: &str) -> Option<u64> {
    let label = format!("Timeout ({name})");
    dump.lines().find_map(|line| line.strip_prefix(&label)?.trim_start().strip_prefix(':')?.trim().parse().ok())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn options_are_read_in_each_spelling() {
        for text in ["-1 60", "-160", "-v1 60", "-1 5 -W -n -1 -1 60"] {
            assert_eq!(Options::parse(text).watchdog_s(), Some(60), "{text}");
        }
        assert_eq!(Options::parse("-v -d /dev/a -d/dev/b -w /dev/watchdog1").disks().collect::<Vec<_>>(), ["/dev/a", "/dev/b"]);
        assert_eq!(["", "-I 1", "-I 20", "-3 2", "-I", "-é"].map(|text| Options::parse(text).delay_s()), [0, 0, 17, 1, 0, 0]);
    }

    #[test]
    fn a_header_has_its_timeouts() {
        let dump = "Sector size        : 512\nTimeout (watchdog) : 15\nTimeout (msgwait)  : 30\n";
        assert_eq!(["watchdog", "msgwait", "loop"].map(|name| timeout_in_header(dump, name)), [Some(15), Some(30), None]);
    }
}
