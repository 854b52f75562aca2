//! Takes saved structs apart and makes new ones, for migrations. `None` means that the bytes don't have the expected shape.

use ciborium::Value;

/// The fields of a saved struct, or the one variant of a saved enum.
#[derive(Default)]
pub(super) struct Fields(Vec<(Value, Value)>);

impl Fields {
    pub fn of(value: Value) -> Option<Self> {
        value.into_map().ok().map(Self)
    }

    /// Removes a field, and returns its value.
    pub fn take(&mut self, name: &str) -> Option<Value> {
        let index = self.0.iter().position(|(key, _)| key.as_text() == Some(name))?;
        Some(self.0.remove(index).1)
    }

    /// Removes a field that is a struct, and returns its fields.
    pub fn open(&mut self, name: &str) -> Option<Self> {
        Self::of(self.take(name)?)
    }

    /// Moves some fields into a struct of their own.
    pub fn split_off(&mut self, names: &[&str]) -> Option<Self> {
        names.iter().try_fold(Self::default(), |part, name| Some(part.with(name, self.take(name)?)))
    }

    pub fn with(mut self, name: &str, value: impl Into<Value>) -> Self {
        self.0.push((name.into(), value.into()));
        self
    }

    pub fn with_all(mut self, others: Self) -> Self {
        self.0.extend(others.0);
        self
    }

    /// Replaces the value of a field.
    pub fn change<T: Into<Value>>(mut self, name: &str, change: impl FnOnce(Value) -> Option<T>) -> Option<Self> {
        let value = change(self.take(name)?)?;
        Some(self.with(name, value))
    }
}

impl From<Fields> for Value {
    fn from(fields: Fields) -> Self {
        Self::Map(fields.0)
    }
}

/// An empty list or set.
pub(super) const NO_ITEMS: Value = Value::Array(Vec::new());

/// Changes each item of a list.
pub(super) fn each_item<T: Into<Value>>(list: Value, change: impl Fn(Value) -> Option<T>) -> Option<Value> {
    list.into_array().ok()?.into_iter().map(|item| change(item).map(T::into)).collect::<Option<_>>().map(Value::Array)
}

/// Changes each value of a map.
pub(super) fn each_value<T: Into<Value>>(map: Value, change: impl Fn(Value) -> Option<T>) -> Option<Value> {
    let entries = map.into_map().ok()?.into_iter().map(|(key, value)| Some((key, change(value)?.into())));
    entries.collect::<Option<_>>().map(Value::Map)
}

/// Changes the content of an `Option`.
pub(super) fn if_some<T: Into<Value>>(option: Value, change: impl FnOnce(Value) -> Option<T>) -> Option<Value> {
    if option.is_null() { Some(option) } else { change(option).map(T::into) }
}

/// Changes one member of a tuple.
pub(super) fn at<T: Into<Value>>(tuple: Value, index: usize, change: impl FnOnce(Value) -> Option<T>) -> Option<Value> {
    let mut members = tuple.into_array().ok()?;
    let member = members.get_mut(index)?;
    *member = change(std::mem::replace(member, Value::Null))?.into();
    Some(Value::Array(members))
}
