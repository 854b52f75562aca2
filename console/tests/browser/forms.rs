//! Each form: with a mistake, which keeps what was typed, and without. The command that its plan shows must do the same to a second cluster.

use std::path::{Path, PathBuf};
use std::process::Command;

use pengine_testing::browser::steps::{apply, choose, in_state, log_in, running, send};
use pengine_testing::browser::{Page, with_browser};
use pengine_testing::needs;

use super::cluster::{CONFIGURATION, Cluster, PASSWORD, in_browser};

const BOARD_PASSWORD: &str = "tiger";

/// A user of the console of one cluster. A twin of that cluster gets the equal commands.
struct User<'t> {
    page: &'t Page,
    cluster: &'t Cluster,
    twin: &'t Cluster,
}

fn programs() -> PathBuf {
    let folder = Path::new(env!("CARGO_BIN_EXE_pengine-console")).parent().unwrap();
    if !folder.join("pengine").exists() {
        needs::not_installed("the program pengine: cargo build --workspace --bins");
    }
    folder.to_owned()
}

pub fn shell(cluster: &Cluster, commands: &str) -> String {
    shell_at(&cluster.folder().join("socket"), commands)
}

pub fn shell_at(socket: &Path, commands: &str) -> String {
    let path = format!("{}:{}", programs().display(), std::env::var("PATH").unwrap());
    let mut shell = Command::new("sh");
    let output = shell.args(["-ec", commands]).env("PATH", path).env("PENGINE_SOCKET", socket).output().unwrap();
    assert!(output.status.success(), "{commands}\n{output:?}");
    String::from_utf8(output.stdout).unwrap()
}

/// The words of the configuration, without those of lists that have lost their last pair.
fn configuration(cluster: &Cluster) -> String {
    let text = shell(cluster, "pengine configure show");
    let lines = text.lines().map(|line| line.trim_end_matches('\\').trim());
    lines.filter(|line| line.contains([' ', '='])).collect::<Vec<_>>().join(" ")
}

fn as_user(configuration: &str, test: impl AsyncFnOnce(User<'_>)) {
    programs();
    needs::agents(&["heartbeat/Dummy", "heartbeat/IPaddr2"]);
    with_browser(
        || [(); 2].map(|()| Cluster::new(configuration)),
        async |page, [cluster, twin]| {
            cluster.enter(page).await;
            test(User { page, cluster, twin }).await;
            assert_eq!(page.complaints().await, [""; 0]);
        },
    );
}

impl User<'_> {
    /// Follows links from the navigation on.
    async fn go(&self, links: &[&str]) {
        for link in links {
            self.page.press(link).await;
        }
    }

    /// Sends a form with a mistake. It comes back with the reason and with all values.
    async fn fails(&self, values: &[(&str, &str)], reason: &str) {
        send(self.page, values).await;
        self.page.has(&format!("//*[@role='alert'][contains(., \"{reason}\")]")).await;
        for (name, value) in values {
            assert_eq!(
                self.page.script(&format!("return document.getElementsByName('{name}')[0].value")).await,
                *value,
                "{name}"
            );
        }
    }

    /// Sends a form, and applies its plan.
    async fn makes(&self, values: &[(&str, &str)], words: &str, result: &str) {
        send(self.page, values).await;
        self.applies(words).await;
        assert!(configuration(self.cluster).contains(result), "{result}\n{}", configuration(self.cluster));
    }

    async fn applies(&self, words: &str) {
        self.page.has("//pre[@id='commands']").await;
        let commands = self.page.script("return document.getElementById('commands').textContent").await;
        let commands = commands.as_str().unwrap().replace("******", BOARD_PASSWORD);
        assert!(!commands.contains("configure edit"), "{words}");
        shell(self.twin, &commands);
        apply(self.page, words).await;
        assert_eq!(configuration(self.cluster), configuration(self.twin), "{commands}");
    }

    async fn changes_constraint(&self, id: &str) {
        self.go(&["Constraints"]).await;
        self.page.follow(&format!("//a[@aria-label='Change {id}']")).await;
    }

    async fn deletes_constraint(&self, id: &str) {
        self.go(&["Constraints"]).await;
        self.page.follow(&format!("//li[span/small='{id}']//button")).await;
        self.applies(&format!("Delete {id}")).await;
        assert!(!configuration(self.cluster).contains(id));
    }
}

