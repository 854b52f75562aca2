//! The element around a request: who asks whom for what (SVC-30).

use roxmltree::Document;

/// The name of the service.
pub const SERVICE: &str = "pengine";

/// How many bytes of a message are searched for the end of its first tag.
pub const LONGEST_TAG: usize = 4096;

/// The attributes of a message's element.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Envelope(Vec<(String, String)>);

impl Envelope {
    /// Reads the first tag of a message. None if there is none.
    pub fn read(text: &str) -> Option<Self> {
        let end = tag_end(text)?;
        let tag = format!("{}/>", text[..end].trim_end_matches('/'));
        let document = Document::parse(&tag).ok()?;
        let attributes = document.root_element().attributes();
        Some(Self(attributes.map(|attribute| (attribute.name().to_owned(), attribute.value().to_owned())).collect()))
    }

    /// Returns an attribute.
    pub fn get(&self, name: &str) -> Option<&str> {
        self.0.iter().find(|(at, _)| at == name).map(|(_, value)| value.as_str())
    }

    /// Whether this is a request to the scheduler.
    pub fn is_request(&self) -> bool {
        self.get("subt") == Some("request") && self.get("crm_sys_to") == Some(SERVICE)
    }

    /// Whether it asks for a plan.
    pub fn asks_for_plan(&self) -> bool {
        self.is_request() && self.get("crm_task") == Some("pe_calc")
    }
}

/// Returns where the `>` of the first tag is. One in an attribute's value doesn't count.
fn tag_end(text: &str) -> Option<usize> {
    let mut quote = None;
    for (at, byte) in text.bytes().enumerate() {
        match (quote, byte) {
            (None, b'>') => return Some(at),
            (None, b'"' | b'\'') => quote = Some(byte),
            (Some(open), _) if open == byte => quote = None,
            _ => {}
        }
    }
    None
}

/// Returns the CIB in a request.
///
/// No other tag can be mistaken for it, because `<` is always escaped in attributes, and Pacemaker sends no comments before the CIB. If
/// something else is cut out anyway, it is no complete element, and the parser refuses it.
pub fn cib(message: &str) -> Option<&str> {
    const END: &str = "</cib>";
    let is_cib = |at: &usize| message[at + 4..].starts_with([' ', '\n', '\t', '\r', '>', '/']);
    let start = message.match_indices("<cib").map(|(at, _)| at).find(is_cib)?;
    let cib = &message[start..];
    let tag_end = tag_end(cib)?;
    if cib[..tag_end].ends_with('/') {
        return Some(&cib[..=tag_end]);
    }
    Some(&cib[..cib.rfind(END)? + END.len()])
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    #[test]
    fn the_first_tag_is_read() {
        let envelope =
            Envelope::read(r#"<message t="a>b" subt='request' crm_sys_to="pengine" crm_task="pe_calc"><crm_xml>"#).unwrap();
        assert_eq!(envelope.get("t"), Some("a>b"));
        assert!(envelope.asks_for_plan());
        assert!(!Envelope::read("<message/>").unwrap().is_request());
        assert_eq!(["", "text", "<a", "<a b=\">", "<a b>"].map(Envelope::read), [None, None, None, None, None]);
    }

    #[test]
    fn the_cib_is_cut_out() {
        let cib_of = |inside: &str| cib(&format!("<m><crm_xml>{inside}</crm_xml></m>")).map(str::to_owned);
        assert_eq!(cib_of("<cib a=\"/\"><x/></cib>").unwrap(), "<cib a=\"/\"><x/></cib>");
        assert_eq!(cib_of("<cibs/><cib/>").unwrap(), "<cib/>");
        assert_eq!(cib_of("<cib>"), None);
        assert_eq!(cib_of("<other/>"), None);
    }
}
