//! Reads alerts: a program, its attributes, the events it is for, and receivers (LANG-54).

use super::attribute_list::OF_ALERTS;
use super::reader::{CommandReader, Parsed, choose, no_such, unexpected};
use crate::cib::ElementId;
use crate::crm_language::error::{Choice, Expected, Failure, Problem};

/// Words that end a list of an alert.
const ENDS: [&str; 4] = ["select", "to", "{", "}"];
const EVENT_KINDS: [&str; 4] = ["nodes", "fencing", "resources", "attributes"];

impl CommandReader<'_> {
    pub fn alert(&mut self, element: ElementId) -> Parsed<()> {
        let id = self.id(element)?;
        let path = self.next(Expected::Path)?;
        self.tree.set(element, "path", &path.text);
        self.description(element);
        let mut receivers = 0;
        while let Some(word) = self.peek() {
            match word.text.as_str() {
                "select" => self.selection(element)?,
                "to" => {
                    receivers += 1;
                    self.receiver(element, &format!("{id}-recipient-{receivers}"))?;
                }
                _ if self.next_list(element, OF_ALERTS, false, &ENDS)? => {}
                _ => return Err(unexpected(word)),
            }
        }
        Ok(())
    }

    /// Reads the kinds of events that an alert is for.
    fn selection(&mut self, alert: ElementId) -> Parsed<()> {
        let Some(start) = self.next_keyword("select") else { return Ok(()) };
        let selection = self.add(alert, "select", start);
        while let Some(word) = self.peek_if(|word| !ENDS.contains(&word)) {
            // Without names, 'attributes' begins a list.
            let has_names = self.upcoming().get(1).is_some_and(|next| next.text == "{");
            if word.text.eq_ignore_ascii_case("attributes") && !has_names {
                break;
            }
            self.next_if(|_| true);
            let kind =
                choose(&EVENT_KINDS, &word.text).ok_or_else(|| no_such(Choice::EventKind, word, &word.text, &EVENT_KINDS))?;
            let kind = self.add(selection, &format!("select_{kind}"), word);
            if let Some(open) = self.next_if(|word| word == "{") {
                while let Some(name) = self.next_if(|word| word != "}") {
                    let attribute = self.add(kind, "attribute", name);
                    self.tree.set(attribute, "name", &name.text);
                }
                self.next_if(|_| true).ok_or_else(|| Failure::new(Problem::OpenBracket('{'), open.span.clone()))?;
            }
        }
        Ok(())
    }

    /// Reads a receiver. Lists behind it are its own; braces end it earlier.
    fn receiver(&mut self, alert: ElementId, id: &str) -> Parsed<()> {
        let Some(start) = self.next_keyword("to") else { return Ok(()) };
        let open = self.next_if(|word| word == "{");
        let receiver = self.next(Expected::Receiver)?;
        let element = self.add(alert, "recipient", start);
        self.tree.set(element, "id", id);
        self.description(element);
        self.tree.set(element, "value", &receiver.text);
        while self.next_list(element, OF_ALERTS, false, &ENDS)? {}
        match open {
            Some(open) => match self.next_if(|word| word == "}") {
                Some(_) => Ok(()),
                None => Err(Failure::new(Problem::OpenBracket('{'), open.span.clone())),
            },
            None => Ok(()),
        }
    }
}
