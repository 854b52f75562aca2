//! The icons, which come from Lucide. `vendor/rebuild.sh` lists them.

use maud::{Markup, PreEscaped, html};

/// The shapes of all icons. They are part of each page, because some browsers don't load them from a file under our security policy.
pub(crate) const SHAPES: PreEscaped<&str> = PreEscaped(include_str!("assets/vendor/lucide.svg"));

/// An icon beside a text that says the same.
pub(crate) fn icon(name: &str) -> Markup {
    html! { svg.icon aria-hidden="true" { use href={ "#icon-" (name) } {} } }
}
