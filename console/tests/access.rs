//! Starts the console, and logs in to it as a browser does.

use std::io::{Read as _, Write as _};
use std::net::TcpStream;
use std::os::unix::net::UnixListener;
use std::path::Path;
use std::time::{Duration, Instant};

use pengine_testing::PATIENCE;

use crate::client::{Answer, Console, file, program, run};

fn folder() -> tempfile::TempDir {
    tempfile::tempdir().unwrap()
}

fn add(folder: &Path, words: &[&str], password: &str) {
    let output = run(folder, &[&["user", "add"], words].concat(), &format!("{password}\n"));
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
}

#[test]
fn the_console_does_not_start_while_a_copy_of_the_cib_is_named() {
    for name in ["CIB_shadow", "CIB_file"] {
        // With this address, a console that doesn't refuse ends, too.
        let output = program(folder().path(), &["--listen", "0.0.0.0:0"]).env(name, "copy").output().unwrap();
        let errors = String::from_utf8_lossy(&output.stderr);
        assert!(output.status.code() == Some(64) && errors.contains(&format!("unset {name}")), "{errors}");
    }
}

#[test]
fn the_link_works_once_and_begins_a_session() {
    let folder = folder();
    let console = Console::start(folder.path(), &[]);
    let entered = console.get(&console.link, &[]);
    assert_eq!(entered.status(), 200);
    let cookie = entered.header("set-cookie")[0];
    assert!(cookie.starts_with(&format!("pengine-console-{}=", console.address.port())), "{cookie}");
    for part in ["; Path=/", "; HttpOnly", "; SameSite=Strict"] {
        assert!(cookie.contains(part), "{cookie}");
    }
    // There is no daemon, and only somebody with a session learns that.
    assert_eq!(console.get("/", &[&entered.cookies()]).status(), 502);
    assert_eq!(console.get("/", &[]).status(), 303);
    assert_eq!(console.get(&console.link, &[]).status(), 403);
    // Its user may open it again.
    let again = console.get(&console.link, &[&entered.cookies()]);
    assert_eq!((again.status(), again.header("location")), (303, vec!["/"]));
}

#[test]
fn a_user_logs_in_and_out() {
    let folder = folder();
    add(folder.path(), &["alice"], "correct horse");
    let console = Console::start(folder.path(), &[]);
    let wanted = console.get("/nodes?all=yes", &[]);
    assert_eq!(wanted.status(), 404);
    let wanted = console.get("/?all=yes", &[]);
    assert_eq!((wanted.status(), wanted.header("location")), (303, vec!["/login?to=%2F%3Fall%3Dyes"]));
    assert_eq!(console.get("/login?to=%2F%3Fall%3Dyes", &[]).field("to"), "/?all=yes");

    let done = console.log_in("alice", "correct+horse", "%2F%3Fall%3Dyes");
    assert_eq!((done.status(), done.header("location")), (303, vec!["/?all=yes"]));
    let cookies = done.cookies();
    assert_eq!(console.get("/", &[&cookies]).status(), 502);
    assert_eq!(console.get("/login", &[&cookies]).header("location"), ["/"]);

    assert_eq!(console.ask("POST", "/logout", &[&cookies], "token=wrong").status(), 403);
    assert_eq!(console.get("/", &[&cookies]).status(), 502);
    let log = console.log();
    assert!(log.contains("alice has logged in from 127.0.0.1"), "{log}");
    assert!(!log.contains("horse"), "{log}");
}

#[test]
fn removed_users_are_logged_out() {
    let folder = folder();
    add(folder.path(), &["alice"], "correct horse");
    add(folder.path(), &["bob"], "correct horse");
    let console = Console::start(folder.path(), &[]);
    let [alice, bob] = ["alice", "bob"].map(|name| console.log_in(name, "correct+horse", "/").cookies());
    assert!(run(folder.path(), &["user", "remove", "alice"], "").status.success());
    assert_eq!(console.get("/", &[&alice]).status(), 303);
    assert_eq!(console.get("/", &[&bob]).status(), 502);
}

