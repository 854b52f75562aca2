//! Each link and picture in the pages of the repository leads to a file, and to a heading if it names one.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

use pulldown_cmark::{Event, Options, Parser, Tag, TagEnd};

fn pages(folder: &Path) -> Vec<PathBuf> {
    let mut found = Vec::new();
    for entry in fs::read_dir(folder).unwrap() {
        let path = entry.unwrap().path();
        let name = path.file_name().unwrap().to_string_lossy();
        if path.is_dir() && !name.starts_with('.') && !matches!(&*name, "target" | "node_modules") {
            found.extend(pages(&path));
        } else if name.ends_with(".md") && !path.is_symlink() {
            found.push(path);
        }
    }
    found
}

/// The names by which links reach the headings of a page.
fn anchors(text: &str) -> BTreeSet<String> {
    let (mut anchors, mut heading) = (BTreeSet::new(), String::new());
    for event in Parser::new_ext(text, Options::ENABLE_TABLES) {
        match event {
            Event::Start(Tag::Heading { .. }) => heading.clear(),
            Event::Text(part) | Event::Code(part) => heading.push_str(&part),
            Event::End(TagEnd::Heading(_)) => {
                let words = heading.to_lowercase().replace(' ', "-");
                anchors.insert(words.chars().filter(|&sign| sign.is_alphanumeric() || matches!(sign, '-' | '_')).collect());
            }
            _ => {}
        }
    }
    anchors
}

fn dead_links(page: &Path) -> Vec<String> {
    let text = fs::read_to_string(page).unwrap();
    let links = Parser::new_ext(&text, Options::ENABLE_TABLES).filter_map(|event| match event {
        Event::Start(Tag::Link { dest_url, .. } | Tag::Image { dest_url, .. }) => Some(dest_url.into_string()),
        _ => None,
    });
    let is_alive = |link: &str| {
        let (file, anchor) = link.split_once('#').unwrap_or((link, ""));
        let target = if file.is_empty() { page.to_owned() } else { page.with_file_name(file) };
        target.exists() && (anchor.is_empty() || fs::read_to_string(target).is_ok_and(|text| anchors(&text).contains(anchor)))
    };
    links.filter(|link| !link.contains("://") && !is_alive(link)).collect()
}

#[test]
fn no_page_has_a_dead_link() {
    let pages = pages(Path::new(env!("CARGO_MANIFEST_DIR")).ancestors().nth(2).unwrap());
    assert!(pages.len() > 30, "{pages:?}");
    let dead: Vec<_> = pages.iter().flat_map(|page| dead_links(page).into_iter().map(move |link| (page, link))).collect();
    assert!(dead.is_empty(), "{dead:#?}");
}

#[test]
fn missing_files_and_headings_are_found() {
    let folder = tempfile::tempdir().unwrap();
    let page = folder.path().join("page.md");
    fs::write(&page, "# A `b`, c\n\n[1](#a-b-c) [2](page.md#a-b-c) [3](page.md#d) ![4](gone.png) `[5](code.md)`").unwrap();
    assert_eq!(dead_links(&page), ["page.md#d", "gone.png"]);
}