#[test]
fn a_colocation_is_made_changed_and_deleted() {
    as_user(CONFIGURATION, async |user| {
        user.go(&["mail", "New colocation"]).await;
        user.fails(&[("with", "mail"), ("id", "near")], "Choose two different resources").await;
        user.fails(&[("with", "web"), ("strength", "should"), ("weight", "1O")], "'1O' is not a score").await;
        user.makes(&[("strength", "must"), ("weight", "")], "mail must run where web runs", "colocation near inf: mail web")
            .await;
        user.changes_constraint("near").await;
        let values = [("strength", "should not"), ("weight", "50"), ("with", "database"), ("with-role", "Promoted")];
        user.makes(&values, "mail should not run where database is promoted (score -50)", "near -50: mail database:Promoted")
            .await;
        user.deletes_constraint("near").await;
    });
}

#[test]
fn an_order_is_made_changed_and_deleted() {
    as_user(CONFIGURATION, async |user| {
        user.go(&["Constraints", "New order"]).await;
        user.fails(&[("service", "mail"), ("first", "web"), ("id", "web")], "There is 'web' already").await;
        user.makes(&[("id", "")], "mail starts after web has started", "order mail-after-web Mandatory: web mail").await;
        user.changes_constraint("mail-after-web").await;
        let values = [("first", "database"), ("first-action", "promote"), ("kind", "Optional")];
        user.makes(&values, "mail starts after database was promoted, if both", "Optional: database:promote mail:start").await;
        user.deletes_constraint("mail-after-web").await;
    });
}

#[test]
fn a_location_gets_a_node_and_then_a_rule() {
    as_user(CONFIGURATION, async |user| {
        user.go(&["mail", "New location"]).await;
        user.fails(&[("id", "home"), ("weight", "70")], "Choose a node or write a rule").await;
        user.makes(&[("node", "carol")], "mail should run on carol (score 70)", "location home mail 70: carol").await;
        user.changes_constraint("home").await;
        let first = [("node", ""), ("strength", "must not"), ("attribute1", "site"), ("join", "or")];
        user.fails(&first, "Say what site is compared with").await;
        let second = [("value1", "south"), ("attribute2", "load"), ("comparison2", "gt"), ("value2", "9")];
        user.makes(
            &second,
            "mail must not run on nodes where site is south or load is greater than 9",
            "rule -inf: site eq south or load gt 9",
        )
        .await;
        user.deletes_constraint("home").await;
    });
}

#[test]
fn a_group_is_made_sorted_and_taken_apart() {
    as_user(CONFIGURATION, async |user| {
        user.go(&["web", "Members"]).await;
        user.fails(&[("member3", "web-ip")], "web-ip can be a member only once").await;
        choose(user.page, "member3", "mail").await;
        user.page.follow("//button[@aria-label='Move up: row 3']").await;
        user.makes(&[], "Give web the members", "group web web-ip mail web-server").await;
        user.go(&["web", "Members", "Take it apart, and keep its resources"]).await;
        user.applies("Take web apart, and delete web-").await;
        user.go(&["Create"]).await;
        user.page.follow("//a[strong='Group']").await;
        user.fails(&[("id", "my site"), ("member1", "web-server"), ("member2", "web-ip")], "can't be a name").await;
        user.makes(&[("id", "site")], "Create the group site", "group site web-server web-ip").await;
    });
}

#[test]
fn a_clone_is_made_changed_and_taken_apart() {
    as_user(CONFIGURATION, async |user| {
        user.go(&["mail", "Make a clone of it"]).await;
        user.fails(&[("service", "web")], "web-ip is an address").await;
        user.fails(&[("service", "mail"), ("promotable", "true")], "mail can't be promoted").await;
        user.fails(&[("promotable", ""), ("clone-max", "-1")], "clone-max").await;
        user.makes(&[("clone-max", "2")], "Create the clone mail-clone of mail", "clone mail-clone mail meta clone-max=2").await;
        user.go(&["mail-clone", "Meta attributes"]).await;
        user.makes(&[("value:clone-max", "")], "remove clone-max", "clone mail-clone mail").await;
        user.go(&["mail-clone", "Meta attributes", "Take it apart, and keep its resources"]).await;
        user.applies("Take mail-clone apart").await;
    });
}

