//! The clusters that are judged.

use std::collections::BTreeSet;
use std::path::Path;

use fastrand::Rng;
use pengine::Cib;
use pengine::cib::{ConfiguredResource, ElementRef};
use pengine::config::Config;
use pengine_testing::plots::{LARGE, Plot};

pub type Names = BTreeSet<String>;

pub struct Subject {
    pub name: String,
    pub seed: u64,
    pub cib: Cib,
}

impl Subject {
    /// The XML files in a folder, and the `cib.xml` of its folders.
    pub fn in_folder(folder: &Path) -> impl Iterator<Item = Self> + use<> {
        let paths: BTreeSet<_> = folder.read_dir().unwrap().map(|entry| entry.unwrap().path()).collect();
        paths.into_iter().filter_map(|path| {
            let name = path.file_stem()?.to_str()?.to_owned();
            let file = if path.is_dir() { path.join("cib.xml") } else { path };
            (file.extension()? == "xml" && file.exists()).then(|| Self {
                seed: name.bytes().map(u64::from).sum(),
                name,
                cib: Cib::parse(std::fs::read_to_string(file).unwrap()).unwrap(),
            })
        })
    }

    /// Every third one has capacities. None if the plot is large, or its constraints contradict each other.
    pub fn random(seed: u64) -> Option<Self> {
        let (plot, mut chance) = (Plot::of(seed), Rng::with_seed(!seed));
        let with_capacity = |line: &str| match line.split(' ').next() {
            Some("node") => format!("{line} utilization cpu={}\n", chance.u8(2..6)),
            Some("primitive") if line.contains("ocf:x:") => format!("{line} utilization cpu={}\n", chance.u8(0..3)),
            Some("property") => format!("{line} placement-strategy=balanced\n"),
            _ => format!("{line}\n"),
        };
        let text: String = if seed % 3 == 2 { plot.text.lines().map(with_capacity).collect() } else { plot.text };
        let text = with_more_kinds(&text, &mut chance);
        let config = Config::from_crm(&text).ok().filter(|_| plot.nodes.len() < LARGE)?;
        Some(Self { name: seed.to_string(), seed, cib: config.cib().clone() })
    }

    pub fn elements(&self, kind: &str) -> impl Iterator<Item = ElementRef<'_>> {
        self.cib.root().descendants().filter(move |element| element.name() == kind)
    }

    /// The cluster nodes.
    pub fn nodes(&self) -> Vec<String> {
        let members = self.elements("node").filter(|node| node.attr("type").is_none_or(|kind| kind == "member"));
        members.filter_map(|node| node.attr("uname")).map(str::to_owned).collect()
    }

    /// The nodes that have a connection as their resource.
    pub fn remote_nodes(&self) -> Vec<String> {
        let connections = self.elements("primitive").filter(|primitive| primitive.attr("type") == Some("remote"));
        connections.filter_map(ElementRef::id).map(str::to_owned).collect()
    }

    /// The primitives apart from the fence devices.
    pub fn services(&self) -> Names {
        services_in(self.cib.root())
    }

    /// The services that the name of a primitive, a group or a clone stands for.
    pub fn members(&self, name: &str) -> Names {
        self.cib.root().descendants().filter(|element| element.id() == Some(name)).flat_map(services_in).collect()
    }
}

/// Gives the monitors other intervals, and sometimes adds a remote node and a bundle.
fn with_more_kinds(plot: &str, chance: &mut Rng) -> String {
    let mut text = String::new();
    for line in plot.lines() {
        let interval = chance.choice(["10s", "7s", "30s", "2min", "2500ms"]).unwrap();
        text += &line.replace("interval=10s", &format!("interval={interval}"));
        text.push('\n');
    }
    if chance.u8(..3) == 0 {
        text += "primitive far ocf:pacemaker:remote server=192.0.2.77 op monitor interval=10s\n\
                 primitive app ocf:x:service op monitor interval=15s\n";
        text += chance.choice(["location app-far app 100: far\n", "location app-far app rule -inf: #uname ne far\n"]).unwrap();
        if chance.u8(..5) > 0 {
            text += "primitive fence-far stonith:fence_x pcmk_host_list=far\n";
        }
    }
    if chance.u8(..4) == 0 {
        text += &format!(
            "primitive shop ocf:x:service op monitor interval=20s\n\
             bundle shops docker image=shop replicas={} network control-port=3121 primitive shop\n",
            chance.u8(1..3)
        );
    }
    text
}

fn services_in(element: ElementRef<'_>) -> Names {
    let primitives = element.descendants().chain([element]).filter(|part| part.name() == "primitive");
    primitives
        .filter(|&part| !ConfiguredResource::of(part).is_fence_device())
        .filter_map(ElementRef::id)
        .map(str::to_owned)
        .collect()
}