#[test]
fn unknown_names_and_wrong_passwords_look_the_same() {
    let folder = folder();
    add(folder.path(), &["alice"], "correct horse");
    let console = Console::start(folder.path(), &[]);
    let answers = ["alice", "nobody"].map(|name| {
        let start = Instant::now();
        let answer = console.log_in(name, "wrong", "/");
        assert!(start.elapsed() >= Duration::from_millis(500));
        assert_eq!(answer.status(), 401);
        assert_eq!(answer.header("set-cookie"), [""; 0]);
        answer.body.replace(answer.field("token"), "")
    });
    assert_eq!(answers[0], answers[1]);
    let log = console.log();
    assert!(log.contains("A log-in from 127.0.0.1 has failed"), "{log}");
}

// With PAM, each failure takes longer than these waits.
#[cfg(not(feature = "pam"))]
#[test]
fn guessing_is_slowed_down() {
    let folder = folder();
    add(folder.path(), &["alice"], "correct horse");
    let console = Console::start(folder.path(), &[]);
    let guess = || console.log_in("alice", "wrong", "/").status();
    assert_eq!([(); 4].map(|()| guess()), [401; 4]);
    // On a slow machine, the check of a password uses up a short wait. Each further failure doubles the wait.
    let wait = [2, 4, 8, 16, 32, 60].into_iter().find(|&seconds| {
        let failed_at = pengine_testing::wait_for("end of the wait", || {
            let asked_at = Instant::now();
            (guess() == 401).then_some(asked_at)
        });
        failed_at.elapsed() < Duration::from_secs(seconds) / 2
    });
    assert_eq!(guess(), 429);
    let waiting = console.log_in("alice", "correct+horse", "/");
    assert_eq!(waiting.status(), 429);
    assert!(waiting.header("retry-after")[0].parse::<u64>().unwrap() <= wait.unwrap() + 1);
}

#[test]
fn other_websites_can_not_log_somebody_in() {
    let folder = folder();
    add(folder.path(), &["alice"], "correct horse");
    let console = Console::start(folder.path(), &[]);
    let form = "name=alice&password=correct+horse&token=";
    assert_eq!(console.ask("POST", "/login", &[], form).status(), 403);
    let page = console.get("/login", &[]);
    assert_eq!(console.ask("POST", "/login", &[], &format!("{form}{}", page.field("token"))).status(), 403);
    assert_eq!(console.ask("POST", "/login", &[&page.cookies()], &format!("{form}x")).status(), 403);
    assert_eq!(console.log_in("alice", "correct+horse", "https%3A%2F%2Fexample.com").header("location"), ["/"]);
}

#[test]
fn scripts_get_an_error_and_no_page() {
    let folder = folder();
    let console = Console::start(folder.path(), &[]);
    for header in ["Accept: text/event-stream", "Accept: application/json", "Sec-Fetch-Mode: cors"] {
        assert_eq!(console.get("/", &[header]).status(), 401);
    }
    let page = console.get("/login", &["Sec-Fetch-Site: cross-site"]);
    assert!(page.body.contains("refresh"), "after a foreign link, the browser needs a second request for its cookies");
}

#[test]
fn browsers_cache_only_the_styles_and_scripts_of_this_version() {
    let folder = folder();
    let console = Console::start(folder.path(), &[]);
    let page = console.get("/login", &[]);
    assert_eq!(page.header("cache-control"), ["no-store"]);
    for path in ["/console.css", "/console.js", "/icon.svg"] {
        let current = console.get(page.body.split('"').find(|text| text.starts_with(path)).unwrap(), &[]);
        assert_eq!((current.status(), current.header("cache-control")), (200, vec!["max-age=31536000, immutable"]));
        for other in [path, &format!("{path}?1234")] {
            let answer = console.get(other, &[]);
            assert_eq!((&answer.body, answer.header("cache-control")), (&current.body, vec!["no-store"]), "{other}");
        }
    }
}

