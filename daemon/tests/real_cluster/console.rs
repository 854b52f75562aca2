//! An administrator uses the web console in a browser. It asks the daemon of one of two machines.

use std::io::{BufRead as _, BufReader, Write as _};
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};

use pengine_testing::browser::Page;
use pengine_testing::browser::steps::{
    add_as_text, apply, clean_up, confirm, create_address, in_state, log_in, log_out, running, send, start, stop,
};
use pengine_testing::browser::with_browser;
use pengine_testing::needs;
use tempfile::TempDir;

use super::machine::name;
use super::site::Site;
use crate::support::wait_for;

const USER: &str = "dora";
const PASSWORD: &str = "correct horse";

/// The last part of the web service.
const SERVER: &str = "server";
const SERVER_CONFIGURATION: &str = "/srv/web/nginx.conf";

/// A console outside of the machines. It ends when this is dropped.
struct Console {
    process: Child,
    address: String,
    _folder: TempDir,
}

impl Console {
    fn start(program: &Path, socket: &Path) -> Self {
        let folder = tempfile::tempdir().unwrap();
        let accounts = folder.path().join("users");
        let command = |words: &[&str]| {
            let mut command = Command::new(program);
            command.arg("--accounts").arg(&accounts).args(words).stdout(Stdio::piped()).stderr(Stdio::null());
            command
        };
        let mut adding = command(&["user", "add", USER]).stdin(Stdio::piped()).spawn().unwrap();
        adding.stdin.take().unwrap().write_all(PASSWORD.as_bytes()).unwrap();
        assert!(adding.wait().unwrap().success());

        let mut process = command(&["--listen", "127.0.0.1:0"]).arg("--socket").arg(socket).spawn().unwrap();
        let mut line = String::new();
        BufReader::new(process.stdout.take().unwrap()).read_line(&mut line).unwrap();
        let link = line.trim().trim_start_matches("Open ");
        let address = link.split('/').take(3).collect::<Vec<_>>().join("/");
        Self { process, address, _folder: folder }
    }
}

impl Drop for Console {
    fn drop(&mut self) {
        self.process.kill().unwrap();
        self.process.wait().unwrap();
    }
}

/// Runs a test with a user who has logged in to the console of two machines.
fn as_administrator(test: impl AsyncFnOnce(&Page, &Site)) {
    let program: PathBuf = Path::new(env!("CARGO_BIN_EXE_pengined")).with_file_name("pengine-console");
    if !program.exists() {
        needs::not_installed("the console: cargo build --package pengine-console");
    }
    let site = super::site(2);
    // Otherwise nearly every change would have to be planned again.
    site.end_changes();
    let socket = site.machines()[&1].socket();
    with_browser(
        || Console::start(&program, &socket),
        async |page, console| {
            page.open(&console.address).await;
            log_in(page, USER, PASSWORD).await;
            test(page, &site).await;
            log_out(page).await;
        },
    );
    assert_eq!(site.complaints(), [""; 0]);
}

#[test]
fn an_administrator_uses_the_console() {
    as_administrator(async |page, site| {
        let resting = move_service(page, site).await;
        stop_and_start(page, site).await;
        repair(page, site).await;
        create(page, site).await;
        end_standby(page, &resting).await;
    });
}

#[test]
fn an_administrator_builds_the_web_service_with_forms() {
    as_administrator(async |page, site| {
        delete(page, "web").await;
        assert_eq!(site.page(), None);
        // The machines have no NFS, so a bind mount brings the pages.
        let mount =
            [("p:device", "/srv/web/exported"), ("p:directory", "/srv/web/htdocs"), ("p:fstype", "none"), ("p:options", "bind")];
        let server = [("p:configfile", SERVER_CONFIGURATION)];
        let address = [("p:ip", "192.168.1.8"), ("p:cidr_netmask", "24")];
        let on_all = |command: &str| site.machines().values().for_each(|machine| drop(machine.run(command).unwrap()));

        on_all("mount --bind /srv/web/exported /srv/web/htdocs");
        create_stopped(page, "address", "IPaddr2", &address).await;
        create_stopped(page, SERVER, "nginx", &server).await;
        for (kind, other, sentence) in
            [("colocation", "with", "server must run where address runs"), ("order", "first", "server starts after address")]
        {
            page.press(SERVER).await;
            page.press(&format!("New {kind}")).await;
            send(page, &[(other, "address")]).await;
            apply(page, sentence).await;
        }
        start(page, "address").await;
        start(page, SERVER).await;
        wait_for_page(site);
        end_standby(page, &move_service(page, site).await).await;
        delete(page, SERVER).await;
        delete(page, "address").await;
        assert_eq!(site.page(), None);
        on_all("umount /srv/web/htdocs");

        create_stopped(page, "address", "IPaddr2", &address).await;
        create_stopped(page, "pages", "Filesystem", &mount).await;
        create_stopped(page, SERVER, "nginx", &server).await;
        page.press("Create").await;
        page.follow("//a[strong='Group']").await;
        send(page, &[("id", "web"), ("member1", "address"), ("member2", "pages"), ("member3", SERVER)]).await;
        apply(page, "Create the group web of address, pages, server").await;
        page.press("web").await;
        page.press("Start").await;
        apply(page, "Start web").await;
        wait_for_page(site);
        move_service(page, site).await;
    });
}

