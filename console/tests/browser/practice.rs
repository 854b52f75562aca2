//! `pengine console --practice`: a cluster in the console itself.

use std::io::ErrorKind;
use std::os::unix::net::UnixListener;

use pengine_testing::browser::steps::{log_in, running};
use pengine_testing::browser::{Page, with_browser};
use tempfile::TempDir;

use super::cluster::{CONFIGURATION, PASSWORD, in_browser};
use crate::client::{Console, program, run};

/// A console with a practice cluster of its own.
pub struct Practice {
    pub console: Console,
    /// Stands for a daemon at the socket that the environment names.
    daemon: UnixListener,
    pub folder: TempDir,
}

impl Practice {
    /// Starts the example, or a configuration.
    pub fn new(configuration: Option<&str>) -> Self {
        let folder = tempfile::tempdir().unwrap();
        let daemon = UnixListener::bind(folder.path().join("socket")).unwrap();
        daemon.set_nonblocking(true).unwrap();
        let mut command = program(folder.path(), &["--practice"]);
        if let Some(configuration) = configuration {
            std::fs::write(folder.path().join("configuration"), configuration).unwrap();
            command.arg(folder.path().join("configuration"));
        }
        command.env("TMPDIR", folder.path());
        Self { console: Console::start_program(folder.path(), command), daemon, folder }
    }

    /// The socket of its cluster.
    pub fn socket(&self) -> std::path::PathBuf {
        let mut entries = std::fs::read_dir(self.folder.path()).unwrap().map(|entry| entry.unwrap().path());
        entries.find(|path| path.is_dir()).unwrap().join("practice")
    }

    pub async fn open(&self, page: &Page, path: &str) {
        page.open(&format!("http://{}{path}", self.console.address)).await;
    }

    /// Enters the console by the link that it printed.
    pub async fn enter(&self, page: &Page) {
        self.open(page, &self.console.link).await;
        page.has("//table[contains(@class, 'board')]").await;
    }

    /// Logs in as a user who may only look.
    pub async fn enter_as_guest(&self, page: &Page) {
        assert!(run(self.folder.path(), &["user", "add", "guest", "--read-only"], PASSWORD).status.success());
        self.open(page, "/").await;
        log_in(page, "guest", PASSWORD).await;
        page.has("//table[contains(@class, 'board')]").await;
    }
}

pub async fn press_for(page: &Page, label: &str) {
    page.press("Break something").await;
    page.follow(&format!("//button[@aria-label='{label}']")).await;
    page.has("//table[contains(@class, 'board')]").await;
}

#[test]
fn a_newcomer_breaks_the_example_and_mends_it() {
    with_browser(
        || Practice::new(None),
        async |page, practice| {
            practice.enter(page).await;
            page.shows("This is a practice cluster.").await;
            page.shows("The cluster is healthy.").await;
            let findings = super::forms::shell_at(&practice.socket(), "pengine check 2>&1");
            assert!(findings.contains("nothing found"), "{findings}");
            page.press("History").await;
            page.has("//ol[@class='history']/li[contains(., 'operator')]").await;

            press_for(page, "Cut the power: alice").await;
            page.has(&format!("{} | {}", running("web-server", "bob"), running("web-server", "carol"))).await;
            press_for(page, "Switch it on: alice").await;
            page.has(&running("web-server", "alice")).await;

            page.press("Break something").await;
            page.select("//option[.='mail on carol']").await;
            page.press("Break it on this node").await;
            page.shows("somebody has broken it for practice").await;
            press_for(page, "Fix it: mail on carol").await;
            page.has(&running("mail", "carol")).await;
            page.shows("The cluster is healthy.").await;

            page.press("History").await;
            page.has("//ol[@class='history']/li[contains(., 'broken it for practice')]").await;
            assert_eq!(practice.daemon.accept().unwrap_err().kind(), ErrorKind::WouldBlock);
        },
    );
}

#[test]
fn a_file_has_a_past_and_keeps_its_last_node() {
    let text = "node a\nnode b\nprimitive web ocf:heartbeat:nginx op monitor interval=10s\nproperty stonith-enabled=false\n";
    with_browser(
        || Practice::new(Some(text)),
        async |page, practice| {
            practice.enter(page).await;
            page.has("//header//*[.='practice']").await;
            page.press("History").await;
            page.has("//ol[@class='history']/li[contains(., 'failed')]").await;
            press_for(page, "Cut the power: a").await;
            page.has(&running("web", "b")).await;
            page.press("Break something").await;
            page.press("Cut the power").await;
            page.shows("Nothing has happened: b is the last node that is online").await;
        },
    );
}

#[test]
fn who_may_only_look_breaks_nothing() {
    with_browser(
        || Practice::new(None),
        async |page, practice| {
            practice.enter_as_guest(page).await;
            page.press("Break something").await;
            page.has("//h2[.='Nodes']").await;
            assert_eq!(page.count("//main//button").await, 0);
            let console = &practice.console;
            let cookies = console.log_in("guest", &PASSWORD.replace(' ', "+"), "/").cookies();
            let form = format!("token={}&deed=power-off&subject=alice", console.get("/", &[&cookies]).field("token"));
            assert_eq!(console.ask("POST", "/practice", &[&cookies], &form).status(), 403);
        },
    );
}

