//! What the controller gets, and what stays in files.

use std::fs;
use std::path::Path;

use pengine_testing::controller::{Client, Form};
use pengine_testing::sample;

use crate::support::cib::cib;
use crate::support::isolated::isolated;
use crate::support::service::Service;

#[test]
fn both_forms_of_messages_get_plans() {
    isolated(|| {
        let _service = Service::start(&[]);
        for (form, number) in [(Form::Compressing, "1"), (Form::Splitting, "2")] {
            let mut client = Client::connect(form).unwrap();
            client.request("hello", "");
            assert!(client.acknowledgement().contains("status=\"193\""));
            let plan = client.plan(&cib(2));
            assert!(plan.has_operation("r0_start_0") && plan.has_operation("r1_start_0"));
            let names = ["transition_id", "subt", "crm_task", "crm_sys_to", "crm_sys_from", "crm_host_to"];
            let values = names.map(|name| plan.attribute(name));
            assert_eq!(values, [number, "response", "pe_calc", "dc", "pengine", "n1"]);
            assert_eq!(plan.attribute("stonith-timeout"), plan.attribute("fencing-timeout"));
        }
    });
}

#[test]
fn large_messages_are_compressed_or_split() {
    isolated(|| {
        let _service = Service::start(&[]);
        for form in [Form::Compressing, Form::Splitting] {
            let plan = Client::connect(form).unwrap().plan(&cib(3000));
            assert!(plan.text.len() > 1_000_000);
            assert!(plan.has_operation("r2999_start_0"));
        }
    });
}

#[test]
fn inputs_are_saved_once() {
    isolated(|| {
        let service = Service::start(&[]);
        let mut client = Client::connect(Form::Compressing).unwrap();
        let files = [1, 1, 2].map(|resources| client.plan(&cib(resources)).attribute("crm-tgraph-in").to_owned());
        let name = |file: &str| Path::new(file).file_name().unwrap().to_str().unwrap().to_owned();
        assert_eq!(files.each_ref().map(|file| name(file)), ["pe-input-0.bz2", "pe-input-0.bz2", "pe-input-1.bz2"]);
        service.wait_for_log("Calculated transition 3, saving inputs in");
        assert_eq!(fs::read_to_string(service.inputs().join("pe-input.last")).unwrap(), "2");
        // The file gets its name when it is complete, which is after the answer.
        while !Path::new(&files[2]).exists() {}
        let saved = pengine_host::files::read(Path::new(&files[2])).unwrap();
        assert!(saved.contains(" execution-date=\"") && saved.contains("id=\"r1\""));
        assert!(saved.contains(" pengine-time-zone=\"UTC0\""));
    });
}

#[test]
fn a_missing_folder_stops_no_plan() {
    isolated(|| {
        let service = Service::start(&[]);
        fs::remove_dir_all(service.inputs()).unwrap();
        let plan = Client::connect(Form::Compressing).unwrap().plan(&cib(1));
        assert!(plan.has_operation("r0_start_0") && !plan.text.contains("crm-tgraph-in"));
        service.wait_for_log("Can't save the input of transition 1");
    });
}

#[test]
fn the_planned_actions_are_logged() {
    isolated(|| {
        let service = Service::start(&[]);
        Client::connect(Form::Compressing).unwrap().plan(&cib(1));
        service.wait_for_log("notice: Actions: Start      r0      (    n1 )");
    });
}

#[test]
fn memory_stays_constant() {
    isolated(|| {
        let service = Service::start(&[]);
        let mut client = Client::connect(Form::Compressing).unwrap();
        let mut plans = |count: u64| (0..count).for_each(|_| drop(client.plan(&cib(20))));
        plans(200);
        let before = service.status("VmRSS");
        plans(sample::of(2000));
        let after = service.status("VmRSS");
        assert!(after < before + 1000, "{before} kB became {after} kB");
    });
}

#[test]
fn the_log_warns_before_a_cib_is_too_large() {
    isolated(|| {
        let service = Service::start(&["--message-size", "50000"]);
        let mut client = Client::connect(Form::Compressing).unwrap();
        client.plan(&cib(10));
        // Random text can't be compressed much: half a byte for each digit.
        let digits: String = std::iter::repeat_with(|| fastrand::char('0'..='9')).take(104_000).collect();
        client.plan(&cib(10).replacen("<nodes>", &format!("<nodes><!--{digits}-->"), 1));
        service.wait_for_log("The CIB is almost too large for a message of 50000 bytes");
        assert_eq!(service.log().matches("almost too large").count(), 1);
    });
}
