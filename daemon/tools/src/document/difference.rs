//! Compares two configurations. The result is a patch for `cibadmin --patch`.

use std::collections::HashSet;
use std::fmt::Write;

use pengine::Cib;
use pengine::cib::{ElementRef, write_xml};

use super::version_of;
use super::xpath::path_of;
use pengine_controller::core::section;

/// A patch from one document to another. None if their configurations and versions are the same.
pub(crate) fn difference(old: &Cib, new: &Cib) -> Option<String> {
    let mut changes = String::new();
    let sections = |cib: &Cib| -> Vec<String> {
        let configuration = cib.root().child("configuration").into_iter();
        configuration.flat_map(|at| at.children().map(|section| section.name().to_owned()).collect::<Vec<_>>()).collect()
    };
    let mut names = sections(old);
    names.extend(sections(new).into_iter().filter(|name| !names.contains(name)).collect::<Vec<_>>());
    for name in names {
        match (section(old, &name), section(new, &name)) {
            (Some(old), Some(new)) => change_section(&mut changes, old, new),
            (Some(old), None) => remove(&mut changes, old),
            (None, Some(new)) => add(&mut changes, new, place_of(new)),
            (None, None) => {}
        }
    }
    let (source, target) = (version_of(old.root()), version_of(new.root()));
    if changes.is_empty() && source == target {
        return None;
    }
    let version = |name, version: pengine_control::Version| {
        let pengine_control::Version { admin_epoch, epoch, num_updates } = version;
        format!("    <{name} admin_epoch=\"{admin_epoch}\" epoch=\"{epoch}\" num_updates=\"{num_updates}\"/>\n")
    };
    let versions = version("source", source) + &version("target", target);
    Some(format!("<diff format=\"2\">\n  <version>\n{versions}  </version>\n{changes}</diff>\n"))
}

/// Compares a section. Each element in it stays, or is removed and added again.
fn change_section(changes: &mut String, old: ElementRef<'_>, new: ElementRef<'_>) {
    let texts = |section: ElementRef<'_>| section.children().map(write_xml).collect::<Vec<_>>();
    let (before, after) = (texts(old), texts(new));
    let both: HashSet<&String> = {
        let new: HashSet<&String> = after.iter().collect();
        before.iter().filter(|text| new.contains(text)).collect()
    };
    let stays = |texts: &'_ [String]| texts.iter().filter(|text| both.contains(text)).cloned().collect::<Vec<_>>();
    // In another order nothing stays.
    let keeps_order = stays(&before) == stays(&after);
    let is_same = |text: &String| keeps_order && both.contains(text);
    for (element, _) in old.children().zip(&before).filter(|(_, text)| !is_same(text)) {
        remove(changes, element);
    }
    for (position, (element, _)) in new.children().zip(&after).enumerate().filter(|(_, (_, text))| !is_same(text)) {
        add(changes, element, position);
    }
}

// Writing into a string can't fail.

fn remove(changes: &mut String, element: ElementRef<'_>) {
    let _ = writeln!(changes, "  <change operation=\"delete\" path=\"{}\"/>", path_of(element));
}

/// The position of a section.
fn place_of(section: ElementRef<'_>) -> usize {
    let sections = section.parent().into_iter().flat_map(ElementRef::children);
    sections.take_while(|at| at.element_id() != section.element_id()).count()
}

fn add(changes: &mut String, element: ElementRef<'_>, position: usize) {
    let Some(parent) = element.parent() else { return };
    let _ = writeln!(changes, "  <change operation=\"create\" path=\"{}\" position=\"{position}\">", path_of(parent));
    write_xml(element).lines().for_each(|line| {
        let _ = writeln!(changes, "    {line}");
    });
    changes.push_str("  </change>\n");
}
