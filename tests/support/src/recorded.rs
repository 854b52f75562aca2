//! Compares what a release has stored or sent with what this version makes of it.

use serde_json::Value;

/// Serde silently skips a field that was renamed or removed. New fields are allowed.
pub fn assert_kept(recorded: &Value, kept: &Value) {
    if let Some(path) = first_loss(recorded, kept) {
        panic!("{path} is lost or changed.\nThe release wrote: {recorded}\nThis version writes: {kept}");
    }
}

/// The path of something in the first value that the second one lacks.
pub fn first_loss(recorded: &Value, kept: &Value) -> Option<String> {
    match recorded {
        Value::Object(fields) => {
            fields.iter().find_map(|(name, value)| Some(format!("/{name}{}", first_loss(value, &kept[name])?)))
        }
        Value::Array(items) => {
            items.iter().enumerate().find_map(|(at, item)| Some(format!("/{at}{}", first_loss(item, &kept[at])?)))
        }
        _ => (recorded != kept).then(String::new),
    }
}
