//! Draws a neighbourhood twice: from left to right for wide screens, and from top to bottom for narrow ones. The style sheet shows one.

use maud::{Markup, html};
use pengine::cib::ElementRef;

use super::bonds::Side;
use super::neighbourhood::{Blame, Branch, Fork, Neighbourhood};
use crate::cluster::View;
use crate::links::service_path;
use crate::overview::Board;
use crate::service::state::Standing;

// All sizes are in pixels.
const BOX_HEIGHT: i32 = 62;
/// From one box to the one below it.
const ROW: i32 = 74;
/// The height of a line of text between boxes.
const NOTE: i32 = 26;
const WIDE_BOX: i32 = 196;
/// From one box to the one beside it.
const COLUMN: i32 = 232;
const NARROW_WIDTH: i32 = 320;
/// How far a box stands in below the one that it belongs to.
const INDENT: i32 = 26;
/// The length of the head of an arrow.
const HEAD: i32 = 7;

const NEEDED: &str = "It depends on";
const DEPENDENT: &str = "Depends on it";

pub(super) fn element(around: &Neighbourhood<'_>, board: &Board, view: &View) -> Markup {
    html! {
        (wide(around, board, view))
        (narrow(around, board, view))
        p.soft.legend {
            @if !around.needed.shown.is_empty() || !around.dependent.shown.is_empty() {
                "An arrow points to what a resource depends on. A dashed line is only a preference."
            }
            @if around.has(Blame::Cause) { " Thick lines lead to the cause." }
        }
    }
}

/// The place of a box.
#[derive(Debug, Clone, Copy)]
struct Frame {
    x: i32,
    y: i32,
    width: i32,
}

impl Frame {
    fn middle(self) -> i32 {
        self.y + BOX_HEIGHT / 2
    }

    fn right(self) -> i32 {
        self.x + self.width
    }
}

/// A drawing that grows.
struct Sheet<'b> {
    board: &'b Board,
    view: &'b View,
    lines: Vec<Markup>,
    boxes: Vec<Markup>,
    /// The edges of all that is drawn: left, top, right and bottom.
    edges: [i32; 4],
}

fn wide(around: &Neighbourhood<'_>, board: &Board, view: &View) -> Markup {
    let mut sheet = Sheet::new(board, view);
    let middle = Frame { x: 0, y: 0, width: WIDE_BOX };
    sheet.service(&around.middle, middle, true);
    for (fork, side, title) in [(&around.needed, Side::Needed, NEEDED), (&around.dependent, Side::Dependent, DEPENDENT)] {
        if !fork.shown.is_empty() {
            sheet.note("title", beside(middle, side), -NOTE, title);
            sheet.beside(fork, side, middle);
        }
    }
    sheet.below(&around.family, None, middle, ROW);
    sheet.finish("across")
}

fn narrow(around: &Neighbourhood<'_>, board: &Board, view: &View) -> Markup {
    let mut sheet = Sheet::new(board, view);
    let middle = Frame { x: 0, y: 0, width: NARROW_WIDTH };
    sheet.service(&around.middle, middle, true);
    let mut y = sheet.below(&around.family, None, middle, ROW);
    for (fork, side, title) in [(&around.needed, Side::Needed, NEEDED), (&around.dependent, Side::Dependent, DEPENDENT)] {
        if !fork.shown.is_empty() {
            sheet.note("title", 0, y, title);
            // The lines begin below the title, so that those of the two sides don't run into each other.
            y = sheet.below(fork, Some(side), Frame { y: y + NOTE - BOX_HEIGHT, ..middle }, y + NOTE);
        }
    }
    sheet.finish("down")
}

/// Where the column next to a box begins.
fn beside(frame: Frame, side: Side) -> i32 {
    if side == Side::Needed { frame.x - COLUMN } else { frame.x + COLUMN }
}

impl<'b> Sheet<'b> {
    fn new(board: &'b Board, view: &'b View) -> Self {
        Self { board, view, lines: Vec::new(), boxes: Vec::new(), edges: [0; 4] }
    }

    /// Draws neighbours in the next column, from the height of their service down. Returns where the free room begins.
    fn beside(&mut self, fork: &Fork<'_>, side: Side, from: Frame) -> i32 {
        let (x, mut y) = (beside(from, side), from.y);
        for branch in &fork.shown {
            let frame = Frame { x, y, width: WIDE_BOX };
            let (needed, dependent) = if side == Side::Needed { (frame, from) } else { (from, frame) };
            let (tip, bend) = (needed.right(), (needed.right() + dependent.x) / 2);
            let path = format!("M{} {}H{bend}V{}H{}", dependent.x, dependent.middle(), needed.middle(), tip + HEAD);
            self.line(branch, &path, Some(head(tip, needed.middle(), (HEAD, 0))));
            self.service(branch, frame, false);
            y = if branch.next.shown.is_empty() {
                self.further(&branch.next, frame)
            } else {
                self.beside(&branch.next, side, frame)
            };
        }
        self.more(fork, x, y)
    }

    /// Says below a box how many neighbours it has beyond the drawing.
    fn further(&mut self, fork: &Fork<'_>, frame: Frame) -> i32 {
        if fork.more == 0 {
            return frame.y + ROW;
        }
        self.note("more", frame.x + INDENT / 2, frame.y + BOX_HEIGHT, &format!("and {} more behind it", fork.more));
        frame.y + BOX_HEIGHT + NOTE + HEAD
    }