#[test]
fn a_console_at_a_socket_has_no_such_buttons() {
    in_browser(CONFIGURATION, async |page, cluster| {
        cluster.enter(page).await;
        assert!(!page.text().await.contains("practice cluster"));
        cluster.user(&["add", "eve"]);
        let cookies = cluster.console.log_in("eve", &PASSWORD.replace(' ', "+"), "/").cookies();
        assert_eq!(cluster.console.get("/practice", &[&cookies]).status(), 404);
    });
}

#[test]
fn wrong_words_are_refused_and_no_files_stay() {
    let mut practice = Practice::new(None);
    let folder = practice.folder.path();
    let [own, missing] = ["socket", "missing.crm"].map(|name| folder.join(name).display().to_string());
    for other in [&["--socket", &own][..], &["--pacemaker"], &["--inputs", &own]] {
        assert_eq!(run(folder, &[&["--practice"], other].concat(), "").status.code(), Some(64), "{other:?}");
    }
    let output = run(folder, &["--practice", &missing], "");
    assert_eq!(output.status.code(), Some(1));
    assert!(String::from_utf8_lossy(&output.stderr).contains("missing.crm: "));

    let folders = || std::fs::read_dir(folder).unwrap().filter(|entry| entry.as_ref().unwrap().path().is_dir()).count();
    assert_eq!(folders(), 1);
    assert_eq!(practice.console.signal("-TERM"), Some(0));
    assert_eq!(folders(), 0);
}

#[test]
fn a_failure_that_has_healed_is_no_alarm() {
    with_browser(
        || Practice::new(None),
        async |page, practice| {
            practice.enter(page).await;
            page.press("Break something").await;
            page.select("//option[.='mail on carol']").await;
            page.press("Crash it once").await;
            page.has("//*[@class='banner calm'][contains(., 'mail failed earlier and is running again.')]").await;
            assert_eq!(page.count("//main//*[contains(@class, 'bad')][not(contains(@class, 'badge'))][not(@hidden)]").await, 0);
        },
    );
}

#[test]
fn a_cleanup_leaves_a_recovery_in_the_history() {
    with_browser(
        || Practice::new(None),
        async |page, practice| {
            practice.enter(page).await;
            page.press("Break something").await;
            page.select("//option[.='mail on carol']").await;
            page.press("Crash it once").await;
            page.shows("mail failed earlier and is running again.").await;
            page.press("Break something").await;
            super::forms::shell_at(&practice.socket(), "pengine resource cleanup mail --wait");
            page.press("History").await;
            page.has("//ol[@class='history']/li//summary[contains(., 'mail failed on carol')][contains(., 'mail was back')]")
                .await;
            assert_eq!(page.count("//summary[contains(., 'cleanup')][contains(., 'mail was started')]").await, 0);
            assert_eq!(page.count("//summary[contains(., ' failed on ')][contains(., 'Nothing was started')]").await, 0);
            assert_eq!(page.count("//ol[@class='history']/li[contains(., 'outcome unknown')]").await, 0);
        },
    );
}

#[test]
fn what_ran_on_an_unfenced_node_is_unknown_on_all_pages() {
    let text = "node a\nnode b\nnode c\nprimitive power stonith:fence_ipmilan params practice-fails=reboot pcmk_host_list=\"a b c\"\n\
                primitive web ocf:heartbeat:nginx op monitor interval=10s\nlocation home web 100: c\n";
    with_browser(
        || Practice::new(Some(text)),
        async |page, practice| {
            practice.enter(page).await;
            page.has(&running("web", "c")).await;
            press_for(page, "Cut the power: c").await;
            page.shows("c has to be fenced, and").await;
            practice.open(page, "/service/web").await;
            page.has("//*[@role='alert'][starts-with(., 'c has to be fenced')]").await;
            assert!(!page.text().await.contains("pengine status"));
            practice.open(page, "/node/c").await;
            page.has("//*[@role='alert'][contains(., 'fenc')]").await;
            page.press("History").await;
            page.has("//dt[.='web']/following-sibling::dd[starts-with(., 'unknown on c')][contains(., 'until now')]").await;
            page.has("//summary[contains(., 'c was lost')][contains(., 'Fencing c has failed')]").await;
        },
    );
}

#[test]
fn an_outage_names_the_primary_first_and_each_cause_once() {
    let text = "node a\nnode b\nnode c\nprimitive power stonith:fence_ipmilan params practice-fails=reboot pcmk_host_list=\"a b c\"\n\
                primitive db ocf:pacemaker:Stateful\nclone all db meta promotable=true\nprimitive web ocf:heartbeat:nginx\n\
                location l1 power 100: c\nlocation l2 web 100: c\nlocation l3 all role=Promoted 1000: c\n";
    with_browser(
        || Practice::new(Some(text)),
        async |page, practice| {
            practice.enter(page).await;
            page.has("//td[@data-node='c' and @class='promoted' and not(@data-pending)]").await;
            press_for(page, "Cut the power: c").await;
            page.has("//*[@class='headline'][.='c has to be fenced. db may have no primary. web may be down.']").await;
            page.has(
                "//ul[@class='problems'][count(li[contains(., 'the state of web') or contains(., 'The same applies to')]) = 1]",
            )
            .await;
            assert!(!page.text().await.contains("the state of power"));
        },
    );
}
