//! Clients that send anything but requests. The service goes on answering others.

use std::io::{Read as _, Write as _};
use std::os::unix::net::UnixStream;

use pengine_testing::controller::{Client, Form, datagram, padded};
use rustix::thread::{Uid, set_thread_res_uid};

use crate::support::cib::cib;
use crate::support::isolated::isolated;
use crate::support::service::Service;

fn still_answers() {
    assert!(Client::connect(Form::Compressing).unwrap().plan(&cib(1)).has_operation("r0_start_0"));
}

#[test]
fn other_users_are_refused() {
    isolated(|| {
        let service = Service::start(&[]);
        set_thread_res_uid(None, Uid::from_raw(65_534), None).unwrap();
        let refused = Client::connect(Form::Compressing).err().unwrap();
        set_thread_res_uid(None, Uid::ROOT, None).unwrap();
        assert_eq!(refused.kind(), std::io::ErrorKind::PermissionDenied);
        assert!(service.log().contains("Refused user 65534"));
        still_answers();
    });
}

#[test]
fn datagrams_of_other_users_are_ignored() {
    isolated(|| {
        let _service = Service::start(&[]);
        let mut client = Client::connect(Form::Compressing).unwrap();
        let (root, nobody) = (Uid::from_raw(0), Uid::from_raw(65_534));
        set_thread_res_uid(nobody, nobody, root).unwrap();
        client.request("hello", "");
        set_thread_res_uid(root, root, root).unwrap();
        client.send("<unknown/>");
        // The first answer is the one to the second request.
        assert!(client.acknowledgement().contains("status=\"76\""));
    });
}

#[test]
fn damaged_greetings_end_the_connection() {
    isolated(|| {
        let _service = Service::start(&[]);
        for garbage in [&[0_u8; 24][..], &[255; 5000], b"GET / HTTP/1.1\r\n\r\n........"] {
            let mut stream = UnixStream::connect_addr(&padded("pengine")).unwrap();
            stream.write_all(garbage).unwrap();
            // The kernel reports unread bytes as an error.
            assert!(!matches!(stream.read(&mut [0; 10]), Ok(1..)));
        }
        still_answers();
    });
}

#[test]
fn damaged_messages_are_ignored() {
    isolated(|| {
        let service = Service::start(&[]);
        let mut client = Client::connect(Form::Compressing).unwrap();
        let good = &Form::Compressing.datagrams(1, &cib(1), client.largest)[0];
        let packed = &Form::Compressing.datagrams(1, &cib(3000), client.largest)[0];
        let (cut_off, mut damaged) = (&good[..good.len() / 2], packed.clone());
        damaged[1000..1100].fill(0);
        let part = |number: u32| datagram(1, [2, 0x8_0200, 1 | number << 16, 0], b"x\0");
        let garbage: [&[u8]; 9] = [
            b"",
            b"x",
            &[0; 40],
            &[255; 4000],
            cut_off,
            &damaged,
            &datagram(1, [u32::MAX, 0, 0x200, 1], b"x\0"),
            &datagram(1, [3, 0, 0x200, 7], b"xy\0"),
            &part(5),
        ];
        for garbage in garbage {
            client.requests.send(garbage).unwrap();
        }
        assert!(client.plan(&cib(1)).has_operation("r0_start_0"));
        assert!(service.log().contains("Ignored a request"));
    });
}

#[test]
fn a_request_without_a_usable_cib_stops_nothing() {
    isolated(|| {
        let service = Service::start(&[]);
        let mut client = Client::connect(Form::Compressing).unwrap();
        client.request("pe_calc", "<other/>");
        client.acknowledgement();
        service.wait_for_log("a request can't be answered");
        assert!(client.plan(&cib(1)).has_operation("r0_start_0"));
    });
}

/// A few bytes that unpack to gigabytes.
#[test]
fn bombs_are_not_unpacked() {
    isolated(|| {
        let service = Service::start(&[]);
        let mut client = Client::connect(Form::Compressing).unwrap();
        let mut start = client_request_start().into_bytes();
        start.resize(150_000_000, b' ');
        let mut packed = Vec::new();
        bzip2::read::BzEncoder::new(&start[..], bzip2::Compression::fast()).read_to_end(&mut packed).unwrap();
        let size = packed.len() as u32;
        client.requests.send(&datagram(1, [1000, size, 0x201, 1], &packed)).unwrap();
        client.acknowledgement();
        service.wait_for_log("a request can't be answered");
        assert!(client.plan(&cib(1)).has_operation("r0_start_0"));
    });
}

fn client_request_start() -> String {
    "<m t=\"crmd\" subt=\"request\" reference=\"x\" crm_task=\"pe_calc\" crm_sys_to=\"pengine\" crm_sys_from=\"dc\">".to_owned()
}

#[test]
fn endless_parts_don_t_fill_the_memory() {
    isolated(|| {
        let service = Service::start(&[]);
        let client = Client::connect(Form::Splitting).unwrap();
        let content = [vec![b'x'; 131_000], vec![0]].concat();
        for number in 0..3000 {
            let part = datagram(1, [content.len() as u32, 0x8_0000, 1 | number << 16, 0], &content);
            client.requests.send(&part).unwrap();
        }
        still_answers();
        assert!(service.log().contains("a message is longer than"));
        assert!(service.status("VmHWM") < 500_000);
    });
}

#[test]
fn thousands_of_connections_are_survived() {
    isolated(|| {
        let service = Service::start(&[]);
        let silent: Vec<_> = (0..900).map_while(|_| UnixStream::connect_addr(&padded("pengine")).ok()).collect();
        drop(silent);
        for _ in 0..3000 {
            drop(Client::connect(Form::Compressing));
        }
        while Client::connect(Form::Compressing).is_err() {}
        still_answers();
        assert!(service.status("VmRSS") < 50_000);
    });
}

#[test]
fn a_client_that_never_reads_stops_nobody() {
    isolated(|| {
        let _service = Service::start(&[]);
        let mut client = Client::connect(Form::Compressing).unwrap();
        client.requests.set_nonblocking(true).unwrap();
        let hello = &Form::Compressing.datagrams(1, "<unknown/>", client.largest)[0];
        while client.requests.send(hello).is_ok() {}
        client.requests.set_nonblocking(false).unwrap();
        still_answers();
        // When it reads again, it gets its answers.
        assert!(client.acknowledgement().contains("status=\"76\""));
        client.stream.write_all(b"x").unwrap();
    });
}