    /// Draws neighbours below their service, from `y` down. The family has no side. Returns where the free room begins.
    fn below(&mut self, fork: &Fork<'_>, side: Option<Side>, from: Frame, mut y: i32) -> i32 {
        let (x, trunk, top) = (from.x + INDENT, from.x + INDENT / 3, from.y + BOX_HEIGHT);
        for branch in &fork.shown {
            let frame = Frame { x, y, width: from.width - INDENT };
            let tip = side.map(|side| match side {
                Side::Needed => head(x, frame.middle(), (-HEAD, 0)),
                Side::Dependent => head(trunk, top, (0, HEAD)),
            });
            self.line(branch, &format!("M{trunk} {top}V{}H{x}", frame.middle()), tip);
            self.service(branch, frame, false);
            y = if branch.next.shown.is_empty() {
                self.further(&branch.next, frame)
            } else {
                self.below(&branch.next, side, frame, y + ROW)
            };
        }
        self.more(fork, x, y)
    }

    fn more(&mut self, fork: &Fork<'_>, x: i32, y: i32) -> i32 {
        if fork.more == 0 {
            return y;
        }
        self.note("more", x, y - HEAD, &format!("and {} more", fork.more));
        y + NOTE
    }

    fn note(&mut self, class: &str, x: i32, y: i32, text: &str) {
        self.cover([x, y, x, y + NOTE]);
        self.boxes.push(html! { text class=(class) x=(x) y=(y + 17) { (text) } });
    }

    fn line(&mut self, to: &Branch<'_>, path: &str, head: Option<String>) {
        let is_blamed = to.blame != Blame::None;
        let line = html! { g.tie.wish[!to.is_mandatory].blamed[is_blamed] { path d=(path) {} @if let Some(head) = head { path.head d=(head) {} } } };
        // Lines share their first part, where the marked one has to be on top.
        self.lines.insert(if is_blamed { self.lines.len() } else { 0 }, line);
    }

    fn service(&mut self, branch: &Branch<'_>, frame: Frame, is_middle: bool) {
        let Frame { x, y, width } = frame;
        self.cover([x, y, frame.right(), y + BOX_HEIGHT]);
        let id = ElementRef::id(branch.definition).unwrap_or_default();
        let standing = Standing::of(branch.definition, self.board, &self.view.down());
        let ((class, sign, _), state) = (standing.state.look(), standing.text());
        let blame = match branch.blame {
            Blame::Cause => ", the cause",
            Blame::Link => ", on the way to the cause",
            Blame::None => "",
        };
        let room = width - 20;
        let content = html! {
            title { (id) ": " (state) "; " (branch.tie) (blame) }
            rect x=(x) y=(y) width=(width) height=(BOX_HEIGHT) rx="8" {}
            text.name x=(x + 10) y=(y + 20) { (shortened(id, room * 10 / 88)) }
            text x=(x + 10) y=(y + 37) { (sign) " " (shortened(&state, room * 10 / 66 - 2)) }
            text.how x=(x + 10) y=(y + 53) { (shortened(&branch.tie, room * 10 / 60)) }
            @if branch.blame == Blame::Cause {
                rect.flag x=(frame.right() - 58) y=(y - 8) width="50" height="16" rx="8" {}
                text.flag x=(frame.right() - 33) y=(y + 4) { "cause" }
            }
        };
        self.boxes.push(html! {
            @if is_middle {
                g.service.middle.(class) { (content) }
            } @else {
                a.service.(class).blamed[branch.blame != Blame::None] href=(service_path(id)) { (content) }
            }
        });
    }

    fn cover(&mut self, [left, top, right, bottom]: [i32; 4]) {
        let old = self.edges;
        self.edges = [old[0].min(left), old[1].min(top), old[2].max(right), old[3].max(bottom)];
    }

    fn finish(self, class: &str) -> Markup {
        // The margin has room for thick lines and the mark of the focus.
        let [left, top, right, bottom] = self.edges;
        let (width, height) = (right - left + 12, bottom - top + 12);
        html! {
            svg.ties.(class) viewBox={ (left - 6) " " (top - 6) " " (width) " " (height) } width=(width) height=(height) role="group" aria-label="Dependencies" {
                @for part in self.lines.iter().chain(&self.boxes) { (part) }
            }
        }
    }
}

/// The head of an arrow with its tip at a point. Its base is so far away.
fn head(x: i32, y: i32, (across, down): (i32, i32)) -> String {
    let (side_x, side_y) = (down * 2 / 3, across * 2 / 3);
    format!("M{x} {y}L{} {}L{} {}Z", x + across + side_x, y + down + side_y, x + across - side_x, y + down - side_y)
}

/// A text with at most so many characters. Names often differ only at their end, so the middle goes.
fn shortened(text: &str, most: i32) -> String {
    let (characters, most): (Vec<char>, usize) = (text.chars().collect(), most.try_into().unwrap_or_default());
    if characters.len() <= most {
        return text.to_owned();
    }
    let end = most / 3;
    characters[..most.saturating_sub(end + 1)].iter().chain(&['…']).chain(&characters[characters.len() - end..]).collect()
}
