//! Names, ids and texts as real sites have them, for the generators of tests.

/// Names of nodes. They are long, in mixed case and not sorted, and one begins with another.
pub const NODE_NAMES: [&str; 8] = [
    "Prod-DB-Frankfurt-10.Cluster.Example.COM",
    "prod-db-Frankfurt-9.cluster.example.com",
    "ip-172-31-10-103.eu-central-1.Compute.internal",
    "Prod-DB-Frankfurt-10.Cluster.Example.COM.au",
    "4th-Floor-rack_B.Datacenter-West.example.org",
    "PROD-DB-FRANKFURT-09.CLUSTER.EXAMPLE.COM",
    "ip-172-31-10-13.eu-central-1.Compute.internal",
    "xn--Zrich-kva-Standby.Cluster.Example.ch",
];

/// Their ids. These sort differently as texts, and some don't fit into 31 bits.
pub const NODE_IDS: [u32; 8] = [168_430_183, 97, 2_887_715_431, 4_294_967_294, 1_084_752_129, 1000, 65_536, 7];

/// A value that XML can store, but only with care.
pub const VALUE: &str = " \"Größe\" 'd'été' <a>&amp; ]]> \\ $x 東京 עברית 😀\t\r\n\u{7f}\u{85}\u{2028} ";

/// The coloured output of a program. XML forbids some of its characters.
pub const OUTPUT: &str = "\u{1b}[31m\"ошибка\"\u{1b}[0m\0\u{8}\u{ffff}\r\n";

/// Pieces for random texts.
#[rustfmt::skip]
pub const PIECES: [&str; 32] = [
    "a", "B", "7", "-", "--", ":", "=", " ", "#", "\\", "\"", "'", "<", "&", "&#x1B;", "-->", "</status>", "xmlns",
    "\0", "\u{1b}", "\t", "\n", "\r", "\u{7f}", "\u{85}", "\u{fffe}", "\u{ffff}", "ü", "µ", "²", "東", "😀",
];
