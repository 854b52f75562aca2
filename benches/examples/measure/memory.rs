//! Measures the memory of this process.

use std::error::Error;

/// The most memory that the process has had so far.
pub fn peak_mb() -> Result<u64, Box<dyn Error>> {
    let status = std::fs::read_to_string("/proc/self/status")?;
    let peak = status.lines().find_map(|line| line.strip_prefix("VmHWM:")?.trim().strip_suffix(" kB"));
    Ok(peak.ok_or("the kernel doesn't tell the peak of memory")?.parse::<u64>()? / 1024)
}
