//! The same question, every command: each prediction of a failure or a change agrees with what the cluster then does.

use fastrand::Rng;
use pengine_controller::Change;
use pengine_practice::Places;
use serde_json::{Value, json};

use super::embedder::Embedder;
use super::reading::{first_line, list, named, names, outages, paragraph};
use super::subjects::Names;
use super::{Findings, LeftOut, Live, Subject};

#[derive(Debug)]
pub enum Event {
    Failure(Vec<String>),
    /// A primitive fails on a node.
    Crash(String, String),
    Standby(String),
    Stop(String),
    Ban(String, String),
}

/// An event, and what really ran before and after it.
#[derive(Debug)]
pub struct Story {
    pub event: Event,
    pub before: Places,
    pub after: Places,
    /// The prediction says that the cluster takes the crashed resource for healthy.
    pub is_unnoticed: bool,
}

impl Event {
    fn draw(subject: &Subject, before: &Places, chance: &mut Rng) -> Self {
        let mut nodes = subject.nodes();
        chance.shuffle(&mut nodes);
        let is_plain = |name: &&String| subject.cib.section("resources").unwrap().children().any(|top| top.id() == Some(name));
        let plain = before.iter().filter(|(name, _)| is_plain(name)).filter_map(|(name, on)| Some((name, on.keys().next()?)));
        let instances = before.iter().flat_map(|(name, on)| on.keys().map(move |node| (name.clone(), node.clone())));
        let connections = Vec::from_iter(subject.remote_nodes().into_iter().filter(|name| !before[name].is_empty()));
        let services = Vec::from_iter(instances.filter(|(name, _)| !connections.contains(name)));
        match (chance.u8(..6), chance.choice(connections), chance.choice(services)) {
            (0 | 1, Some(remote), _) => return Self::Failure(vec![remote]),
            (2 | 3, _, Some((name, node))) => return Self::Crash(name, node),
            _ => {}
        }
        match (chance.u8(..10), chance.choice(Vec::from_iter(plain))) {
            (0..2, _) if nodes.len() > 2 => Self::Failure(nodes[..2].to_vec()),
            (0..6, _) if nodes.len() > 1 => Self::Failure(nodes[..1].to_vec()),
            (6, _) => Self::Stop(chance.choice(subject.services()).unwrap()),
            (7, Some((name, node))) => Self::Ban(name.clone(), node.clone()),
            _ => Self::Standby(nodes.remove(0)),
        }
    }

    /// The command that makes it, and the same for the library.
    fn change(&self) -> Option<(String, Change)> {
        match self {
            Self::Failure(_) | Self::Crash(..) => None,
            Self::Standby(node) => Some((format!("pengine node standby {node}"), Change::standby(node, true))),
            Self::Stop(name) => Some((format!("pengine resource stop {name}"), Change::stop(name))),
            Self::Ban(name, node) => Some((format!("pengine resource ban {name} {node}"), Change::ban(name, node))),
        }
    }

    fn in_scenario(&self) -> String {
        match self {
            Self::Failure(nodes) => format!("fail node {}", nodes.join(" ")),
            Self::Crash(name, node) => format!("fail {name} on {node}"),
            Self::Standby(node) => format!("standby {node}"),
            Self::Stop(name) => format!("stop {name}"),
            Self::Ban(name, node) => format!("ban {name} from {node}"),
        }
    }

    fn in_audit(&self) -> Option<Value> {
        match self {
            Self::Failure(nodes) if nodes.len() == 1 => Some(json!({"kind": "node_failure", "node": nodes[0]})),
            Self::Crash(name, node) => Some(json!({"kind": "resource_failure", "service": name, "node": node})),
            Self::Standby(node) => Some(json!({"kind": "standby", "node": node})),
            _ => None,
        }
    }