#[test]
fn a_clone_gets_no_address_and_no_role_that_its_agent_lacks() {
    let group = r#"<resources><clone id="all"><group id="base"><primitive id="timer" class="ocf" provider="heartbeat" type="Dummy"/></group></clone>
        <primitive id="shop" class="ocf" provider="heartbeat" type="IPaddr2"/>"#;
    as_user(&CONFIGURATION.replace("<resources>", group), async |user| {
        user.page.open(&user.cluster.url("/forms/group/base")).await;
        user.fails(&[("member2", "shop")], "shop is an address").await;
        user.page.open(&user.cluster.url("/service/all")).await;
        user.go(&["Meta attributes"]).await;
        user.fails(&[("value:promotable", "true")], "timer can't be promoted. Its agent has no action").await;
    });
}

#[test]
fn the_plan_of_a_fencing_says_that_nothing_takes_over_during_maintenance() {
    as_user(CONFIGURATION, async |user| {
        user.page.has(&running("web-ip", "alice")).await;
        shell(user.cluster, "pengine property maintenance-mode=true");
        user.go(&["alice", "Fence"]).await;
        user.page
            .has("//p[contains(., 'alice is cut off at once')][contains(., 'web-server now, so no other node takes over')]")
            .await;
    });
}

#[test]
fn the_plan_of_a_fencing_warns_if_no_primary_is_left() {
    as_user(CONFIGURATION, async |user| {
        shell(user.cluster, "pengine resource move database bob --promoted --wait; pengine resource clear database");
        shell(
            user.cluster,
            "pengine resource ban database alice --promoted; pengine resource ban database carol --promoted --wait",
        );
        user.go(&["bob", "Fence"]).await;
        user.page.shows("is left with no primary").await;
    });
}

#[test]
fn the_members_of_a_stopped_group_stay_stopped_without_it() {
    as_user(CONFIGURATION, async |user| {
        for cluster in [user.cluster, user.twin] {
            shell(cluster, "pengine resource stop web --wait");
        }
        user.go(&["web", "Members"]).await;
        user.makes(&[("member2", "")], "Give web the members web-ip", "web-server").await;
        user.go(&["web", "Members", "Take it apart, and keep its resources"]).await;
        user.page.shows("Nothing starts, stops or moves now.").await;
        user.applies("Take web apart").await;
        assert_eq!(configuration(user.cluster).matches("target-role=Stopped").count(), 2);
    });
}

#[test]
fn a_plan_that_waits_names_what_has_come_in_its_way() {
    as_user(CONFIGURATION, async |user| {
        user.go(&["web-ip"]).await;
        send(user.page, &[("p:ip", "192.0.2.89")]).await;
        shell(user.cluster, "pengine configure set web-ip.params.ip 192.0.2.78; pengine resource meta web-ip priority 3");
        user.go(&["Apply"]).await;
        user.page.has("//ol[@class='drafts']//strong[substring-after(., 'somebody else has set meanwhile: ')='ip']").await;

        shell(user.cluster, "pengine configure primitive timer Dummy; pengine configure primitive shop IPaddr2 ip=192.0.2.40");
        shell(user.cluster, "pengine configure group base timer");
        user.page.open(&user.cluster.url("/forms/clone")).await;
        send(user.page, &[("service", "base")]).await;
        shell(user.cluster, "echo 'group base timer shop' | pengine configure load update -");
        user.go(&["Apply"]).await;
        user.page.shows("shop is an address. In a clone").await;
    });
}

