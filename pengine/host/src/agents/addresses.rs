//! Addresses that can't be right: words that are none, and those that something else has already.

use std::net::{IpAddr, Ipv4Addr};

use pengine::cib::{ConfiguredResource, ElementRef};

/// The agents that give a node an address.
const ADDRESSES: [&str; 2] = ["IPaddr2", "IPaddr"];
/// The beginnings of the names of agents that use the management board of a single machine.
#[cfg(feature = "catalog")]
const BOARDS: [&str; 5] = ["fence_ipmilan", "fence_idrac", "fence_ilo", "fence_imm", "fence_redfish"];

/// The address of a service or of a fence device's board, in one spelling.
#[cfg(feature = "catalog")]
pub(super) fn claim(resource: ElementRef<'_>) -> Option<String> {
    let text = address(resource).or_else(|| Some(board(resource)?.0))?;
    Some(text.parse::<IpAddr>().map_or_else(|_| text.to_owned(), |address| address.to_string()))
}

/// Says so if one of these primitives has the address of a service or fence device already.
#[cfg(feature = "catalog")]
pub(super) fn conflict<'c>(service: ElementRef<'_>, all: impl Iterator<Item = ElementRef<'c>>) -> Option<String> {
    // A template has the address of the primitives that use it.
    let mut others = all.filter(|other| other.id() != service.id() && [other.name(), service.name()] == ["primitive"; 2]);
    if let Some(own) = address(service).and_then(|text| text.parse::<IpAddr>().ok()) {
        let same = others.find(|other| address(*other).and_then(|text| text.parse().ok()) == Some(own))?;
        return Some(format!("{} has the address {own} already", same.id()?));
    }
    let own = board(service)?;
    let nodes = ConfiguredResource::of(service).parameter("pcmk_host_list");
    let same =
        others.find(|other| board(*other) == Some(own) && ConfiguredResource::of(*other).parameter("pcmk_host_list") != nodes)?;
    Some(format!("{} uses the board {} already, and each node has its own", same.id()?, own.0))
}

/// Why the agent can't use the address of a service.
#[must_use]
pub fn mistake(service: ElementRef<'_>) -> Option<String> {
    let text = address(service).filter(|text| *text != pengine::agent::STORED_SECRET)?;
    let Ok(own) = text.parse::<IpAddr>() else { return Some(format!("'{text}' is not a valid IP address")) };
    let (mask, bits) = (
        ConfiguredResource::of(service).parameter("cidr_netmask").filter(|mask| !mask.is_empty())?,
        if own.is_ipv4() { 32 } else { 128 },
    );
    let is_mask = mask.parse::<u8>().is_ok_and(|length| length <= bits) || own.is_ipv4() && mask.parse::<Ipv4Addr>().is_ok();
    (!is_mask).then(|| format!("'{mask}' is not a valid netmask. Use a number up to {bits}"))
}

/// Why a service must not be in a clone, if it is an address.
#[must_use]
pub fn against_clone(service: ElementRef<'_>) -> Option<String> {
    let id = service.id().filter(|_| {
        ConfiguredResource::of(service).agent().is_some_and(|agent| ADDRESSES.contains(&agent) || agent == "IPv6addr")
    })?;
    Some(format!("{id} is an address. In a clone, several nodes would answer for it at once"))
}

/// The address that a service gives to its node.
fn address(service: ElementRef<'_>) -> Option<&str> {
    ConfiguredResource::of(service)
        .agent()
        .filter(|agent| ADDRESSES.contains(agent))
        .and_then(|_| ConfiguredResource::of(service).parameter("ip"))
}

/// The address and port of the board that a fence device uses.
#[cfg(feature = "catalog")]
fn board(device: ElementRef<'_>) -> Option<(&str, Option<&str>)> {
    ConfiguredResource::of(device).agent().filter(|agent| BOARDS.iter().any(|board| agent.starts_with(board)))?;
    Some((
        ConfiguredResource::of(device).parameter("ip").or_else(|| ConfiguredResource::of(device).parameter("ipaddr"))?,
        ConfiguredResource::of(device).parameter("ipport"),
    ))
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use pengine::cib::EditableCib;
    use pengine::crm_language::{LoadMode, LoadOptions, load};

    use super::*;

    #[test]
    fn wrong_and_repeated_addresses_are_noticed() {
        let text = "primitive a ocf:heartbeat:IPaddr2 params ip=192.0.2.1\n\
                    primitive b ocf:heartbeat:IPaddr2 params ip=192.0.2.1\n\
                    primitive c ocf:heartbeat:IPaddr2 params ip=banana\n\
                    primitive d ocf:heartbeat:IPaddr2 params ip=192.0.2.2\n\
                    primitive e stonith:fence_ipmilan params ip=192.0.2.3 pcmk_host_list=n1\n\
                    primitive f stonith:fence_ipmilan params ip=192.0.2.3 pcmk_host_list=n2\n";
        let mut cib = EditableCib::empty("pacemaker-4.0");
        load(&mut cib, text, &LoadOptions::new(LoadMode::Add)).unwrap();
        let all = || cib.section("resources").unwrap().children();
        let remark =
            |service| Some(format!("{}: {}", ElementRef::id(service)?, mistake(service).or_else(|| conflict(service, all()))?));
        let found: Vec<String> = all().filter_map(remark).collect();
        assert_eq!(
            found,
            [
                "a: b has the address 192.0.2.1 already",
                "b: a has the address 192.0.2.1 already",
                "c: 'banana' is not a valid IP address",
                "e: f uses the board 192.0.2.3 already, and each node has its own",
                "f: e uses the board 192.0.2.3 already, and each node has its own",
            ]
        );
    }
}