    fn in_what_if(&self) -> Option<String> {
        match self {
            Self::Failure(nodes) => Some(Vec::from_iter(nodes.iter().map(|node| format!("node:{node}=fails"))).join("&")),
            Self::Crash(name, node) => Some(format!("service={name}+on+{node}")),
            Self::Standby(node) => Some(format!("node:{node}=standby")),
            _ => None,
        }
    }

    /// The options that make `explain` assume it.
    fn in_explain(&self) -> String {
        match self {
            Self::Crash(name, node) => format!(" --resource-fail {name}@{node}"),
            _ => self.failed_nodes().iter().flat_map(|node| [" --node-fail ", node]).collect(),
        }
    }

    pub fn failed_nodes(&self) -> &[String] {
        if let Self::Failure(nodes) = self { nodes } else { &[] }
    }
}

pub fn primaries(places: &Places, name: &str) -> Names {
    places[name].iter().filter(|(_, is_promoted)| **is_promoted).map(|(node, _)| node.clone()).collect()
}

/// The services that ran, or had a primary, and no longer do.
pub fn lost(before: &Places, after: &Places) -> Names {
    let level = |places: &Places, name: &str| places.get(name).and_then(|nodes| nodes.values().max().copied());
    before.keys().filter(|name| level(after, name) < level(before, name)).cloned().collect()
}

impl Story {
    /// What is lost without having been told to stop.
    pub fn lost(&self) -> Names {
        let mut lost = lost(&self.before, &self.after);
        lost.retain(|name| !matches!(&self.event, Event::Stop(stopped) if stopped == name));
        // Nobody misses the connection to a remote node that is off.
        lost.retain(|name| !self.event.failed_nodes().contains(name));
        lost
    }

    /// The services that don't run in the end, or could have a primary and have none.
    pub fn missing(&self, subject: &Subject) -> Names {
        let marks = subject.elements("nvpair").filter(|pair| pair.attr("name") == Some("promotable"));
        let bundles = subject
            .elements("bundle")
            .filter(|bundle| bundle.children().any(|part| part.attr("promoted-max").or(part.attr("masters")).is_some()));
        let clones = marks.filter_map(|pair| pair.parent()?.parent()).chain(subject.elements("master")).chain(bundles);
        let promotable: Names = clones.flat_map(|clone| subject.members(clone.id().unwrap())).collect();
        let is_missing = |name: &&String| {
            self.after[*name].is_empty() || promotable.contains(*name) && primaries(&self.after, name).is_empty()
        };
        self.after.keys().filter(is_missing).cloned().collect()
    }

    /// Requires that a line names all that is lost, and calls nothing down that works.
    pub fn judge_outages(&self, subject: &Subject, who: &str, line: &str, found: &mut Findings) {
        let said = outages(subject, line);
        let is_complete = self.lost().is_subset(&said) || line.contains(" more ");
        found.require(is_complete && said.is_subset(&self.missing(subject)), who, || format!("{line}\n  {self:?}"));
    }

    /// The same, and it has to say where each primary goes, and to name what moves.
    fn judge_summary(&self, subject: &Subject, who: &str, line: &str, found: &mut Findings) {
        self.judge_outages(subject, who, line, found);
        for (name, nodes) in self.after.iter().filter(|_| !line.contains(" more")) {
            let sentences = || line.split(". ").filter(|sentence| named(subject, sentence).contains(name));
            let tells = |node: &String| {
                sentences().any(|sentence| sentence.split([' ', ',']).any(|word| word.trim_end_matches('.') == node))
            };
            let has_moved = nodes.keys().any(|node| !self.before[name].contains_key(node));
            let is_told = primaries(&self.after, name).difference(&primaries(&self.before, name)).all(tells);
            found.require(is_told && (!has_moved || sentences().next().is_some()), who, || format!("{name}: {line}\n  {self:?}"));
        }
    }

    /// What interrupts a transition at a moment that no prediction knows.
    fn interruption(&self) -> Option<LeftOut> {
        let loses_remote = self.event.failed_nodes().iter().any(|node| self.before.contains_key(node));
        loses_remote.then_some("the failed starts of a connection interrupt its plan, and the next one breaks a tie differently")
    }

