//! `primitive` and `rsc_template` (LANG section 5.1).

use super::attribute_list::OF_PRIMITIVES;
use super::reader::{CommandReader, Parsed, unexpected};
use crate::cib::ElementId;
use crate::crm_language::error::{Choice, Expected, Failure, Problem};
use crate::crm_language::words::Word;

const CLASSES: [&str; 8] = ["ocf", "systemd", "stonith", "lsb", "service", "heartbeat", "upstart", "nagios"];
/// Agents that only the provider `pacemaker` has (LANG-27).
const OF_PACEMAKER: [&str; 10] =
    ["controld", "ping", "remote", "o2cb", "ifspeed", "attribute", "HealthCPU", "HealthIOWait", "HealthSMART", "booth-site"];

/// Whether the type of an OCF agent says enough, because it has the usual provider.
pub(in crate::crm_language) fn has_usual_provider(provider: &str, name: &str) -> bool {
    provider == "heartbeat" && !OF_PACEMAKER.contains(&name)
}

impl CommandReader<'_> {
    pub fn primitive(&mut self, element: ElementId) -> Parsed<()> {
        self.id(element)?;
        let word = self.next(Expected::AgentType)?;
        match word.text.strip_prefix('@').filter(|_| self.tree.get(element).name() == "primitive") {
            Some(template) => self.tree.set(element, "template", template),
            None => self.agent(element, word)?,
        }
        self.description(element);
        let mut is_first = true;
        while let Some(word) = self.peek() {
            if !self.operations(element)? && !self.next_list(element, OF_PRIMITIVES, is_first, &[])? {
                return Err(unexpected(word));
            }
            is_first = false;
        }
        Ok(())
    }

    /// Reads the type of an agent (LANG-27).
    fn agent(&mut self, element: ElementId, word: &Word) -> Parsed<()> {
        let invalid = || Failure::new(Problem::InvalidType { word: word.text.clone() }, word.span.clone());
        let parts: Vec<&str> = word.text.split(':').collect();
        if parts.contains(&"") {
            return Err(invalid());
        }
        let (class, provider, name) = match parts[..] {
            [name] => ("ocf", None, name),
            [class, name] => (class, None, name),
            ["ocf", provider, name] => ("ocf", Some(provider.to_owned()), name),
            _ => return Err(invalid()),
        };
        if !CLASSES.contains(&class) {
            return Err(super::reader::no_such(Choice::Class, word, class, &CLASSES));
        }
        self.tree.set(element, "class", class);
        if class == "ocf" {
            let usual = || if OF_PACEMAKER.contains(&name) { "pacemaker" } else { "heartbeat" };
            let provider = provider.or_else(|| (self.language.provider)(name)).unwrap_or_else(|| usual().to_owned());
            self.tree.set(element, "provider", &provider);
        }
        self.tree.set(element, "type", name);
        Ok(())
    }
}
