//! Users who may only look.

use pengine_control::{Change, CibChange};
use pengine_testing::browser::steps::{log_in, running};

use super::cluster::{CONFIGURATION, Cluster, PASSWORD, in_browser};

#[test]
fn who_may_only_look_changes_nothing() {
    in_browser(CONFIGURATION, async |page, cluster| {
        let before = cluster.configuration();
        cluster.user(&["add", "guest", "--read-only"]);
        page.open(&cluster.url("/")).await;
        log_in(page, "guest", PASSWORD).await;
        page.has(&running("mail", "bob")).await;
        for path in ["/", "/service/mail", "/service/web", "/node/alice", "/edit"] {
            page.open(&cluster.url(path)).await;
            page.has("//main").await;
            assert_eq!(page.count("//main//button").await, 0, "{path}");
        }

        let console = &cluster.console;
        let cookies = console.log_in("guest", &PASSWORD.replace(' ', "+"), "/").cookies();
        let token = console.get("/", &[&cookies]).field("token").to_owned();
        let send = |path: &str, form: &str| console.ask("POST", path, &[&cookies], &format!("token={token}&{form}"));
        send("/changes/add", "action=standby&subject=alice");
        let answer = send("/changes/apply", &format!("version={}&revision=1", cluster.version()));
        assert!(answer.body.contains("not allowed"), "{}", answer.body);
        assert_eq!(cluster.configuration(), before);
    });
}

#[test]
fn no_page_shows_a_password() {
    let address = r#"<nvpair id="web-ip-address""#;
    let planted = r#"<nvpair id="p" name="password" value="Planted1"/><nvpair id="t" name="api_token" value="Planted2"/>"#;
    let cluster = Cluster::new(&CONFIGURATION.replace(address, &format!("{planted}{address}")));
    let xml = format!(r#"<modify>{address} value="192.0.2.11"/></modify>"#);
    cluster.change(Change::Cib(CibChange::Patch { xml, base: None }));
    cluster.user(&["add", "guest", "--read-only"]);
    cluster.user(&["add", "admin"]);
    let console = &cluster.console;
    // Whoever may change the configuration gets all of it in the editor.
    for (user, own_page, status_of_form) in [("guest", "/edit", 403), ("admin", "/changes", 200)] {
        let cookies = console.log_in(user, &PASSWORD.replace(' ', "+"), "/").cookies();
        let token = console.get("/", &[&cookies]).field("token").to_owned();
        let send = |form: &str| console.ask("POST", "/service/web-ip/parameters", &[&cookies], &format!("token={token}&{form}"));
        let answer = send("p:password=x&old:password=y");
        assert!(answer.status() == status_of_form && !answer.body.contains("Planted"), "{user}: {answer:?}");
        send("p:api_token=Planted3&old:api_token=Planted2");
        for path in ["/", "/service/web-ip", "/service/web", "/node/alice", "/history", "/fencing", "/options", own_page] {
            let page = console.get(path, &[&cookies]);
            assert!(page.status() == 200 && !page.body.contains("Planted"), "{user} at {path}: {page:?}");
        }
    }
}