    /// Whether the event costs the predicted services, and leaves others on other nodes than predicted.
    fn differs_only_in_places(&self, subject: &Subject, outcome: &Value) -> bool {
        let is_outage = |effect: &&Value| ["down", "maybe_down", "no_primary"].contains(&effect["kind"].as_str().unwrap());
        let said: Names =
            list(&outcome["effects"]).iter().filter(is_outage).flat_map(|effect| names(&effect["resources"])).collect();
        let mut differences = Findings::default();
        self.judge_places(subject, "", outcome, &mut differences);
        !differences.0.is_empty() && self.lost().is_subset(&said) && said.is_subset(&self.missing(subject))
    }

    /// Requires that an outcome in JSON leads to the real places.
    fn judge_places(&self, subject: &Subject, who: &str, outcome: &Value, found: &mut Findings) {
        for (name, nodes) in &self.after {
            let fenced = names(&outcome["fenced"]);
            let is_gone =
                |node: &String| self.event.failed_nodes().contains(node) || fenced.contains(node) && !nodes.contains_key(node);
            let mut said: Names = self.before[name].keys().filter(|node| !is_gone(node)).cloned().collect();
            // That the crashed instance is gone goes without saying, unless the cluster recovers it.
            said.retain(|node| {
                nodes.contains_key(node) || !matches!(&self.event, Event::Crash(crashed, on) if (crashed, on) == (name, node))
            });
            for effect in list(&outcome["effects"]).iter().filter(|effect| names(&effect["resources"]).contains(name)) {
                match effect["kind"].as_str().unwrap() {
                    "down" | "maybe_down" => said.clear(),
                    "stop" | "start" | "move" | "migrate" => said = &(&said - &names(&effect["from"])) | &names(&effect["to"]),
                    _ => {}
                }
            }
            // That a replica ends with the host of its container goes without saying.
            said.retain(|node| {
                nodes.contains_key(node) || subject.nodes().contains(node) || self.event.failed_nodes().is_empty()
            });
            found.require(said.iter().eq(nodes.keys()), who, || format!("{name} on {said:?}\n  {self:?}"));
        }
    }
}

fn expectations(places: &Places) -> Vec<String> {
    let of_service = |name: &String| {
        let [nodes, primaries] =
            [places[name].keys().cloned().collect(), primaries(places, name)].map(|nodes: Names| Vec::from_iter(nodes).join(" "));
        let place = if nodes.is_empty() { format!("{name} stopped") } else { format!("{name} on {nodes}") };
        [place].into_iter().chain((!primaries.is_empty()).then(|| format!("{name} promoted on {primaries}")))
    };
    places.keys().flat_map(of_service).collect()
}

