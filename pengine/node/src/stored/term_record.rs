//! Records which term the configuration on disk comes from. If the present configuration can't be saved, the disk has an older
//! one. It must keep its old term: if two nodes have configurations with the same version, the one of the later term wins.

use crate::term::LastTerm;

/// The record on disk about the node's terms.
#[derive(Debug, Clone, Default)]
pub struct TermRecord {
    /// The last term with quorum that the configuration on disk comes from.
    quorate: Option<u64>,
    /// The term to record when the present configuration is on disk.
    unsaved: Option<LastTerm>,
    /// The present configuration could not be saved.
    is_behind: bool,
}

impl TermRecord {
    /// Continues with the record that is on disk.
    #[must_use]
    pub fn new(kept: Option<LastTerm>) -> Self {
        Self { quorate: kept.and_then(|last| last.quorate), ..Self::default() }
    }

    /// Records a term, as far as the configuration on disk comes from it.
    ///
    /// # Errors
    ///
    /// The record can't be written. The next configuration tries it again.
    pub fn keep_term<E>(&mut self, last: LastTerm, keep: impl FnOnce(LastTerm) -> Result<(), E>) -> Result<(), E> {
        let quorate = if self.is_behind { self.quorate } else { last.quorate };
        let result = keep(LastTerm { quorate, ..last });
        if result.is_ok() {
            self.quorate = quorate;
        }
        self.unsaved = (self.is_behind || result.is_err()).then_some(last);
        result
    }

    /// Handles the result of saving a configuration. It counts as saved when its term is recorded, too.
    ///
    /// # Errors
    ///
    /// The configuration doesn't count as saved.
    pub fn configuration_saved<E>(
        &mut self,
        result: Result<(), E>,
        keep: impl FnOnce(LastTerm) -> Result<(), E>,
    ) -> Result<(), E> {
        self.is_behind = result.is_err();
        result?;
        self.unsaved.map_or(Ok(()), |last| self.keep_term(last, keep))
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;
    use crate::term::{NodeId, Term};

    fn last(number: u64) -> LastTerm {
        LastTerm { term: Term { number, coordinator: NodeId(1), origin: number }, quorate: Some(number) }
    }

    #[test]
    fn an_unsaved_configuration_keeps_its_old_term() {
        let (mut record, mut kept) = (TermRecord::new(Some(last(4))), Vec::new());
        let full = || Err("full");
        let mut keep = |term| {
            kept.push(term);
            Ok::<(), &str>(())
        };
        record.keep_term(last(5), &mut keep).unwrap();
        record.configuration_saved(Ok(()), |_| full()).unwrap();
        record.configuration_saved(full(), |_| full()).unwrap_err();
        record.keep_term(last(6), &mut keep).unwrap();
        record.configuration_saved(Ok(()), &mut keep).unwrap();
        assert_eq!(kept, [last(5), LastTerm { quorate: Some(5), ..last(6) }, last(6)]);
    }

    #[test]
    fn a_configuration_is_not_saved_before_its_term() {
        let mut record = TermRecord::new(Some(last(4)));
        record.keep_term(last(5), |_| Err("full")).unwrap_err();
        record.configuration_saved(Ok(()), |term| if term == last(5) { Err("full") } else { Ok(()) }).unwrap_err();
        record.configuration_saved(Ok(()), |_| Ok::<(), &str>(())).unwrap();
        record.configuration_saved(Ok(()), |_| Err("it is kept already")).unwrap();
    }
}
