//! Users who may only look.

use pengine_testing::browser::steps::{log_in, running};

use super::cluster::{CONFIGURATION, PASSWORD, in_browser};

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
