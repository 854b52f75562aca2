//! Texts that must not appear in a log.

/// A random text or a password, which only its owner knows. The default is empty, as in a form without it, and fits nothing.
#[derive(Clone, Default, PartialEq, Eq, Hash, serde::Deserialize)]
#[serde(transparent)]
pub(crate) struct Secret(String);

impl Secret {
    pub(crate) fn random() -> Self {
        let mut bytes = [0_u8; 24];
        // Without random numbers nothing here is safe, so the console ends.
        #[allow(clippy::expect_used)]
        getrandom::fill(&mut bytes).expect("the system has no random numbers");
        Self(bytes.iter().map(|byte| format!("{byte:02x}")).collect())
    }

    pub(crate) fn of(text: &str) -> Self {
        Self(text.to_owned())
    }

    pub(crate) fn text(&self) -> &str {
        &self.0
    }
}

impl std::fmt::Debug for Secret {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("Secret")
    }
}
