//! Judges harm from what the hosts really run, and from what the tenants have asked for. It never asks the controller.

use std::collections::{BTreeMap, BTreeSet};

use pengine::transition::Work;

use pengine_test_world::yard::hosts::{Hosts, Phase, places};
use pengine_test_world::yard::services::{CPU, MEM, Service, Shape, service_of, zone_of};

#[derive(Default)]
pub struct Judge {
    pub services: BTreeMap<String, Service>,
    pub drained: BTreeSet<String>,
    /// The services whose stop is expected in this episode, and the hosts where stops are.
    pub touched: BTreeSet<String>,
    pub affected: BTreeSet<String>,
    /// Healthy instances that were stopped in this episode without such a reason, with their hosts.
    pub bystanders: Vec<(String, String)>,
    /// There was room for all when one of them was stopped. Nobody can foresee the room that a later event brings.
    pub had_room: bool,
    pub started: Vec<String>,
    /// The highest priority that has asked for room in this episode.
    pub highest_claim: Option<i32>,
    /// The hosts at the beginning of the episode.
    pub before: Hosts,
    /// The episode is one drain or one update in a fleet with equal priorities.
    pub is_planned: bool,
    pub found: Vec<(&'static str, String)>,
}

impl Judge {
    fn needs(&self, resource: &str) -> (u32, u32) {
        let is_helper = resource.ends_with("-ip") || resource.ends_with("-vol");
        self.services.get(service_of(resource)).filter(|_| !is_helper).map_or((0, 0), |service| (service.cpu, service.mem))
    }

    fn priority(&self, resource: &str) -> i32 {
        self.services.get(service_of(resource)).map_or(0, |service| service.priority)
    }

    /// What the resources on a host need, if their priority is at least this one.
    fn used(&self, hosts: &Hosts, host: &str, priority: i32) -> (u32, u32) {
        let needs = hosts[host].procs.keys().filter(|id| self.priority(id) >= priority).map(|id| self.needs(id));
        needs.fold((0, 0), |sum, need| (sum.0 + need.0, sum.1 + need.1))
    }

    fn has_room(&self, hosts: &Hosts, host: &str, resource: &str, priority: i32) -> bool {
        let (used, need) = (self.used(hosts, host, priority), self.needs(resource));
        used.0 + need.0 <= CPU && used.1 + need.1 <= MEM
    }

    fn shares_zone(&self, hosts: &Hosts, host: &str, resource: &str) -> bool {
        let is_zoned = matches!(self.services.get(service_of(resource)), Some(Service { shape: Shape::Zoned(_), .. }));
        let in_zone = hosts.iter().filter(|(name, other)| other.member && zone_of(name) == zone_of(host));
        is_zoned
            && in_zone.flat_map(|(_, host)| host.procs.keys()).any(|id| id != resource && service_of(id) == service_of(resource))
    }

