//! Pacemaker's controller, as a client of a scheduler: its side of the protocol (SVC sections 2 and 3), written apart from the program's own code.

use std::io::{self, Read as _, Write as _};
use std::os::linux::net::SocketAddrExt as _;
use std::os::unix::net::{SocketAddr, UnixDatagram, UnixStream};

use rustix::net::sockopt;

use crate::PATIENCE;

/// How a version of Pacemaker writes messages.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Form {
    /// Up to 3.0.0.
    Compressing,
    /// From 3.0.1 on.
    Splitting,
}

/// A connection to a scheduler. It can be used like a controller's, and it can send anything else.
pub struct Client {
    /// The connection that begins with the greeting.
    pub stream: UnixStream,
    /// For requests and their acknowledgements.
    pub requests: UnixDatagram,
    /// For plans.
    pub events: UnixDatagram,
    /// The size of the largest datagram that the scheduler takes.
    pub largest: usize,
    form: Form,
    requests_sent: i32,
}

/// The answer to a request for a plan.
pub struct Plan {
    /// The whole message.
    pub text: String,
}

/// The abstract address with this name, as Pacemaker writes it.
pub fn padded(name: &str) -> SocketAddr {
    let mut bytes = name.as_bytes().to_vec();
    bytes.resize(107, 0);
    SocketAddr::from_abstract_name(bytes).unwrap()
}

fn number(bytes: &[u8], at: usize) -> i32 {
    i32::from_ne_bytes(bytes[at..at + 4].try_into().unwrap())
}

impl Client {
    /// Connects. An error is the one that the service gives as its reason.
    pub fn connect(form: Form) -> io::Result<Self> {
        let mut stream = UnixStream::connect_addr(&padded("pengine"))?;
        let mut greeting = [0; 24];
        greeting[0..4].copy_from_slice(&(-1_i32).to_ne_bytes());
        greeting[8..12].copy_from_slice(&24_i32.to_ne_bytes());
        greeting[16..20].copy_from_slice(&5_000_000_u32.to_ne_bytes());
        stream.write_all(&greeting)?;
        let mut welcome = vec![0; 12_328];
        stream.read_exact(&mut welcome)?;
        if number(&welcome, 16) != 0 {
            return Err(io::Error::from_raw_os_error(-number(&welcome, 16)));
        }
        let name = &welcome[4136..8232];
        let name = std::str::from_utf8(name.split(|byte| *byte == 0).next().unwrap()).unwrap();
        let largest = usize::try_from(number(&welcome, 28)).unwrap();
        let socket = |own: &str, other: &str| {
            let socket = UnixDatagram::bind_addr(&padded(&format!("{name}-{own}")))?;
            sockopt::set_socket_send_buffer_size(&socket, largest)?;
            sockopt::set_socket_recv_buffer_size(&socket, largest)?;
            socket.set_read_timeout(Some(PATIENCE))?;
            if !other.is_empty() {
                socket.connect_addr(&padded(&format!("{name}-{other}")))?;
            }
            io::Result::Ok(socket)
        };
        let (requests, events) = (socket("response", "request")?, socket("event", "")?);
        Ok(Self { stream, requests, events, largest, form, requests_sent: 0 })
    }

    /// Asks for a plan and waits for it.
    pub fn plan(&mut self, cib: &str) -> Plan {
        let reference = self.request("pe_calc", cib);
        assert!(self.acknowledgement().starts_with("<ack "));
        loop {
            let text = self.message(&self.events);
            if text.contains(&format!("reference=\"{reference}\"")) {
                return Plan { text };
            }
        }
    }

    /// Sends a request. Returns its reference.
    pub fn request(&mut self, task: &str, cib: &str) -> String {
        let reference = format!("{task}-test-{}", self.requests_sent);
        let text = format!(
            "<create_request_adv origin=\"test\" t=\"crmd\" version=\"3.16.1\" subt=\"request\" reference=\"{reference}\" \
             crm_task=\"{task}\" crm_sys_to=\"pengine\" crm_sys_from=\"dc\" src=\"n1\"><crm_xml>{cib}</crm_xml></create_request_adv>"
        );
        self.send(&text);
        reference
    }

    /// Sends any text as a message.
    pub fn send(&mut self, text: &str) {
        self.requests_sent += 1;
        let id = self.requests_sent;
        for datagram in self.form.datagrams(id, text, self.largest) {
            self.requests.send(&datagram).unwrap();
        }
    }