#[test]
fn tls_works_and_has_its_header() {
    let folder = folder();
    let console = Console::start(folder.path(), &["--tls-cert", &file("cert.pem"), "--tls-key", &file("key.pem")]);
    let page = console.get("/login", &[]);
    assert_eq!(page.status(), 200, "{page:?}");
    assert_eq!(page.header("strict-transport-security"), ["max-age=31536000"]);
    assert_eq!(page.header("x-frame-options"), ["DENY"]);
    let entered = console.get(&console.link, &[]);
    assert_eq!(entered.status(), 200);
    assert!(is_secure(&page) && is_secure(&entered));
}

fn is_secure(answer: &Answer) -> bool {
    answer.header("set-cookie")[0].contains("; Secure")
}

/// Safari drops a `Secure` cookie that comes by plain HTTP, even from a loopback address.
#[test]
fn only_a_browser_at_a_plain_loopback_address_gets_cookies_that_are_not_secure() {
    let folder = folder();
    add(folder.path(), &["alice"], "correct horse");
    let console = Console::start(folder.path(), &[]);
    for answer in [console.get(&console.link, &[]), console.get("/login", &[]), console.log_in("alice", "correct horse", "/")] {
        assert!(!is_secure(&answer), "{answer:?}");
    }
    for (head, is_direct) in [
        ("HTTP/1.1\r\nHost: localhost:8000", true),
        ("HTTP/1.1\r\nHost: [::1]:8000", true),
        ("HTTP/1.1\r\nHost: cluster.example.org", false),
        ("HTTP/1.1\r\nHost: 127.0.0.1\r\nX-Forwarded-Proto: https", false),
        ("HTTP/1.1\r\nHost: 127.0.0.1\r\nForwarded: proto=https", false),
        ("HTTP/1.0\r\nHost: 127.0.0.1", false),
    ] {
        let answer = console.send(&format!("GET /login {head}\r\nConnection: close\r\n\r\n"));
        assert_eq!(is_secure(&answer), !is_direct, "{head}");
    }
}

#[test]
fn wrong_options_are_explained() {
    let folder = folder();
    let fails = |words: &[&str], status: i32, message: &str| {
        let output = run(folder.path(), words, "");
        let error = String::from_utf8(output.stderr).unwrap();
        assert!(error.contains(message), "{words:?}: {error}");
        assert_eq!(output.status.code(), Some(status), "{words:?}: {error}");
    };
    let (certificate, key, other) = (file("cert.pem"), file("key.pem"), file("other-key.pem"));
    // The address is one for documentation, so this could never listen there.
    fails(&["--listen", "192.0.2.1:0"], 64, "--tls-cert FILE --tls-key FILE");
    fails(&["--tls-cert", &certificate], 64, "--tls-key");
    fails(&["--tls-cert", "/no/cert", "--tls-key", &key], 1, "--tls-cert /no/cert can't be read");
    fails(&["--tls-cert", &certificate, "--tls-key", "/no/key"], 1, "--tls-key /no/key can't be read");
    fails(&["--tls-cert", &key, "--tls-key", &key], 1, "has no certificate");
    fails(&["--tls-cert", &certificate, "--tls-key", &certificate], 1, "has no private key");
    fails(&["--tls-cert", &certificate, "--tls-key", &other], 1, "isn't the key of the certificate");
    let taken = std::net::TcpListener::bind("127.0.0.1:0").unwrap();
    fails(&["--listen", &taken.local_addr().unwrap().to_string()], 1, "--listen");
}

