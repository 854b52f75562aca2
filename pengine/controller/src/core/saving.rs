//! How the engine's types in a core are saved.

/// A CIB as its text.
pub(super) mod cib {
    use pengine::Cib;
    use serde::de::Error;
    use serde::{Deserialize, Deserializer, Serializer};

    pub fn serialize<S: Serializer>(cib: &Cib, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(&cib.to_xml())
    }

    pub fn deserialize<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Cib, D::Error> {
        Cib::parse(String::deserialize(deserializer)?).map_err(D::Error::custom)
    }
}
