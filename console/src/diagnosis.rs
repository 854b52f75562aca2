//! Shows why a service is where it is. Remedies that the console can carry out become buttons.

use maud::{Markup, html};
use pengine::Cib;
use pengine::explain::Diagnosis;
use pengine::report::passage::{Item, Passage, PassageKind};

use crate::session::Session;
use crate::wish::{Wish, suggestion};

/// Shows the diagnosis that was made for a CIB.
pub(crate) fn element(session: &Session, diagnosis: &Diagnosis, cib: &Cib) -> Markup {
    passages(session, &diagnosis.passages(), cib)
}

/// Shows some passages of a diagnosis.
pub(crate) fn passages(session: &Session, passages: &[Passage], cib: &Cib) -> Markup {
    html! {
        @for passage in passages {
            @if passage.kind == PassageKind::Title { h3 { (passage.text) } } @else { p { (passage.text) } }
            @if !passage.items.is_empty() {
                ul { @for item in &passage.items { li { (entry(session, item, cib)) } } }
            }
        }
    }
}

/// An item of a list, with a button if it is a remedy that the console can carry out.
pub(crate) fn entry(session: &Session, item: &Item, cib: &Cib) -> Markup {
    if let Item::Remedy { condition, measure, effect, .. } = item
        && let Some(wish) = Wish::of_measure_in(measure, cib)
    {
        return html! { (condition) (suggestion(session, &wish)) " → " (effect) };
    }
    html! {
        (item)
        @if let Item::Text { below, .. } = item && !below.is_empty() { ul { @for text in below { li { (text) } } } }
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use pengine::Settings;
    use pengine::cib::edit::{MoveKind, add_move};
    use pengine::crm_language::{parse, put_nodes_online};
    use pengine::explain::diagnose;

    use super::*;
    use crate::cluster_name::ClusterName;
    use crate::session::{Rights, User};

    /// The diagnosis of a service that is banned from the only node.
    fn banned(service: &str, node: &str) -> String {
        let (mut cib, _) = parse(&format!("node 1: {node}\nprimitive {service} Dummy\nproperty stonith-enabled=false")).unwrap();
        put_nodes_online(&mut cib);
        let root = cib.root().element_id();
        add_move(cib.tree_mut(), root, MoveKind::Ban, service, node, Default::default());
        let cib = Cib::parse(cib.to_xml()).unwrap();
        let session = Session::new(User { name: "alice".to_owned(), rights: Rights::Change }, ClusterName::default());
        element(&session, &diagnose(&cib, &Settings::default(), service, None).unwrap(), &cib).into_string()
    }

    #[test]
    fn the_button_that_ends_a_ban_has_the_whole_names() {
        for (service, node) in [("sign-on-portal", "ash"), ("web", "stoke-on-trent"), ("sign-on-portal", "stoke-on-trent")] {
            let page = banned(service, node);
            for (name, value) in [("action", "clear"), ("subject", service), ("node", node)] {
                assert!(page.contains(&format!(r#"name="{name}" value="{value}""#)), "{page}");
            }
        }
    }

    #[test]
    fn sentences_titles_and_nested_lists_stay_what_they_are() {
        let page = banned("web", "ash");
        assert!(
            page.starts_with("<p>web is stopped, and stays stopped.</p><p>The constraint 'cli-ban-web-on-ash' gives web"),
            "{page}"
        );
        assert!(page.contains("<h3>Nodes, best first</h3><ul><li>ash: -INFINITY<ul><li>"), "{page}");
    }
}
