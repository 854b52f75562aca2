//! The size of the largest message, for controllers that compress what doesn't fit (SVC-22).

use std::path::Path;
use std::time::SystemTime;

use pengine_host::pacemaker::saved_inputs;

const USUAL: u64 = pengine_host::ipc::USUAL_SIZE as u64;

/// The cluster is too large for the kernel's settings.
#[derive(Debug, thiserror::Error)]
#[error(
    "the compressed CIB needs messages of {needed} bytes, but the kernel allows only {allowed}; set net.core.wmem_max to at least {needed} \
     (sysctl), and restart Pacemaker on this node"
)]
pub struct TooLarge {
    needed: u64,
    allowed: u64,
}

/// Chooses a size with which the next CIB arrives. It will be about as large as the last one, which is in the folder of saved inputs.
pub fn choose(folder: &Path) -> Result<usize, TooLarge> {
    size_for(newest_input(folder), pengine_host::ipc::sendable_size() as u64)
}

fn size_for(packed_cib: u64, allowed: u64) -> Result<usize, TooLarge> {
    // The CIB grows, and the answer needs some space, too.
    let needed = packed_cib.saturating_mul(2);
    if needed <= USUAL {
        return Ok(usize::try_from(USUAL).unwrap_or(usize::MAX));
    }
    if needed > allowed { Err(TooLarge { needed, allowed }) } else { Ok(usize::try_from(needed).unwrap_or(usize::MAX)) }
}

/// The size of the input that was saved last. It is packed in the same way as a message.
fn newest_input(folder: &Path) -> u64 {
    let files = saved_inputs(folder).unwrap_or_default().into_iter().filter_map(|input| input.path.metadata().ok());
    let newest = files.max_by_key(|file| file.modified().unwrap_or(SystemTime::UNIX_EPOCH));
    newest.map_or(0, |file| file.len())
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    #[test]
    fn messages_grow_with_the_cluster_as_far_as_the_kernel_allows() {
        assert_eq!(size_for(0, 383_382).unwrap(), 200_000);
        assert_eq!(size_for(150_000, 383_382).unwrap(), 300_000);
        let error = size_for(500_000, 383_382).unwrap_err();
        assert!(error.to_string().contains("set net.core.wmem_max to at least 1000000"), "{error}");
        assert_eq!(size_for(500_000, 1_800_000).unwrap(), 1_000_000);
    }
}