    fn homes<'h>(&self, hosts: &'h Hosts, resource: &str, priority: i32) -> Vec<&'h String> {
        let is_open =
            |name: &String| hosts[name].member && !self.drained.contains(name) && !hosts[name].procs.contains_key(resource);
        hosts
            .keys()
            .filter(|name| {
                is_open(name) && self.has_room(hosts, name, resource, priority) && !self.shares_zone(hosts, name, resource)
            })
            .collect()
    }

    /// One entry for each instance with needs that should run, and doesn't.
    pub fn missing(&self, hosts: &Hosts) -> Vec<String> {
        let units =
            self.services.values().filter(|service| !service.stopped).flat_map(Service::units).filter(|unit| unit.is_main);
        units
            .flat_map(|unit| vec![unit.id.clone(); (unit.count as usize).saturating_sub(places(hosts, &unit.id).len())])
            .collect()
    }

    fn is_needed_for_minimum(&self, hosts: &Hosts, resource: &str) -> bool {
        let service = self.services.get(resource).filter(|service| service.has_rules);
        service.is_some_and(|service| places(hosts, resource).len() < service.copies() as usize)
    }

    /// Looks at a job that is about to begin.
    pub fn watch(&mut self, hosts: &Hosts, work: &Work) {
        let (Some(resource), host) = (work.resource(), work.node()) else { return };
        let Some(service) = self.services.get(service_of(resource)) else { return };
        let name = &service.name;
        let phase = |id: &str| hosts[host].procs.get(id).copied();
        let mut harms = Vec::new();
        match work {
            Work::Start { .. } => {
                let is_cloned = matches!(service.shape, Shape::Replicas(_) | Shape::Database(_)) && resource == name;
                let is_active = hosts.iter().any(|(other, at)| at.procs.contains_key(resource) && (other == host || !is_cloned));
                let before = match service.shape {
                    Shape::Group if resource.ends_with("-srv") => Some((format!("{name}-vol"), Phase::Running)),
                    Shape::Group if resource.ends_with("-ip") => Some((format!("{name}-srv"), Phase::Running)),
                    Shape::Database(_) if resource.ends_with("-ip") => Some((name.clone(), Phase::Primary)),
                    _ => None,
                };
                harms.extend(is_active.then_some("runs twice"));
                harms.extend(
                    (self.needs(resource).0 > 0 && !self.has_room(hosts, host, resource, i32::MIN))
                        .then_some("overcommit at a start"),
                );
                harms.extend(self.shares_zone(hosts, host, resource).then_some("zone shared at a start"));
                harms.extend(before.is_some_and(|(id, wanted)| phase(&id) != Some(wanted)).then_some("order broken"));
                harms.extend(self.drained.contains(host).then_some("start on a drained host"));
                self.started.push(resource.to_owned());
                self.highest_claim = self.highest_claim.max(Some(service.priority));
            }
            Work::Promote { .. } => {
                harms.extend(hosts.values().any(|at| at.procs.get(resource) == Some(&Phase::Primary)).then_some("two primaries"));
            }
            Work::Stop { .. } if phase(resource).is_some() && self.needs(resource).0 > 0 => {
                let is_new =
                    self.started.iter().any(|id| id == resource) && !self.bystanders.iter().any(|(id, _)| service_of(id) == name);
                if !self.touched.contains(name) && !self.affected.contains(host) && !(is_new && service.copies() == 1) {
                    self.bystanders.push((resource.to_owned(), host.to_owned()));
                    self.had_room |= self.fits_without_moves(&self.before, hosts);
                }
                let is_planned = self.is_planned && phase(resource) != Some(Phase::Starting);
                let is_short = places(hosts, resource).len() < service.copies() as usize;
                harms.extend((is_planned && service.has_rules && is_short).then_some("below the minimum"));
            }
            _ => {}
        }
        self.found.extend(harms.into_iter().map(|harm| (harm, work.to_string())));
    }

    /// Whether all fits if only the instances move that have to. It tries the largest first, each on the emptiest host.
    fn fits_without_moves(&self, before: &Hosts, now: &Hosts) -> bool {
        let mut hosts = before.clone();
        for (name, host) in &mut hosts {
            host.member = now[name].member;
            let stays = host.member && !self.affected.contains(name);
            host.procs.retain(|id, _| stays && !self.touched.contains(service_of(id)));
        }
        let mut missing = self.missing(&hosts);
        missing.sort_by_key(|id| std::cmp::Reverse(self.needs(id).0 * 4 + self.needs(id).1));
        missing.into_iter().all(|id| {
            let load = |host: &&String| Some(self.used(&hosts, host, i32::MIN)).map(|used| (used.0 * 4).max(used.1));
            let home = self.homes(&hosts, &id, i32::MIN).into_iter().min_by_key(load).cloned();
            home.map(|home| hosts.get_mut(&home).unwrap().procs.insert(id, Phase::Running)).is_some()
        })
    }

    /// Looks at the settled end of an episode.
    pub fn close(&mut self, hosts: &Hosts) {
        let before = &std::mem::take(&mut self.before);
        let missing = self.missing(hosts);
        let (mut found, mut outgrown) = (Vec::new(), BTreeSet::new());
        for id in &missing {
            if let Some(home) = self.homes(hosts, id, i32::MIN).first() {
                found.push(("down although a host has room", format!("{id} fits on {home}")));
            } else if let Some(home) = self.homes(hosts, id, self.priority(id)).first() {
                found.push(("down while lower priorities run", format!("{id} would fit on {home}")));
            }
        }
        for (name, host) in hosts.iter().filter(|(_, host)| host.member) {
            let used = self.used(hosts, name, i32::MIN);
            // A replica that its minimum holds goes on with the needs that it has started with.
            let is_held = host.procs.keys().any(|id| self.is_needed_for_minimum(hosts, id));
            found.extend(((used.0 > CPU || used.1 > MEM) && !is_held).then(|| ("overcommit at rest", name.clone())));
            // It leaves in a later episode, as soon as there is room.
            outgrown.extend((used.0 > CPU || used.1 > MEM).then(|| name.clone()));
            let is_busy = self.drained.contains(name) && host.procs.keys().any(|id| !self.is_needed_for_minimum(hosts, id));
            found.extend(is_busy.then(|| ("drained host is busy", name.clone())));
            for id in host.procs.keys() {
                found.extend(self.shares_zone(hosts, name, id).then(|| ("zone shared at rest", id.clone())));
                found.extend(
                    self.services
                        .get(service_of(id))
                        .is_none_or(|service| service.stopped)
                        .then(|| ("runs unwanted", id.clone())),
                );
            }
        }
        for service in self.services.values().filter(|service| matches!(service.shape, Shape::Database(_))) {
            let primary = hosts.iter().find(|(_, host)| host.member && host.procs.get(&service.name) == Some(&Phase::Primary));
            let is_drained = places(hosts, &service.name).iter().all(|host| self.drained.contains(host));
            let serves = is_drained || primary.is_some_and(|(_, host)| host.procs.contains_key(&format!("{}-ip", service.name)));
            found.extend(
                (!serves && !places(hosts, &service.name).is_empty()).then(|| ("no primary or no address", service.name.clone())),
            );
        }
        self.bystanders.retain(|(id, host)| before[host].procs.contains_key(id));
        let fits = !self.bystanders.is_empty() && self.fits_without_moves(before, hosts);
        for (id, host) in &self.bystanders {
            let is_outranked = self.highest_claim > Some(self.priority(id));
            let harm = match (fits, places(hosts, id).len() < places(before, id).len() && missing.contains(id), is_outranked) {
                (true, _, true) if !self.had_room => "(bystander gave way before the room came)",
                (true, true, false) => "bystander left down, with room for all",
                // After a higher priority has stopped it, those that were waiting may have got the room.
                (true, ..) => "bystander restarted, with room for all",
                (false, true, false) => "bystander left down for no higher priority",
                (false, false, false) => "bystander restarted for no higher priority",
                (false, _, true) => "(bystander gave way to a higher priority)",
            };
            found.push((harm, format!("{id} on {host}")));
        }
        self.found.extend(found);
        self.touched.clear();
        self.affected = &self.drained | &outgrown;
        self.bystanders.clear();
        self.started.clear();
        (self.had_room, self.highest_claim) = (false, None);
    }
}