pub fn judge(subject: &Subject, live: &Live, chance: &mut Rng, found: &mut Findings) -> Result<Story, LeftOut> {
    let (program, before) = (&live.program, live.settle()?);
    let event = Event::draw(subject, &before, chance);
    program.write("before.xml", &live.cib());
    let failures = event.in_explain();
    let question = event.change().map_or_else(|| format!("pengine explain -L{failures}"), |(command, _)| command + " --dry-run");
    let said = program.run(&question);
    if !said.is_success && event.change().is_some() {
        return Err("the change is refused");
    }
    let (mut summaries, outcome) = (vec![("1 prediction", first_line(&said.text))], program.json(&question));
    summaries.extend(event.in_what_if().map(|query| ("1 What if", what_if(live, &query))));
    if let Some((command, _)) = event.change() {
        let made = program.run(&command);
        found.require(made.is_success, "1 change", || format!("{made:?}"));
        let [old, new] = [program.run("cat before.xml").text, live.cib()];
        let status = |xml: &str| xml.find("<status").unwrap();
        program.write("start.xml", &format!("{}{}", &new[..status(&new)], &old[status(&old)..]));
        program.write("new.xml", &format!("{}<status/></cib>", &new[..status(&new)]));
        summaries.push(("1 --diff", first_line(&program.run("pengine explain before.xml --diff new.xml").text)));
    } else {
        program.write("start.xml", &live.cib());
        match &event {
            Event::Crash(name, node) => live.crash(name, node),
            _ => live.switch_off(event.failed_nodes()),
        }
    }
    let story = Story { event, before, after: live.settle()?, is_unnoticed: !outcome["unnoticed"].is_null() };
    if story.after.values().flat_map(|nodes| nodes.keys()).any(|node| story.after.get(node).is_some_and(|hosts| hosts.is_empty()))
    {
        return Err("a remote node goes on without its connection, out of the cluster's sight");
    }
    if let Some(reason) = story.interruption()
        && story.differs_only_in_places(subject, &outcome["outcome"])
    {
        return Err(reason);
    }
    for (who, line) in summaries {
        story.judge_summary(subject, who, &line, found);
    }
    story.judge_places(subject, "1 JSON", &outcome["outcome"], found);
    if let Some(name) = story.lost().first().filter(|_| !outcome["outcome"]["no_quorum"].is_null()) {
        let text = program.run(&format!("pengine explain {name} start.xml{failures}")).text;
        let own = text.split("\n\n").nth(1).unwrap_or_default();
        let promises =
            |line: &str| ["will move", "moves from"].iter().any(|words| line.contains(words)) && !line.contains("wait");
        found.require(!promises(&first_line(own)), "1 explain", || text.clone());
    }
    let mut expected = expectations(&story.after);
    // A node that is not fenced may be alive for all that the cluster knows, so `--expect` promises no stop there.
    let problems = outcome["problems"].to_string();
    expected
        .retain(|text| text.strip_suffix(" stopped").is_none_or(|name| !problems.contains(&format!("the state of {name} on"))));
    // Nor does it for a resource that has failed and is blocked, or for a remote node that can't be fenced, and what has run there.
    let waits_for_fencing = |node: &String| names(&outcome["outcome"]["unfenced"]).contains(node);
    let is_unfenced = |node: &String| waits_for_fencing(node) && story.before.contains_key(node);
    let may_be_active = |name: &str| {
        matches!(&story.event, Event::Crash(crashed, node) if crashed == name && (problems.contains("blocked") || waits_for_fencing(node)))
            || story
                .event
                .failed_nodes()
                .iter()
                .any(|node| is_unfenced(node) && (node == name || story.before[name].contains_key(node)))
    };
    expected.retain(|text| text.strip_suffix(" stopped").is_none_or(|name| !may_be_active(name)));
    expected.extend(story.event.failed_nodes().iter().map(|node| format!("{node} offline")));
    let options: String = expected.iter().flat_map(|text| [" --expect '", text, "'"]).collect();
    let said = program.run(&format!("pengine explain start.xml{failures}{options}"));
    found.require(said.is_success, "1 --expect", || format!("{}{}\n  {story:?}", said.errors, said.text));
    judge_scenario(live, &story, found);
    judge_audit(subject, live, &story, chance, found);
    judge_preview(subject, &story, found);
    Ok(story)
}

fn what_if(live: &Live, query: &str) -> String {
    let page = live.page(&format!("/what-if?{query}"));
    // An instance on a remote node keeps running if the connection to that node is lost.
    let cib = live.cib();
    let is_stopping_all = page.contains("The cluster has no quorum")
        && cib.contains("name=\"no-quorum-policy\" value=\"stop\"")
        && !cib.contains("type=\"remote\"");
    assert!(
        !is_stopping_all || !page.contains("other instances keep running"),
        "What if has drawn a plan with quorum for {query}"
    );
    paragraph(&page, if page.contains("id=\"summary\"") { "id=\"summary\"" } else { "<p class=\"verdict" })
}

