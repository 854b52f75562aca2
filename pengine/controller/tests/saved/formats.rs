//! The bytes of earlier and later releases. As unit tests, these would compile the serialization a second time.

use std::fs;
use std::path::Path;
use std::time::{Duration, UNIX_EPOCH};

use ciborium::Value;
use pengine::config::{Config, Fencing};
use pengine_controller::{Controller, Error, Time};

use super::{DIRECTORY, entries};

/// These fields said what the daemons of other nodes understand. An embedded controller has no such peers.
const DROPPED: [&str; 4] = ["keeps_pending_entries", "awaits_daemons", "takes_details", "kept"];

fn state_of(saved: &[u8]) -> Value {
    ciborium::from_reader(&*Controller::saved_state(saved).unwrap()).unwrap()
}

fn field<'a>(value: &'a Value, name: &str) -> &'a Value {
    &value.as_map().unwrap().iter().find(|(key, _)| key.as_text() == Some(name)).unwrap().1
}

fn time_of(state: &Value) -> Time {
    let reading = |name| Duration::from_millis(field(field(state, "clock"), name).deserialized().unwrap());
    Time::new(reading("steady_ms"), UNIX_EPOCH + reading("date_ms"))
}

/// The path of something in the first value that the second one lacks.
fn first_loss(saved: &Value, kept: &Value) -> Option<String> {
    match (saved, kept) {
        (Value::Map(saved), Value::Map(kept)) => saved.iter().enumerate().find_map(|(index, (key, value))| {
            if key.as_text().is_some_and(|name| DROPPED.contains(&name)) && (value.is_bool() || value.is_null()) {
                return None;
            }
            // A key that is no text may have new fields itself.
            let kept = if key.is_text() { kept.iter().find(|(other, _)| other == key) } else { kept.get(index) };
            let loss = kept.map_or(Some(String::new()), |kept| first_loss(key, &kept.0).or(first_loss(value, &kept.1)));
            loss.map(|path| format!("/{}{path}", key.as_text().unwrap_or("*")))
        }),
        (Value::Array(saved), Value::Array(kept)) if saved.len() == kept.len() => {
            saved.iter().zip(kept).find_map(|(saved, kept)| first_loss(saved, kept))
        }
        _ => (saved != kept).then(String::new),
    }
}

/// Serde silently skips a field that was renamed or removed.
#[test]
fn the_types_keep_all_that_a_release_has_saved() {
    let releases = entries(Path::new(DIRECTORY)).filter(|path| path.is_dir());
    let files: Vec<_> = releases.flat_map(|path| entries(&path)).filter(|file| file.extension().unwrap() == "bin").collect();
    assert!(!files.is_empty());
    for file in files {
        let saved = fs::read(&file).unwrap();
        let state = state_of(&saved);
        let loss = Controller::restore(&saved, time_of(&state)).map(|restored| first_loss(&state, &state_of(&restored.save())));
        assert_eq!(loss, Ok(None), "{} needs a migration", file.display());
    }
}

#[test]
fn a_newer_format_gives_only_its_configuration() {
    const MARK: &[u8] = b"pengine controller\n";
    let now = Time::from_secs(0);
    let config = Config::builder().nodes(["a"]).fencing(Fencing::ByCaller).build().unwrap();
    let saved = Controller::new(&config, now).unwrap().save();
    let mut rest = &saved[MARK.len() + size_of::<md5::Digest>()..];
    let (stamp, configuration): (String, String) = ciborium::from_reader(&mut rest).unwrap();
    let format: u32 = stamp.strip_prefix("format/").unwrap().parse().unwrap();
    let mut body = Vec::new();
    ciborium::into_writer(&(format!("format/{}", format + 1), configuration), &mut body).unwrap();
    body.extend(rest);
    let newer = [MARK, &md5::compute(&body).0, &body].concat();
    assert_eq!(Controller::restore(&newer, now).unwrap_err(), Error::OtherVersion);
    assert!(Controller::saved_config(&newer).is_ok());
}
