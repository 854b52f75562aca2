//! Prometheus' text form of a metric with its samples.

use std::fmt::{self, Display};

/// A metric and its samples.
#[derive(Debug)]
pub struct MetricFamily<'n> {
    name: &'n str,
    text: String,
}

impl<'n> MetricFamily<'n> {
    /// A metric without samples. Its name gets the prefix `pengine_`.
    #[must_use]
    pub fn new(kind: &str, name: &'n str, help: &str) -> Self {
        Self { name, text: format!("# HELP pengine_{name} {help}\n# TYPE pengine_{name} {kind}\n") }
    }

    /// Adds a sample.
    pub fn add(&mut self, labels: &[(&str, &str)], value: impl Display) {
        self.add_part("", labels, value);
    }

    /// Adds a sample of a histogram, whose name has a suffix such as `_sum`.
    pub fn add_part(&mut self, suffix: &str, labels: &[(&str, &str)], value: impl Display) {
        let escaped = |text: &str| text.replace('\\', r"\\").replace('"', r#"\""#).replace('\n', r"\n");
        let pairs: Vec<String> = labels.iter().map(|(label, text)| format!("{label}=\"{}\"", escaped(text))).collect();
        let labels = if pairs.is_empty() { String::new() } else { format!("{{{}}}", pairs.join(",")) };
        self.text += &format!("pengine_{}{suffix}{labels} {value}\n", self.name);
    }
}

impl Display for MetricFamily<'_> {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str(&self.text)
    }
}

/// One counter or gauge.
#[must_use]
pub fn metric(kind: &str, name: &str, help: &str, value: u64) -> String {
    let mut family = MetricFamily::new(kind, name, help);
    family.add(&[], value);
    family.text
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_values_of_labels_are_escaped() {
        let mut family = MetricFamily::new("gauge", "up", "Help.");
        family.add(&[("node", "a\"b\\c\nd"), ("role", "")], 1);
        assert_eq!(family.to_string().lines().nth(2), Some(r#"pengine_up{node="a\"b\\c\nd",role=""} 1"#));
    }
}
