//! Secret parameters, whose values aren't in the configuration.

use std::fs::{self, Permissions};
use std::os::unix::fs::PermissionsExt as _;

use super::bench::{Bench, Resource};

const SECRET: &str = "SecreT PASS";
/// The MD5 digest of the secret.
const HASH: &str = "958ca1c32d41f6d3572f27890cc1b7ab";

/// A bench with a secret in the form of `cibsecret set web password 'SecreT PASS'`, and an agent that records and prints its
/// password.
fn bench() -> Bench {
    let bench = Bench::with(|settings| settings.secrets = settings.state.with_file_name("secrets"));
    let told = bench.path("told");
    let text = format!(
        "#!/bin/sh\n[ $1 != meta-data ] || exit 1\necho \"$OCF_RESKEY_password\" >{}\necho \"ocf-exit-reason:no login with $OCF_RESKEY_password\" >&2\n[ $1 != monitor ]",
        told.display()
    );
    bench.script("ocf/resource.d/test/Login", &text);
    write(&bench, "password", SECRET);
    write(&bench, "password.sign", HASH);
    bench
}

fn write(bench: &Bench, name: &str, text: &str) {
    let path = bench.path("secrets/web").join(name);
    fs::create_dir_all(path.parent().unwrap()).unwrap();
    fs::write(&path, format!("{text}\n")).unwrap();
    fs::set_permissions(path, Permissions::from_mode(0o600)).unwrap();
}

fn login() -> Resource {
    Resource::new("web:0", "ocf:test:Login").with("password", "lrm://")
}

#[test]
async fn the_agent_hears_a_secret_and_nobody_else() {
    let mut bench = bench();
    bench.expect(&login(), "start", 0).await;
    assert_eq!(fs::read_to_string(bench.path("told")).unwrap().trim(), SECRET);
    let failed = bench.expect(&login(), "monitor", 1).await;
    assert_eq!(failed.reason, "no login with ******");
    assert!(!failed.output.contains(SECRET), "{failed:?}");
}

/// EXEC-9: without its secret an operation fails with status 2, but a stop runs.
#[test]
async fn a_secret_that_can_not_be_trusted_is_not_used() {
    let mut bench = bench();
    let path = bench.path("secrets/web/password");
    let refused = async |bench: &mut Bench, why: &str| {
        let failed = bench.expect(&login(), "start", 2).await;
        assert!(failed.reason.starts_with("the secret value of 'password' can't be used: "), "{failed:?}");
        assert!(failed.reason.contains(why) && !bench.path("told").exists(), "{failed:?}");
    };
    fs::set_permissions(&path, Permissions::from_mode(0o640)).unwrap();
    refused(&mut bench, "can be read by others").await;
    write(&bench, "password", "another");
    refused(&mut bench, "does not match its hash").await;
    fs::remove_file(&path).unwrap();
    refused(&mut bench, "No such file").await;
    // This must not fence the node.
    bench.expect(&login(), "stop", 0).await;
    assert_eq!(fs::read_to_string(bench.path("told")).unwrap().trim(), "");
}

/// EXEC-26: other users can't read what agents log, and the daemon's messages have no private parameter.
#[test]
async fn private_parameters_and_logs_stay_private() {
    let mut bench = Bench::new();
    let text = r#"#!/bin/sh
        [ $1 != meta-data ] || exec echo '<resource-agent><parameters><parameter name="pin" private="1"/></parameters></resource-agent>'
        echo "Pin(it)[1]: ERROR: $OCF_RESKEY_user $OCF_RESKEY_pin $OCF_RESKEY_db_passwd" >>"$HA_LOGFILE"
        namei -m "$HA_LOGFILE"
        exit 1"#;
    bench.script("ocf/resource.d/test/Pin", text);
    let resource = Resource::new("it", "ocf:test:Pin").with("user", "alice").with("pin", "x4711").with("db_passwd", "hush");
    let failed = bench.expect(&resource, "start", 1).await;
    assert_eq!(failed.reason, "alice ****** ******");
    assert!(failed.output.contains("drwx------ .pengined-") && !failed.output.contains("x4711"), "{failed:?}");
}

#[test]
async fn a_secret_is_hidden_before_a_reason_is_shortened_or_filtered() {
    let mut bench = bench();
    for password in ["long".repeat(200), "with\ttab".to_owned(), "exit".to_owned()] {
        let resource = Resource::new("web", "ocf:test:Login").with("password", password);
        assert_eq!(bench.expect(&resource, "monitor", 1).await.reason, "no login with ******");
    }
}
