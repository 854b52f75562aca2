#![no_main]

libfuzzer_sys::fuzz_target!(|data: &[u8]| {
    drop(pengined::remote::read_all(data));
    // Random bytes rarely have a valid header.
    let length = data.len() as u32;
    let header = [0xBADA_DBBD, 1, 0, 0, 0, 0, length + 40, 40, 0, length].map(u32::to_le_bytes).concat();
    drop(pengined::remote::read_all(&[&header, data].concat()));
});
