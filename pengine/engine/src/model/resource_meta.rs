//! The meta-attributes of a resource. The instances of a clone share theirs, because only their numbers differ.

use std::borrow::Cow;
use std::sync::Arc;

use smol_str::SmolStr;

use crate::base::number_text::digits;
use crate::cib::NameValues;

/// The meta-attribute that has the number of an instance.
pub const INSTANCE_NUMBER: &str = "clone";

/// The meta-attributes of a resource.
#[derive(Debug, Clone, Default)]
pub struct ResourceMeta {
    values: Option<Arc<NameValues>>,
    /// The number of this instance, if the values have that of another one.
    number: Option<SmolStr>,
}

impl From<NameValues> for ResourceMeta {
    fn from(values: NameValues) -> Self {
        Self { values: Some(Arc::new(values)), number: None }
    }
}

impl ResourceMeta {
    /// Returns the value of a name.
    #[must_use]
    pub fn get(&self, name: &str) -> Option<&str> {
        self.number.as_deref().filter(|_| name == INSTANCE_NUMBER).or_else(|| self.values.as_ref()?.get(name))
    }

    /// Returns all names.
    pub fn names(&self) -> impl Iterator<Item = &str> {
        self.values.iter().flat_map(|values| values.names())
    }

    /// Returns all names with their values.
    #[must_use]
    pub fn all(&self) -> Cow<'_, NameValues> {
        let mut all = self.values.as_deref().map(Cow::Borrowed).unwrap_or_default();
        if let Some(number) = &self.number {
            all.to_mut().insert(INSTANCE_NUMBER, number.clone());
        }
        all
    }

    /// Returns the values, to change them for this resource only. That doesn't work for the number of an instance.
    pub fn change(&mut self) -> &mut NameValues {
        Arc::make_mut(self.values.get_or_insert_default())
    }

    /// Makes the values of one instance those of another one.
    pub fn renumber(&mut self, number: u32) {
        self.number = Some(digits(number));
    }
}
