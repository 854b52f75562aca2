//! Names the person in the record of a change that was made with sudo. The daemon itself sees only root.

use std::borrow::Cow;

use pengine_control::RequestOptions;

/// The options of a change, with that person as a part of the program's name. Naming them as the user would apply their access control
/// lists instead of root's rights.
pub(super) fn with_person(options: &RequestOptions) -> Cow<'_, RequestOptions> {
    let is_name = |name: &String| (1..=64).contains(&name.len()) && name.chars().all(|letter| letter.is_ascii_graphic());
    let person = std::env::var("SUDO_USER").ok().filter(|name| is_name(name) && name != "root");
    let Some(person) = person.filter(|_| options.program.is_none() && rustix::process::geteuid().is_root()) else {
        return Cow::Borrowed(options);
    };
    let mut named = options.clone();
    named.program = Some(format!("pengine under {person}'s sudo"));
    Cow::Owned(named)
}