fn judge_scenario(live: &Live, story: &Story, found: &mut Findings) {
    // The connection to a remote node that can't be fenced stays failed, and is not stopped.
    let is_judged = |text: &&String| story.event.failed_nodes().iter().all(|node| **text != format!("{node} stopped"));
    let lines =
        |places| expectations(places).iter().filter(is_judged).flat_map(|text| ["expect ", text, "\n"]).collect::<String>();
    // A demotion helps only a primary whose process is still there.
    let event = match &story.event {
        Event::Crash(name, node)
            if story.before[name][node] && !story.is_unnoticed && live.cib().contains("on-fail=\"demote\"") =>
        {
            format!("fail monitor {name} on {node} once")
        }
        event => event.in_scenario(),
    };
    let today = live.program.run("date -u '+%F %R'").text;
    let script = format!("cluster cluster.xml\ndate {today}{}{}\n{}", lines(&story.before), event, lines(&story.after));
    live.program.write("story.scenario", &script);
    let said = live.program.run("pengine test story.scenario");
    found.require(said.is_success, "1 test", || format!("{}{}\n  {story:?}", said.errors, said.text));
}

/// Asks `audit`, or `report`, which has the same audit as a page.
fn judge_audit(subject: &Subject, live: &Live, story: &Story, chance: &mut Rng, found: &mut Findings) {
    let Some(scenario) = story.event.in_audit() else { return };
    if let ([node], 0) = (story.event.failed_nodes(), chance.u8(..4)) {
        let page = live.program.run("pengine report before.xml").text;
        let calm = Story {
            event: Event::Failure(Vec::new()),
            before: story.before.clone(),
            after: story.before.clone(),
            is_unnoticed: false,
        };
        calm.judge_outages(subject, "1 report", &paragraph(&page, "class=\"headline\""), found);
        let rows = page.split("<li>").skip(1).filter_map(|row| row.split('<').next()?.split_once(": "));
        let is_meant = |scenarios: &str| scenarios.split([' ', ',']).next() == Some(node) && scenarios.contains(" fails");
        let row: String = rows.filter(|(scenarios, _)| is_meant(scenarios)).map(|(_, losses)| losses).collect();
        return story.judge_outages(subject, "1 report", &row, found);
    }
    let audit = live.program.json("pengine audit before.xml");
    let is_meant = |tried: &Value| scenario.as_object().unwrap().iter().all(|(name, value)| tried[name] == *value);
    let results = list(&audit["scenarios"]).iter().filter(|result| is_meant(&result["scenario"]));
    let losses = results.flat_map(|result| list(&result["lost"]).iter().chain(list(&result["demoted"])));
    let said: Names = losses.flat_map(|loss| subject.members(loss.as_str().or(loss["service"].as_str()).unwrap())).collect();
    // The connection to a remote node that is fenced for its resource is no service.
    let mut lost = story.lost();
    lost.retain(|name| !matches!(&story.event, Event::Crash(_, node) if node == name));
    found.require(said == lost, "1 audit", || format!("{said:?}\n  {story:?}"));
}

fn judge_preview(subject: &Subject, story: &Story, found: &mut Findings) {
    let Some((_, change)) = story.event.change() else { return };
    // The library refuses configurations with errors, which a daemon may inherit.
    let Some(mut embedder) = Embedder::start(&subject.cib, &subject.nodes()) else { return };
    let places = |status: &pengine_controller::Status| -> Places {
        let nodes = |name| {
            status.running_on(name).into_iter().map(|node| (node.to_owned(), status.promoted_on(name).contains(&node))).collect()
        };
        story.before.keys().map(|name| (name.clone(), nodes(name))).collect()
    };
    found.compare("1 library", &places(&embedder.controller.status()), &story.before);
    let said = places(&embedder.controller.preview(&change).unwrap().status);
    // A preview assumes that attributes stay as they are. Each change of one leads to a new plan, which may break a tie differently.
    let has_held_attributes = embedder.apply_with_fixed_attributes(change);
    found.compare("1 preview", &said, &places(&embedder.controller.status()));
    if !has_held_attributes {
        found.compare("1 preview and practice", &said, &story.after);
    }
}