async fn create_stopped(page: &Page, id: &str, agent: &str, parameters: &[(&str, &str)]) {
    page.press("Create").await;
    page.fill("name", &format!("ocf:heartbeat:{agent}\n")).await;
    page.press("Other parameters").await;
    page.follow("//input[@name='stopped']").await;
    send(page, &[&[("id", id)], parameters].concat()).await;
    apply(page, &format!("Create {id}")).await;
    page.has(&in_state(id, "stopped")).await;
}

async fn delete(page: &Page, id: &str) {
    page.press(id).await;
    page.press("Delete").await;
    apply(page, &format!("Delete {id}")).await;
    page.has(&format!("//table[contains(@class, 'board')][not(.//a='{id}')]")).await;
}

/// Waits until the machine with the address answers with its page.
fn wait_for_page(site: &Site) {
    wait_for("page", || site.page().filter(|text| text.trim() == name(site.active())));
}

/// Puts the active machine in standby. Returns its name.
async fn move_service(page: &Page, site: &Site) -> String {
    let active = site.active();
    let [from, to] = [name(active), name(3 - active)];
    page.has(&running(SERVER, &from)).await;
    // The overview is still being updated, and a link that is replaced under the pointer loses its click.
    page.script(&format!("[...document.links].find(link => link.textContent.trim() === '{from}').click()")).await;
    page.press("Standby").await;
    page.has(&format!("//table[contains(@class, 'plan')]//td[.='Move {SERVER} from {from} to {to}']")).await;
    assert_eq!(site.page().unwrap().trim(), from);
    confirm(page).await;
    page.has(&running(SERVER, &to)).await;
    wait_for("page of the other machine", || site.page().filter(|text| text.trim() == to));
    from
}

async fn end_standby(page: &Page, node: &str) {
    page.press(node).await;
    page.press("End standby").await;
    page.shows(&format!("End the standby of {node}")).await;
    confirm(page).await;
    page.has(&format!("//th[a='{node}'][not(small='in standby')]")).await;
}

async fn stop_and_start(page: &Page, site: &Site) {
    stop(page, SERVER).await;
    assert_eq!(site.page(), None);
    start(page, SERVER).await;
    wait_for_page(site);
}

/// The server crashes and can't start again, because its configuration is damaged.
async fn repair(page: &Page, site: &Site) {
    let on_all = |command: &str| site.machines().values().for_each(|machine| drop(machine.run(command).unwrap()));
    on_all(&format!("cp {SERVER_CONFIGURATION} /srv/intact && echo damaged >>{SERVER_CONFIGURATION}"));
    let active = site.active();
    site.machines()[&active].signal("KILL", "nginx");
    // The monitor fails first, and the page of a service shows the moment when it was opened.
    site.status_when("failed start", |status| status.failures.iter().any(|failure| failure.operation == "start"));
    page.has(&in_state(SERVER, "failed")).await;
    page.press("Why?").await;
    page.has(&format!("//h1[.='{SERVER}']")).await;
    page.has(&format!("//tr[@class='bad'][contains(., '{SERVER_CONFIGURATION} test failed')]")).await;

    on_all(&format!("cp /srv/intact {SERVER_CONFIGURATION}"));
    clean_up(page, SERVER).await;
    wait_for_page(site);
}

/// Makes services by a recipe and as text.
async fn create(page: &Page, site: &Site) {
    let ip = "192.168.1.60";
    create_address(page, "shop", ip).await;
    assert!(site.machines().values().any(|machine| machine.run("ip address").unwrap().contains(ip)));
    add_as_text(page, "timer").await;
}
