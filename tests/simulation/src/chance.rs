//! All that a world leaves to chance. Scenarios and lives draw it at random, and the sweep tries each outcome.

use std::fmt::Debug;

use fastrand::Rng;

/// Something that takes time.
#[derive(Debug, Clone, Copy)]
pub enum Span {
    /// The work of an agent or a disk, which usually takes so many milliseconds.
    Work(u64),
    /// The way of a message.
    Message,
    /// The pause of a daemon after an input.
    Stall,
    /// The vote of a quorum device, which takes at most so many milliseconds.
    Vote(u64),
}

/// Decides what the rules leave open.
pub trait Chance: Debug {
    /// How long something takes this time, in milliseconds.
    fn span_ms(&mut self, span: Span) -> u64;

    /// One of so many outcomes, of which 0 is the usual one.
    fn outcome(&mut self, count: usize) -> usize;

    /// The outcomes that remain to be tried. None while an outcome that was asked for is still to come.
    fn untried(&self) -> Option<&[Detour]> {
        Some(&[])
    }

    fn copy(&self) -> Box<dyn Chance>;
}

impl Clone for Box<dyn Chance> {
    fn clone(&self) -> Self {
        self.copy()
    }
}

/// Random outcomes.
#[derive(Debug, Clone)]
pub struct Random {
    numbers: Rng,
    /// Agents, disks, messages and daemons are sometimes very slow.
    is_uneven: bool,
}

impl Random {
    /// Without a seed, work takes its usual time.
    pub fn new(seed: Option<u64>) -> Self {
        Self { numbers: Rng::with_seed(seed.unwrap_or(1)), is_uneven: seed.is_some() }
    }

    fn is_slow(&mut self, once_in: u32) -> bool {
        self.is_uneven && self.numbers.u32(..once_in) == 0
    }
}

impl Chance for Random {
    fn span_ms(&mut self, span: Span) -> u64 {
        let limit_ms = match span {
            Span::Work(usual_ms) if !self.is_uneven => return usual_ms,
            Span::Work(usual_ms) if self.is_slow(10) => usual_ms * 200,
            Span::Work(usual_ms) => usual_ms * 3,
            Span::Message if self.is_slow(30) => 500,
            Span::Message => 3,
            Span::Stall if self.is_slow(300) => 1_000,
            Span::Stall => return 0,
            Span::Vote(most_ms) => most_ms + 1,
        };
        self.numbers.u64(..limit_ms)
    }

    fn outcome(&mut self, count: usize) -> usize {
        self.numbers.usize(..count)
    }

    fn copy(&self) -> Box<dyn Chance> {
        Box::new(self.clone())
    }
}

/// An unusual outcome of one choice.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Detour {
    /// How many choices come before it.
    pub choice: usize,
    pub outcome: usize,
}

/// The usual times and outcomes, with at most one detour. It lists the detours that it has passed by.
#[derive(Debug, Clone, Default)]
pub struct Enumerated {
    due: Option<Detour>,
    choices: usize,
    passed: Vec<Detour>,
}

impl Enumerated {
    pub fn taking(detour: Option<Detour>) -> Self {
        Self { due: detour, ..Self::default() }
    }
}

impl Chance for Enumerated {
    fn span_ms(&mut self, span: Span) -> u64 {
        match span {
            Span::Work(span_ms) | Span::Vote(span_ms) => span_ms,
            Span::Message => 1,
            Span::Stall => 0,
        }
    }

    fn outcome(&mut self, count: usize) -> usize {
        let choice = self.choices;
        self.choices += 1;
        self.passed.extend((1..count).map(|outcome| Detour { choice, outcome }));
        self.due.take_if(|detour| detour.choice == choice).map_or(0, |detour| detour.outcome)
    }

    fn untried(&self) -> Option<&[Detour]> {
        self.due.is_none().then_some(&self.passed)
    }

    fn copy(&self) -> Box<dyn Chance> {
        Box::new(self.clone())
    }
}