#[test]
fn signals_end_it_despite_open_requests() {
    let folder = folder();
    // This daemon accepts everybody and never answers.
    let _daemon = UnixListener::bind(folder.path().join("socket")).unwrap();
    for signal in ["-INT", "-TERM"] {
        let mut console = Console::start(folder.path(), &[]);
        let cookie = console.get(&console.link, &[]).cookies();
        let mut waiting = TcpStream::connect(console.address).unwrap();
        write!(waiting, "GET / HTTP/1.1\r\nHost: x\r\n{cookie}\r\n\r\n").unwrap();
        // The console gives up on the daemon after a while. This request never ends, and is known to have begun.
        let mut endless = TcpStream::connect(console.address).unwrap();
        let headers = "Content-Type: application/x-www-form-urlencoded\r\nContent-Length: 9\r\nExpect: 100-continue";
        write!(endless, "POST /login HTTP/1.1\r\nHost: x\r\n{headers}\r\n\r\n").unwrap();
        let mut answer = [0; 12];
        endless.read_exact(&mut answer).unwrap();
        assert_eq!(&answer, b"HTTP/1.1 100");
        assert_eq!(console.signal(signal), Some(0));
    }
}

#[test]
fn strangers_can_not_send_much() {
    let folder = folder();
    let console = Console::start(folder.path(), &[]);
    assert_eq!(console.ask("POST", "/login", &[], &"x".repeat(17 * 1024)).status(), 413);
    assert_eq!(console.get("/login", &[&format!("X: {}", "x".repeat(300 * 1024))]).status(), 431);
    // Whoever never ends the headers is cut off.
    let mut slow = TcpStream::connect(console.address).unwrap();
    slow.set_read_timeout(Some(PATIENCE)).unwrap();
    slow.write_all(b"GET /login HTTP/1.1\r\n").unwrap();
    slow.read_to_end(&mut Vec::new()).unwrap();
}

#[test]
fn users_are_added_changed_and_removed() {
    let folder = folder();
    let user = |words: &[&str], input: &str| {
        let output = run(folder.path(), &[&["user"], words].concat(), input);
        (output.status.code().unwrap(), String::from_utf8(output.stdout).unwrap() + &String::from_utf8(output.stderr).unwrap())
    };
    assert!(user(&["list"], "").1.contains("has no users"));
    assert_eq!(user(&["add", "alice"], "correct horse\n"), (0, "Added alice, who can look and change.\n".to_owned()));
    assert_eq!(user(&["add", "bob", "--read-only"], "correct horse\n"), (0, "Added bob, who can only look.\n".to_owned()));
    assert_eq!(user(&["add", "alice", "--read-only"], "another horse").1, "Changed alice, who can only look.\n");
    assert_eq!(user(&["list"], ""), (0, "alice  look\nbob    look\n".to_owned()));
    assert_eq!(user(&["remove", "bob"], ""), (0, "Removed bob.\n".to_owned()));
    assert_eq!(user(&["remove", "bob"], "").0, 1);
    assert!(user(&["add", "bob"], "short\n").1.contains("8 to 1024 characters"));
    assert!(user(&["add", "b ob"], "correct horse\n").1.contains("can't be the name of a user"));
    assert_eq!(user(&["list"], "").1, "alice  look\n");
}

#[test]
fn the_link_is_printed_only_to_a_terminal() {
    use std::io::{BufRead as _, BufReader};
    use std::process::{Command, Stdio};

    pengine_testing::needs::programs(&["script"]);
    let folder = tempfile::tempdir().unwrap();
    let line = format!("exec {} --practice --listen 127.0.0.1:0 --accounts users", env!("CARGO_BIN_EXE_pengine-console"));
    for (words, has_link) in [(&["sh", "-c", &line][..], false), (&["script", "--quiet", "--command", &line, "/dev/null"], true)]
    {
        let mut command = Command::new(words[0]);
        let mut console =
            command.args(&words[1..]).current_dir(&folder).stdin(Stdio::piped()).stdout(Stdio::piped()).spawn().unwrap();
        let mut lines = BufReader::new(console.stdout.take().unwrap()).lines().map(Result::unwrap);
        let first = lines.find(|line| line.starts_with("Open ")).unwrap();
        pengine_testing::kill("-TERM", &console.id().to_string());
        console.wait().unwrap();
        assert_eq!(first.contains("/enter?key="), has_link, "{first}");
    }
}
