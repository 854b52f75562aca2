//! The reader of the messages between hosts and remote daemons (REMOTE-5).

use pengine_testing::needs;
use pengined::remote::{ReadError, read_all};

fn header(length: u32, bytes_of: fn(u32) -> [u8; 4]) -> Vec<u8> {
    [0xBADA_DBBD, 1, 0, 0, 0, 0, length.wrapping_add(40), 40, 0, length].map(bytes_of).concat()
}

fn framed(body: &[u8]) -> Vec<u8> {
    [&header(u32::try_from(body.len()).unwrap() + 1, u32::to_le_bytes), body, b"\0"].concat()
}

const RESULT: &str =
    r#"<lrmd_notify lrmd_op="lrmd_rsc_exec" lrmd_rsc_output="a &lt; b&#10;"><attributes x='/>'/><!-- <a> --></lrmd_notify>"#;

#[test]
fn all_recorded_messages_are_read_and_written_again() {
    let folder = needs::recorded_with("PENGINE_REMOTE_MESSAGES", "design/recorded", "operations.txt");
    let mut count = 0;
    for file in ["operations.txt", "move.txt", "host-lost.txt", "leave.txt", "sessions.txt"] {
        let text = std::fs::read_to_string(folder.join(file)).unwrap();
        for xml in text.lines().filter(|line| !line.starts_with('#')).filter_map(|line| line.find("<lrmd_").map(|at| &line[at..]))
        {
            let (messages, end) = read_all(&framed(xml.as_bytes()));
            assert!(messages.len() == 1 && matches!(end, ReadError::Closed), "{xml}: {end}");
            assert_eq!(read_all(&framed(messages[0].to_string().as_bytes())).0, messages);
            count += 1;
        }
    }
    assert!(count > 50, "only {count} messages");
}

#[test]
fn both_byte_orders_are_read() {
    let big = [header(5, u32::to_be_bytes), b"<a/>\0".to_vec(), framed(b"<b/>")].concat();
    assert_eq!(read_all(&big).0.iter().map(|message| message.name.as_str()).collect::<Vec<_>>(), ["a", "b"]);
}

#[test]
fn the_output_of_an_agent_may_have_any_bytes() {
    let (messages, _) = read_all(&framed(b"<a out=\"\xff&#27;[0m\x01\"/>"));
    assert_eq!(messages[0].attr("out"), Some("\u{fffd} [0m "));
}

#[test]
fn a_message_that_is_damaged_or_too_large_is_refused() {
    assert!(matches!(read_all(&[7; 50]).1, ReadError::Header));
    assert!(matches!(read_all(&header(1 << 30, u32::to_le_bytes)).1, ReadError::TooLarge(_)));
    assert!(matches!(read_all(&framed(b"<a><b></a>")).1, ReadError::Damaged(_)));
    for opening in ["<a>", "<a b='/>'>", "<a><!--</a>-->", "<a><![CDATA[</a>]]>", "<a><?b </a>?>"] {
        let error = read_all(&framed(opening.repeat(90_000).as_bytes())).1;
        assert!(error.to_string().contains("levels deep"), "{opening}: {error}");
    }
}

#[test]
fn random_damage_causes_no_panic() {
    let mut random = fastrand::Rng::with_seed(19);
    let mut survivors = 0;
    for _ in 0..20_000 {
        let mut body = RESULT.as_bytes().to_vec();
        for _ in 0..random.usize(1..4) {
            let (at, sign) = (random.usize(..body.len()), random.choice(b"<>/&#;x\"'!-?\0\xc3").copied());
            match random.u8(..3) {
                0 => body.insert(at, sign.unwrap()),
                1 => drop(body.remove(at)),
                _ => body[at] = random.u8(..),
            }
        }
        let mut bytes = framed(&body);
        if random.u8(..10) == 0 {
            bytes[random.usize(..40)] = random.u8(..);
        }
        for message in read_all(&bytes).0 {
            assert_eq!(read_all(&framed(message.to_string().as_bytes())).0.len(), 1, "{message}");
            survivors += 1;
        }
    }
    assert!(survivors > 1000, "only {survivors} messages were still valid");
}
