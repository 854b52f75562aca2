//! How the engine's types in a core are saved.

/// A CIB as its text.
pub(crate) mod cib {
    use pengine::Cib;
    use serde::de::Error;
    use serde::{Deserialize, Deserializer, Serializer};

    pub fn serialize<S: Serializer>(cib: &Cib, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(&cib.to_xml())
    }

    pub fn deserialize<'de, D: Deserializer<'de>, C: From<Cib>>(deserializer: D) -> Result<C, D::Error> {
        Cib::parse(String::deserialize(deserializer)?).map(C::from).map_err(D::Error::custom)
    }
}
