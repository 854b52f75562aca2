//! How well a rebalance evens out the clusters that `benches/placement --keep` has saved: `rebalance DIR/*-returned.xml`.

use std::error::Error;

use pengine::careful::{Rebalance, RebalanceError};
use pengine::{Cib, Settings};

fn main() -> Result<(), Box<dyn Error>> {
    let mut rows = Vec::new();
    for file in std::env::args().skip(1) {
        match Rebalance::plan(&Cib::parse(std::fs::read_to_string(&file)?)?, &Settings::default(), usize::MAX) {
            Ok(plan) => {
                rows.push([plan.before[1] - plan.before[0], plan.after[1] - plan.after[0], i64::try_from(plan.moves.len())?])
            }
            Err(RebalanceError::NoCapacities) => {}
            Err(error) => return Err(format!("{file}: {error}").into()),
        }
    }
    for (column, name) in ["difference in load before", "difference in load after", "number of moves"].into_iter().enumerate() {
        rows.sort_by_key(|row| row[column]);
        let middle = rows.get(rows.len() / 2).ok_or("name at least one CIB with capacities")?;
        println!("median {name} in {} clusters: {}", rows.len(), middle[column]);
    }
    Ok(())
}
