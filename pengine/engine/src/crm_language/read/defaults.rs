//! `property`, `rsc_defaults` and `op_defaults` (LANG-49).

use super::attribute_list::is_score;
use super::reader::{CommandReader, Parsed};
use crate::cib::ElementId;
use crate::cib::edit::is_id;
use crate::crm_language::dialect::Dialect;
use crate::crm_language::error::{Expected, Failure, Problem};

impl CommandReader<'_> {
    /// Reads a set of options. Without an id it gets the usual one when it is loaded.
    pub fn defaults(&mut self, element: ElementId) -> Parsed<()> {
        let id = self.next_after("$id=").or_else(|| self.next_if(is_score).and_then(|word| word.text.strip_suffix(':')));
        // Guides often leave out the colon behind a usual id. crmsh 4 reads a name without a value then.
        let is_usual_id = |word: &str| is_id(word) && (word.ends_with("-options") || word.ends_with("-defaults"));
        let may_lack_colon = id.is_none() && self.language.dialect == Dialect::Crmsh5;
        let bare_id = self.next_if(|word| may_lack_colon && is_usual_id(word));
        if let Some(word) = bare_id {
            self.warn(Problem::IdWithoutColon { word: word.text.clone() }, word);
        }
        if let Some(id) = id.or(bare_id.map(|word| word.text.as_str())) {
            self.tree.set(element, "id", id);
        } else if self.peek().is_none() {
            return Err(self.missing(Expected::Property));
        }
        // crmsh 4 takes a name without a value.
        let bare = self.upcoming().iter().find(|word| !word.text.contains([':', '=']) && is_id(&word.text));
        let has_rule = self.peek_if(|word| word.eq_ignore_ascii_case("rule")).is_some();
        if let Some(word) = bare.filter(|_| !has_rule && self.language.dialect == Dialect::Crmsh5) {
            return Err(Failure::new(Problem::NoOptionValue { name: word.text.clone() }, word.span.clone()));
        }
        self.rules_and_pairs(element, &[])
    }
}
