//! What a form consists of.

/// A form, with the values that the configuration has.
#[derive(Debug)]
pub(super) struct Form {
    pub(super) title: String,
    pub(super) about: String,
    /// The page that leads to the form.
    pub(super) back: String,
    pub(super) sections: Vec<Section>,
    /// What else can be done with the subject.
    pub(super) extra: Option<Extra>,
}

/// A button beside a form.
#[derive(Debug)]
pub(super) enum Extra {
    /// Deletes the element with this id.
    Delete(String),
    /// Removes the group or clone with this id, and keeps what is in it.
    Dissolve(String),
}

/// Fields that belong together.
#[derive(Debug)]
pub(super) struct Section {
    pub(super) title: String,
    pub(super) hint: String,
    pub(super) layout: Layout,
    pub(super) rows: Vec<Vec<Field>>,
}

/// How the rows of a section are shown.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Layout {
    /// One below the other.
    Rows,
    /// The same, and buttons change their order.
    Ordered,
    /// Side by side, as far as there is room.
    Grid,
    /// The same, but hidden until the user asks for them.
    Folded,
}

/// A field of a form.
#[derive(Debug)]
pub(super) struct Field {
    pub(super) name: String,
    pub(super) label: String,
    /// What the configuration has. That of a secret is empty.
    pub(super) value: String,
    pub(super) hint: String,
    pub(super) input: Input,
    pub(super) is_needed: bool,
}

/// How a value is entered.
#[derive(Debug)]
pub(super) enum Input {
    Text {
        placeholder: String,
    },
    Secret,
    /// A box to tick. Its value is empty unless it is ticked.
    Check,
    /// The values, each with its words.
    Choice(Vec<(String, String)>),
}

/// Why a form that was sent has no plan.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct Mistake {
    /// The name of the field that is wrong.
    pub(super) field: Option<String>,
    pub(super) text: String,
}

impl Form {
    pub(super) fn new(
        title: impl Into<String>,
        about: impl Into<String>,
        back: impl Into<String>,
        sections: Vec<Section>,
    ) -> Self {
        Self { title: title.into(), about: about.into(), back: back.into(), sections, extra: None }
    }

    pub(super) fn fields(&self) -> impl Iterator<Item = &Field> {
        self.sections.iter().flat_map(|section| section.rows.iter().flatten())
    }
}

impl Section {
    pub(super) fn new(title: &str, rows: Vec<Vec<Field>>) -> Self {
        Self { title: title.to_owned(), hint: String::new(), layout: Layout::Rows, rows }
    }

    pub(super) fn hint(self, hint: &str) -> Self {
        Self { hint: hint.to_owned(), ..self }
    }

    pub(super) fn layout(self, layout: Layout) -> Self {
        Self { layout, ..self }
    }
}

impl Field {
    pub(super) fn text(name: &str, label: &str, value: Option<&str>) -> Self {
        Self {
            name: name.to_owned(),
            label: label.to_owned(),
            value: value.unwrap_or_default().to_owned(),
            hint: String::new(),
            input: Input::Text { placeholder: String::new() },
            is_needed: false,
        }
    }

    pub(super) fn choice(name: &str, label: &str, value: Option<&str>, choices: &[(&str, &str)]) -> Self {
        let choices = choices.iter().map(|&(value, words)| (value.to_owned(), words.to_owned())).collect();
        Self { input: Input::Choice(choices), ..Self::text(name, label, value) }
    }

    pub(super) fn check(name: &str, label: &str) -> Self {
        Self { input: Input::Check, ..Self::text(name, label, None) }
    }

    /// A choice of names. `none` are the words for choosing none of them.
    pub(super) fn one_of(name: &str, label: &str, value: Option<&str>, none: &str, names: &[&str]) -> Self {
        let choices: Vec<(&str, &str)> = [("", none)].into_iter().chain(names.iter().map(|&name| (name, name))).collect();
        Self::choice(name, label, value, &choices)
    }

    pub(super) fn hint(self, hint: &str) -> Self {
        Self { hint: hint.to_owned(), ..self }
    }

    pub(super) fn placeholder(self, placeholder: &str) -> Self {
        Self { input: Input::Text { placeholder: placeholder.to_owned() }, ..self }
    }

    pub(super) fn needed(self) -> Self {
        Self { is_needed: true, ..self }
    }
}

impl Mistake {
    pub(super) fn at(field: &str, text: impl Into<String>) -> Self {
        Self { field: Some(field.to_owned()), text: text.into() }
    }

    pub(super) fn general(text: impl Into<String>) -> Self {
        Self { field: None, text: text.into() }
    }
}
