//! Shows a form.

use maud::{Markup, html};

use super::form::{Extra, Field, Form, Input, Layout, Mistake, Section};
use super::removal;
use super::values::{SEEN, Values};
use crate::layout::{self, token_field};
use crate::session::{Rights, Session};

pub(super) fn page(session: &Session, form: &Form, values: &Values, mistake: Option<&Mistake>) -> Markup {
    let may_change = session.user.rights != Rights::Look;
    let wrong = mistake.and_then(|mistake| mistake.field.as_deref());
    let content = html! {
        h1 { (form.title) }
        p.about { (form.about) }
        @if let Some(mistake) = mistake { p #mistake.verdict.bad role="alert" { (mistake.text) } }
        form.settings method="post" {
            (token_field(session))
            @for section in form.sections.iter().filter(|section| !section.rows.is_empty()) {
                @if section.layout == Layout::Folded {
                    @let is_used = section.rows.iter().flatten().any(|field| values.is_changed(&field.name));
                    details open[is_used] { summary { (section.title) } (fieldset(section, values, wrong, may_change)) }
                } @else {
                    (fieldset(section, values, wrong, may_change))
                }
            }
            div.buttons.decision { @if may_change { button.main { "Show the plan" } } a href=(form.back) { "Back" } }
        }
        @match &form.extra {
            Some(Extra::Delete(id)) => (removal::button(session, id)),
            Some(Extra::Dissolve(id)) => (removal::dissolution_button(session, id)),
            None => {}
        }
    };
    layout::page(session, &form.back, &form.title, &content)
}

fn fieldset(section: &Section, values: &Values, wrong: Option<&str>, may_change: bool) -> Markup {
    let is_grid = matches!(section.layout, Layout::Grid | Layout::Folded);
    let is_ordered = section.layout == Layout::Ordered && may_change;
    html! {
        fieldset disabled[!may_change] {
            legend.unseen[section.layout == Layout::Folded] { (section.title) }
            @if !section.hint.is_empty() { p.soft { (section.hint) } }
            div.rows.grid[is_grid] {
                @for (at, row) in section.rows.iter().enumerate() {
                    div.row {
                        @for field in row { (entry(field, values.get(&field.name), wrong == Some(&field.name))) }
                        @if is_ordered && at > 0 {
                            button type="button" data-earlier hidden aria-label={ "Move up: row " (at + 1) } { "Move up" }
                        }
                    }
                }
            }
        }
    }
}

fn entry(Field { name, label, value, hint, input, is_needed }: &Field, shown: &str, is_wrong: bool) -> Markup {
    let id = format!("field-{name}");
    let (invalid, about) = (is_wrong.then_some("true"), is_wrong.then_some("mistake"));
    html! {
        div.entry.tick[matches!(input, Input::Check)] {
            label for=(id) { (label) }
            @match input {
                Input::Text { placeholder } => {
                    input #(id) name=(name) value=(shown) placeholder=(placeholder) required[*is_needed] autocomplete="off"
                        autofocus[is_wrong] aria-invalid=[invalid] aria-describedby=[about];
                }
                Input::Secret => {
                    input #(id) name=(name) value=(shown) type="password" placeholder="unchanged" autocomplete="new-password";
                }
                Input::Check => { input #(id) name=(name) type="checkbox" value="yes" checked[!shown.is_empty()]; }
                Input::Choice(choices) => {
                    select #(id) name=(name) required[*is_needed] autofocus[is_wrong] aria-invalid=[invalid] aria-describedby=[about] {
                        @for (choice, words) in choices { option value=(choice) selected[choice == shown] { (words) } }
                        @if choices.iter().all(|(choice, _)| choice != shown) { option value=(shown) selected { (shown) } }
                    }
                }
            }
            input type="hidden" name={ (SEEN) (name) } value=(value);
            @if !hint.is_empty() { small { (hint) } }
        }
    }
}