#[test]
fn a_long_list_of_constraints_has_a_filter() {
    let constraint = |at: usize| format!(r#"<rsc_location id="mail-{at}" rsc="mail" node="carol" score="{at}"/>"#);
    let many = format!("<constraints>{}", (1..=20).map(constraint).collect::<String>());
    in_browser(&CONFIGURATION.replace("<constraints>", &many), async |page, cluster| {
        cluster.enter(page).await;
        page.press("Constraints").await;
        page.has("//li[span/small='mail-20']").await;
        page.fill("name", "BOB\n").await;
        page.has("//main[.//small='web-likes-bob'][not(.//small='mail-20')][.//a='Show all']").await;
    });
}

#[test]
fn the_form_of_an_agent_makes_a_service_and_changes_its_parameters() {
    as_user(CONFIGURATION, async |user| {
        user.go(&["Create"]).await;
        user.page.fill("name", "ocf:heartbeat:IPaddr2\n").await;
        user.page.press("Other parameters").await;
        user.fails(&[("id", "shop"), ("p:ip", "192.0.2.40"), ("p:cidr_netmask", "99")], "'99' is not a valid netmask").await;
        user.makes(&[("p:cidr_netmask", "24")], "Create shop", "ip=192.0.2.40 cidr_netmask=24").await;
        user.go(&["shop"]).await;
        user.page.press("Other parameters").await;
        user.fails(&[("p:ip", "192.0.2"), ("p:nic", "eth1"), ("p:cidr_netmask", "")], "'192.0.2' is not a valid IP address")
            .await;
        user.fails(&[("p:ip", "")], "The agent needs ip").await;
        for cluster in [user.cluster, user.twin] {
            shell(cluster, "pengine configure set shop.params.ip 192.0.2.46");
        }
        user.fails(&[("p:ip", "192.0.2.41")], "Somebody else has set '192.0.2.46' in").await;
        user.makes(&[("p:ip", "192.0.2.41")], "Change shop: cidr_netmask, ip=192.0.2.41, nic=eth1", "ip=192.0.2.41 nic=eth1")
            .await;
    });
}

#[test]
fn operations_are_added_changed_and_deleted() {
    as_user(CONFIGURATION, async |user| {
        user.go(&["web-ip", "Operations"]).await;
        user.fails(&[("name@1", "start"), ("timeout@1", "soon"), ("interval@web-ip-monitor", "15s")], "soon").await;
        user.makes(&[("timeout@1", "45s")], "change monitor, add start", "op monitor interval=15s op start").await;
        user.go(&["web-ip", "Operations"]).await;
        user.page.follow("//input[@name='delete@web-ip-monitor']").await;
        user.makes(&[], "delete monitor", "ip=192.0.2.10 op start").await;
    });
}

#[test]
fn services_and_nodes_get_attributes_and_capacities() {
    as_user(CONFIGURATION, async |user| {
        user.go(&["web-ip", "Meta attributes"]).await;
        user.fails(&[("value:failure-timeout", "never"), ("value:critical", "false")], "never").await;
        user.makes(&[("value:failure-timeout", "10min")], "failure-timeout=10min", "critical=false").await;
        user.go(&["web-ip", "Needed capacities"]).await;
        user.fails(&[("name1", "memory"), ("new1", "2G")], "whole number").await;
        user.makes(&[("new1", "2")], "memory=2", "utilization memory=2").await;
        user.go(&["alice", "Edit capacities"]).await;
        user.fails(&[("name1", "memory")], "Give memory a value").await;
        user.makes(&[("new1", "8")], "memory=8", "utilization memory=8").await;
        user.go(&["bob", "Edit attributes"]).await;
        user.fails(&[("name1", "site=north"), ("new1", "far north")], "no blank and no '='").await;
        user.makes(&[("name1", "site")], "site=far north", "site=\"far north\"").await;
    });
}

#[test]
fn the_cluster_gets_options_defaults_and_maintenance() {
    as_user(CONFIGURATION, async |user| {
        user.go(&["Options", "All options"]).await;
        user.page.shows("How long a fence device may take").await;
        user.fails(&[("value:batch-limit", "many"), ("value:no-quorum-policy", "freeze")], "batch-limit").await;
        user.makes(&[("value:batch-limit", "5")], "batch-limit=5", "no-quorum-policy=freeze").await;
        user.go(&["Options", "Resource defaults"]).await;
        user.fails(&[("value:resource-stickiness", "glue")], "glue").await;
        user.makes(&[("value:resource-stickiness", "200")], "resource-stickiness=200", "resource-stickiness=200").await;
        for (button, words, verdict) in [
            ("Put the cluster in maintenance", "maintenance-mode=true", "The cluster is in maintenance"),
            ("End the maintenance", "maintenance-mode=false", "The cluster is healthy."),
        ] {
            user.go(&["Options", button]).await;
            user.applies(words).await;
            user.page.shows(verdict).await;
        }
    });
}

#[test]
fn a_service_is_created_stopped_started_and_deleted() {
    as_user(CONFIGURATION, async |user| {
        user.go(&["Create"]).await;
        user.page.follow("//a[strong='Address']").await;
        user.page.follow("//input[@name='stopped']").await;
        user.fails(&[("id", "shop"), ("ip", "192.0.2")], "is not a valid IP address").await;
        user.makes(&[("ip", "192.0.2.40")], "It stays stopped", "target-role=Stopped").await;
        user.page.has(&in_state("shop", "stopped")).await;
        for (button, words) in [("Start", "Start shop"), ("Delete", "Delete shop")] {
            user.go(&["shop", button]).await;
            user.applies(words).await;
        }
    });
}

#[test]
fn the_ipmi_recipe_switches_fencing_on_and_passes_the_check() {
    let off = r#"<crm_config><cluster_property_set id="cib-bootstrap-options"><nvpair id="off" name="stonith-enabled" value="false"/>
                 </cluster_property_set></crm_config>"#;
    let cluster = CONFIGURATION
        .replace("<crm_config/>", off)
        .replace(r#"<primitive id="fence-rack" class="stonith" type="fence_ipmilan"/>"#, "");
    // Two nodes would fence each other at the same time.
    let pair = cluster.replace(r#"<node id="3" uname="carol"/>"#, "").replace(r#"node="carol""#, r#"node="bob""#);
    for (cluster, nodes) in [(&cluster, 3), (&pair, 2)] {
        as_user(cluster, async |user| {
            user.go(&["Fencing"]).await;
            user.page.has("//tr[th='alice'][td='no other node']").await;
            user.go(&["Add IPMI devices"]).await;
            let boards = [("ip@alice", "192.0.2.1"), ("ip@bob", "192.0.2.1"), ("ip@carol", "192.0.2.3")];
            user.fails(
                &[&boards[..nodes], &[("all-username", "admin"), ("all-password", BOARD_PASSWORD)]].concat(),
                "same board",
            )
            .await;
            send(user.page, &[("ip@bob", "192.0.2.2")]).await;
            assert!(!user.page.text().await.contains("Likely mistakes"), "{}", user.page.text().await);
            user.applies("and switch fencing on").await;
            let findings = shell(user.cluster, "pengine cib query | pengine check - 2>&1 | grep '^[a-z]'");
            assert!(findings.contains("standard input: ") && !findings.contains("fenc"), "{findings}");
            user.go(&["Fencing"]).await;
            user.page.has("//tr[th='alice'][starts-with(td, 'bob')][td='fence-alice']").await;
        });
    }
}

#[test]
fn fencing_has_settings_levels_and_a_history() {
    let devices = r#"<resources><primitive id="plug" class="stonith" type="fence_apc"/>"#;
    as_user(&CONFIGURATION.replace("<resources>", devices), async |user| {
        user.go(&["Fencing"]).await;
        user.page.follow("//a[@aria-label='Fencing settings of plug']").await;
        user.fails(&[("value:pcmk_host_list", "alice"), ("value:pcmk_delay_max", "a while")], "a while").await;
        user.makes(&[("value:pcmk_delay_max", "")], "pcmk_host_list=alice", "pcmk_host_list=alice").await;
        user.go(&["alice", "Fencing levels"]).await;
        user.fails(&[("level1-1", "fence-rack"), ("level2-1", "plug"), ("level2-2", "plug")], "only once").await;
        user.makes(&[("level2-2", "")], "Let fence-rack, or else plug fence alice", "alice: fence-rack plug").await;
        user.go(&["alice", "Fence"]).await;
        user.page.shows("ends without a proper stop: ").await;
        apply(user.page, "Fence alice").await;
        while user.page.count("//tr[td='alice'][td='reboot'][td='done']").await == 0 {
            user.go(&["Fencing"]).await;
        }
        user.page.has("//tr[th='alice'][td='fence-rack, or else plug']").await;
    });
}

#[test]
fn a_form_keeps_what_somebody_else_has_changed_meanwhile() {
    as_user(CONFIGURATION, async |user| {
        user.go(&["web-ip", "Meta attributes"]).await;
        for cluster in [user.cluster, user.twin] {
            shell(cluster, "pengine resource meta web-ip priority 3; pengine resource meta web-ip migration-threshold 4");
        }
        user.fails(&[("value:priority", "7")], "Somebody else has set '3' in").await;
        user.makes(&[], "priority=7", "priority=7 migration-threshold=4").await;
    });
}

#[test]
fn the_editor_shows_and_keeps_the_changes_of_both() {
    as_user(CONFIGURATION, async |user| {
        user.go(&["Configuration"]).await;
        for cluster in [user.cluster, user.twin] {
            shell(cluster, "pengine configure primitive timer Dummy; pengine property batch-limit=3");
        }
        user.page
            .script("const text = document.querySelector('textarea'); text.value = text.value.replace('50: bob', '60: bob')")
            .await;
        send(user.page, &[]).await;
        user.page.has("//*[@id='theirs'][h3='primitive timer'][contains(., '+ batch-limit=3')]").await;
        user.page.has("//*[@id='own'][contains(., '+ location web-likes-bob web 60: bob')][not(contains(., 'timer'))]").await;
        user.makes(&[], "Edit the configuration", "60: bob").await;
    });
}

#[test]
fn who_may_only_look_sees_settings_without_buttons_and_secrets() {
    let secret = r#"<node id="1" uname="alice"><instance_attributes id="a"><nvpair id="p" name="password" value="tiger"/></instance_attributes></node>"#;
    in_browser(&CONFIGURATION.replace(r#"<node id="1" uname="alice"/>"#, secret), async |page, cluster| {
        cluster.user(&["add", "guest", "--read-only"]);
        page.open(&cluster.url("/")).await;
        log_in(page, "guest", PASSWORD).await;
        page.has("//*[@data-live]").await;
        for path in [
            "/constraints",
            "/fencing",
            "/options",
            "/forms/group/web",
            "/forms/location/web-likes-bob",
            "/forms/attributes/alice",
        ] {
            page.open(&cluster.url(path)).await;
            page.has("//main[h1][not(.//button)][not(.//fieldset[not(@disabled)])][not(.//input[@value='tiger'])]").await;
        }
        page.has("//label[.='password']").await;
    });
}

#[test]
fn a_new_group_does_not_bring_back_a_member_that_was_taken_out() {
    as_user(CONFIGURATION, async |user| {
        user.go(&["Create"]).await;
        user.page.follow("//a[strong='Address']").await;
        send(user.page, &[("id", "shop"), ("ip", "192.0.2.40")]).await;
        user.go(&["Add more changes first", "Create"]).await;
        user.page.follow("//a[strong='Group']").await;
        send(user.page, &[("id", "site"), ("member1", "shop"), ("member2", "mail")]).await;
        user.go(&["Take out"]).await;
        user.applies("without shop, which no longer exists").await;
        assert!(configuration(user.cluster).contains("group site mail") && !configuration(user.cluster).contains("shop"));
    });
}

#[test]
fn a_service_that_the_cluster_cannot_stop_is_not_deleted() {
    in_browser(CONFIGURATION, async |page, cluster| {
        cluster.enter(page).await;
        for button in ["mail", "Unmanage", "Apply"] {
            page.press(button).await;
        }
        page.has("//th[a='mail'][small='unmanaged']").await;
        page.press("mail").await;
        page.press("Delete").await;
        page.shows("Nothing was deleted. The cluster can't stop mail").await;
        // The browser reports the status of the refusal.
        page.complaints().await;
    });
}