    /// Waits for the acknowledgement of a request.
    pub fn acknowledgement(&self) -> String {
        self.message(&self.requests)
    }

    fn message(&self, socket: &UnixDatagram) -> String {
        let mut text = Vec::new();
        let mut buffer = vec![0; self.largest + 1];
        loop {
            let size = socket.recv(&mut buffer).unwrap();
            let datagram = &buffer[..size];
            assert_ne!(size, 0, "the service has closed the connection");
            assert_eq!(usize::try_from(number(datagram, 8)), Ok(size));
            let text_size = usize::try_from(number(datagram, 24)).unwrap();
            match self.form {
                Form::Compressing => {
                    assert_eq!(datagram[36], 1);
                    // The flag for this may be that of the request (SVC-21).
                    if number(datagram, 28) == 0 {
                        text.extend(&datagram[40..]);
                    } else {
                        bzip2::read::BzDecoder::new(&datagram[40..]).read_to_end(&mut text).unwrap();
                    }
                    assert_eq!(text.len(), text_size);
                    break;
                }
                Form::Splitting => {
                    assert_eq!((datagram[32], datagram[36]), (1, 0));
                    assert_eq!(size, 40 + text_size);
                    text.extend(&datagram[40..size - 1]);
                    let flags = number(datagram, 28);
                    if flags & 0x8_0000 == 0 || flags & 0x10_0000 != 0 {
                        text.push(0);
                        break;
                    }
                }
            }
        }
        assert_eq!(text.pop(), Some(0));
        String::from_utf8(text).unwrap()
    }
}

impl Form {
    /// Writes a text as a client that waits for an acknowledgement does.
    pub fn datagrams(self, id: i32, text: &str, largest: usize) -> Vec<Vec<u8>> {
        const WAITING: u32 = 0x200;
        let with_zero = [text.as_bytes(), &[0]].concat();
        match self {
            Form::Compressing if with_zero.len() + 40 <= largest => {
                vec![datagram(id, [with_zero.len() as u32, 0, WAITING, 1], &with_zero)]
            }
            Form::Compressing => {
                let mut packed = Vec::new();
                bzip2::read::BzEncoder::new(&with_zero[..], bzip2::Compression::best()).read_to_end(&mut packed).unwrap();
                assert!(packed.len() + 40 <= largest, "the request has {} bytes even when compressed", packed.len());
                vec![datagram(id, [with_zero.len() as u32, packed.len() as u32, WAITING | 1, 1], &packed)]
            }
            Form::Splitting => {
                let parts: Vec<&[u8]> = text.as_bytes().chunks(131_072 - 41).collect();
                let datagrams = parts.iter().enumerate().map(|(number, part)| {
                    let several = if parts.len() > 1 { 0x8_0000 } else { 0 };
                    let last = if parts.len() > 1 && number + 1 == parts.len() { 0x10_0000 } else { 0 };
                    let content = [part, &[0][..]].concat();
                    datagram(id, [content.len() as u32, WAITING | several | last, 1 | (number as u32) << 16, 0], &content)
                });
                datagrams.collect()
            }
        }
    }
}

/// Returns a datagram with these four numbers at the end of its header.
pub fn datagram(id: i32, numbers: [u32; 4], content: &[u8]) -> Vec<u8> {
    let mut bytes = vec![0; 40];
    bytes[0..4].copy_from_slice(&id.to_ne_bytes());
    bytes[8..12].copy_from_slice(&(40 + content.len() as i32).to_ne_bytes());
    for (at, number) in numbers.into_iter().enumerate() {
        bytes[24 + 4 * at..28 + 4 * at].copy_from_slice(&number.to_ne_bytes());
    }
    bytes.extend(content);
    bytes
}

impl Plan {
    /// Returns the value of an attribute, the first with this name.
    pub fn attribute(&self, name: &str) -> &str {
        let found = self.text.split_once(&format!(" {name}=\"")).and_then(|(_, rest)| rest.split_once('"'));
        found.unwrap_or_else(|| panic!("no {name} in {:.1000}", self.text)).0
    }

    /// Whether the plan has an operation with this key.
    pub fn has_operation(&self, key: &str) -> bool {
        self.text.contains(&format!("operation_key=\"{key}\""))
    }
}
