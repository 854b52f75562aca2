//! Tests of `pengine report`: the page needs no other files, and works in a browser.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Command, Output};

use pengine::report::web;
use pengine_testing::needs;

fn fixture(name: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../fixtures").join(name).join("cib.xml")
}

fn report(words: &[&str]) -> Output {
    Command::new(env!("CARGO_BIN_EXE_pengine")).arg("report").args(words).output().unwrap()
}

fn page(name: &str) -> String {
    let output = report(&["-x", fixture(name).to_str().unwrap()]);
    assert_eq!(output.status.code(), Some(0), "{}", String::from_utf8_lossy(&output.stderr));
    String::from_utf8(output.stdout).unwrap()
}

#[test]
fn the_page_needs_no_other_files() {
    for name in ["web-standby", "bundle-promotable", "fencing-serial", "clone-notify", "unmanaged"] {
        let page = page(name);
        for outside in ["http:", "https:", " src=", "@import", "url("] {
            assert!(!page.contains(outside), "{name}: {outside}");
        }
        for link in page.match_indices("href=\"").map(|(at, _)| &page[at..]) {
            assert!(link.starts_with("href=\"#"), "{name}");
        }
        for section in ["summary", "audit", "plan", "findings", "transition", "scores"] {
            assert!(page.contains(&format!("<section id=\"{section}\">")), "{name}: {section}");
        }
    }
}

/// Makes the page of a fixture with some of its text replaced.
fn changed_page(name: &str, changes: &[(&str, &str)]) -> String {
    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("cib.xml");
    let text = fs::read_to_string(fixture(name)).unwrap();
    fs::write(&file, changes.iter().fold(text, |text, (old, new)| text.replace(old, new))).unwrap();
    let target = folder.path().join("page.html");
    let output = report(&["-x", file.to_str().unwrap(), "-o", target.to_str().unwrap()]);
    assert_eq!(output.status.code(), Some(0), "{}", String::from_utf8_lossy(&output.stderr));
    fs::read_to_string(target).unwrap()
}

/// Returns the row of a node or service in the plan.
fn row<'p>(page: &'p str, name: &str) -> &'p str {
    let name = format!("<th scope=\"row\">{name}");
    let row = page.split("</tr>").find(|row| row.contains(&name)).unwrap_or_else(|| panic!("{name}"));
    &row[row.rfind("<tr").unwrap()..]
}

#[test]
fn the_summary_says_whether_everything_is_well() {
    let verdicts = [
        ("daemon-service", "good", "Nothing has failed. service starts on here."),
        (
            "web-standby",
            "notable",
            "Nothing has failed. webdata, webip and webserver move from snn.abc.com to datanode4.abc.com.",
        ),
        ("fencing-serial", "bad", "n2 and n3 have to be fenced. n1 can't be fenced, so resources there would not fail over."),
        ("failure-block", "bad", "web stays down. One operation has failed."),
        ("ticket-demote", "bad", "db is left with no primary."),
        ("colocation-apart", "bad", "web stops, and stays down."),
        ("web-node-lost-no-fencing", "bad", "webdata, webip and webserver start on datanode4.abc.com. snn.abc.com is offline."),
    ];
    for (name, class, headline) in verdicts {
        let banner = format!("<div class=\"banner {class}\"><div><p class=\"headline\">{headline}</p>");
        assert!(page(name).contains(&banner), "{name}: {headline}");
    }
    assert!(page("fencing-serial").contains("The configuration has 1 likely mistake."));
}

/// Makes the page of a configuration in the language of `crm configure`.
fn page_of_text(text: &str, options: &[&str]) -> String {
    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("cluster.crm");
    fs::write(&file, text).unwrap();
    String::from_utf8(report(&[&[file.to_str().unwrap()], options].concat()).stdout).unwrap()
}

#[test]
fn the_page_has_the_name_the_date_and_the_audit() {
    let text = "node n1\nnode n2\nprimitive web systemd:nginx\nlocation away web -inf: n2\n\
                property stonith-enabled=false cluster-name=west\n";
    let page = page_of_text(text, &["--set-datetime", "2026-03-04 05:06:07Z"]);
    for part in ["<h1>Report on west</h1>", "As of 2026-03-0", "<h3>Single points of failure</h3><ul><li>n1 fails: web"] {
        assert!(page.contains(part), "{part}");
    }
    assert!(!page_of_text(text, &["--no-audit"]).contains("Audit"));
}

/// Two of the four resources on n1 would move to the empty n2. `extra` is added to the configuration.
fn page_of_uneven_cluster(extra: &str) -> String {
    let ids = ["a", "b", "c", "d"];
    let agent = r#"class="ocf" provider="heartbeat" type="Dummy""#;
    let resources = ids.map(|id| format!(r#"<primitive id="{id}" {agent}/>"#)).concat();
    let start = r#"operation="start" call-id="1" rc-code="0" op-status="0" interval="0" transition-key="1:1:0:x""#;
    let history =
        ids.map(|id| format!(r#"<lrm_resource id="{id}" {agent}><lrm_rsc_op id="{id}_last_0" {start}/></lrm_resource>"#));
    let online = r#"in_ccm="true" crmd="online" join="member" expected="member""#;
    let text = format!(
        r#"<cib validate-with="pacemaker-3.0" have-quorum="1"><configuration><crm_config><cluster_property_set id="options">
           <nvpair id="fencing" name="stonith-enabled" value="false"/></cluster_property_set></crm_config>
           <nodes><node id="1" uname="n1"/><node id="2" uname="n2"/></nodes><resources>{resources}</resources>{extra}</configuration>
           <status><node_state id="1" uname="n1" {online}><lrm id="1"><lrm_resources>{}</lrm_resources></lrm></node_state>
           <node_state id="2" uname="n2" {online}/></status></cib>"#,
        history.concat()
    );
    page_of_text(&text, &["--no-audit"])
}

#[test]
fn only_moves_that_a_stickiness_would_prevent_are_blamed_on_it() {
    assert!(page_of_uneven_cluster("<constraints/>").contains(">2 resources move only to balance the load"));
    let drawn = ["b", "d"].map(|id| format!(r#"<rsc_location id="to-{id}" rsc="{id}" node="n2" score="50"/>"#));
    let page = page_of_uneven_cluster(&format!("<constraints>{}</constraints>", drawn.concat()));
    assert!(row(&page, "d").contains("<b>Move</b>") && !page.contains("to balance the load"));
}

#[test]
fn the_steps_are_only_those_that_execute_something() {
    let page = page("clone-notify");
    assert!(page.contains("_start_0") && !page.contains("_running_0"));
}

#[test]
fn the_summary_counts_what_happens() {
    let page = page("promotable-failover");
    for count in [
        "0</strong> nodes are to be fenced",
        "1</strong> resource stops",
        "1</strong> resource moves",
        "1</strong> resource is promoted",
    ] {
        assert!(page.contains(&format!("<strong>{count}")), "{count}");
    }
}

#[test]
fn switching_a_node_on_is_not_fencing() {
    let page = page("fencing-unfencing");
    assert!(page.contains("<strong>0</strong> nodes are to be fenced"));
    assert!(row(&page, "<i>n1</i>").contains("<b>Unfence</b>: "));
}

#[test]
fn the_plan_shows_before_and_after_with_reasons() {
    let page = page("web-standby");
    let moved = "<td><b class=\"good\">Started</b> <i class=\"new\">snn.abc.com</i></td>\
                 <td><b class=\"good\">Started</b> <i class=\"new\">datanode4.abc.com</i></td>\
                 <td><b>Move</b> from <i>snn.abc.com</i> to <i>datanode4.abc.com</i>";
    assert!(row(&page, "webip").contains(moved), "{}", row(&page, "webip"));
    assert!(page.contains("-INFINITY: colocation webserver-with-webdata"));
    assert!(page.contains("<h3>no-fencing <small>warning</small></h3>"));
    let page = self::page("promotable-failover");
    assert!(row(&page, "db").contains("<b>Stop</b> on <i>n1</i>: node availability<br><b>Promote</b> on <i>n2</i>"));
}

#[test]
fn the_plan_says_for_how_long_a_service_is_away() {
    let entry = r#"operation_key="ip_start_0""#;
    let page = |times: &str| changed_page("changed-parameter", &[(entry, &format!("{entry} {times}"))]);
    assert!(row(&page("exec-time=\"2600\""), "ip").contains("<b>Restart</b> on <i>n1</i>, down for at least 2 s: "));
    assert!(row(&page(""), "ip").contains("<b>Restart</b> on <i>n1</i>: "));
}

#[test]
fn what_stays_the_same_is_marked_and_fencing_stands_out() {
    let page = page("fencing-serial");
    assert!(page.contains("<tr class=\"same\"><th scope=\"row\"><i>n1</i>"));
    assert!(row(&page, "<i>n2</i>").starts_with("<tr><th"));
    assert!(row(&page, "<i>n2</i>").contains("<b class=\"fence\">Fence</b> (reboot): "));
    assert!(page.contains("<li class=\"fence\">Fence (reboot) on <i>n2</i></li>"));
    assert!(page.contains("<g class=\"card fence\""));
}

#[test]
fn text_from_the_configuration_is_escaped() {
    let id = "&lt;script&gt;alert(1)&lt;/script&gt; &quot;a&quot; &amp; 'b'";
    let page = changed_page("web-standby", &[("\"webip\"", &format!("\"{id}\"")), ("snn.abc.com", "n&lt;i>&quot;1")]);
    assert_eq!(page.matches("<script>").count(), 1);
    assert!(row(&page, id).contains("<i class=\"new\">n&lt;i&gt;&quot;1</i>"));
}

#[test]
fn a_file_with_a_single_line_does_not_make_a_huge_page() {
    let page = changed_page("failure-restart", &[("\n", " ")]);
    let (_, findings) = page.split_once("<section id=\"findings\">").unwrap();
    let longest = findings.split("<pre>").skip(1).map(|source| source.find("</pre>").unwrap()).max().unwrap();
    assert!((100..1000).contains(&longest), "{longest}");
}

#[test]
fn nodes_with_the_same_score_share_a_row() {
    let page = page("clone-anonymous");
    assert!(page.contains("<td>all 3 nodes</td>"));
}

#[test]
fn the_configuration_language_is_read_too() {
    let page = page_of_text("node n1\nnode n2\nprimitive web systemd:nginx\nproperty stonith-enabled=false\n", &[]);
    assert!(page.contains("The cluster is healthy.") && row(&page, "web").contains("Started"), "{}", row(&page, "web"));
    assert!(page.contains("<pre>property stonith-enabled=false</pre>"));
}

#[test]
fn exit_statuses_show_the_kind_of_error() {
    assert_eq!(report(&["-x", "no-such-file.xml"]).status.code(), Some(65));
    let cib = fixture("web-standby");
    assert_eq!(report(&["-x", cib.to_str().unwrap(), "-o", "no-such-folder/page.html"]).status.code(), Some(105));
}

/// Runs a script in the page, and returns what it puts into `told`.
fn tell(page: &str, script: &str) -> Vec<String> {
    let script = format!(
        "<script>addEventListener('load', () => {{ const told = []; {script}\ndocument.body.dataset.told = told.join('|'); }});</script></body>"
    );
    told(&[("page.html", &page.replace("</body>", &script))])
}

/// Opens the first of these files in a browser, and returns what the page told.
fn told(files: &[(&str, &str)]) -> Vec<String> {
    let browser = ["chromium-headless-shell", "chromium", "chromium-browser", "google-chrome"]
        .into_iter()
        .find(|name| Command::new(name).arg("--version").output().is_ok_and(|output| output.status.success()));
    let Some(browser) = browser else {
        needs::not_installed("chromium, chromium-browser or google-chrome");
    };
    let folder = tempfile::tempdir().unwrap();
    files.iter().for_each(|(name, text)| fs::write(folder.path().join(name), text).unwrap());
    let profile = format!("--user-data-dir={}", folder.path().join("profile").display());
    let mut command = Command::new(browser);
    command.args(["--headless", "--no-sandbox", "--disable-gpu", "--dump-dom", &profile]);
    let output = command.arg(format!("file://{}", folder.path().join(files[0].0).display())).output().unwrap();
    let dom = String::from_utf8_lossy(&output.stdout);
    let told = dom.split("data-told=\"").nth(1).and_then(|rest| rest.split('"').next());
    let told = told.unwrap_or_else(|| panic!("{}", String::from_utf8_lossy(&output.stderr)));
    told.split('|').map(str::to_owned).collect()
}

/// Presses keys in the drawing, and collects the messages of the page.
const KEYS: &str = r#"
const output = document.querySelector(".controls output");
for (const key of ["ArrowRight", "ArrowRight", "ArrowLeft", "End", "ArrowRight", "Home"]) {
  document.getElementById("drawing").dispatchEvent(new KeyboardEvent("keydown", { key, bubbles: true }));
  told.push(output.textContent + "/" + document.querySelectorAll(".now .card").length);
}
document.querySelector("[data-go=next]").click();
told.push(output.textContent);"#;

#[test]
fn the_transition_can_be_followed_by_keyboard() {
    let told = tell(&page("web-standby"), KEYS);
    let expected =
        ["Step 1 of 7/1", "Step 2 of 7/1", "Step 1 of 7/1", "Step 7 of 7/1", "Step 7 of 7/1", "All 7 steps/0", "Step 1 of 7"];
    assert_eq!(told, expected);
}

/// Uses the search, and collects the names of the nodes and services that the plan shows.
const SEARCH: &str = r##"
const form = document.getElementById("filter");
const tell = () => {
  form.dispatchEvent(new Event("input"));
  const rows = [...document.querySelectorAll(".plan tbody tr")].filter((row) => row.offsetParent);
  const cards = [...document.querySelectorAll(".card")].filter((card) => !card.hasAttribute("hidden"));
  told.push(`${rows.map((row) => row.querySelector("th").firstChild.textContent.trim())} ${cards.length}`);
};
const { words, node, state, all } = form.elements;
tell();
all.checked = true; tell();
words.value = "IP started"; tell();
words.value = "db promoted"; tell();
form.reset(); node.value = "n2"; tell();
form.reset(); document.querySelector("[data-state=Move]").click(); tell();"##;

#[test]
fn the_page_hides_what_stays_the_same_and_can_be_searched() {
    let page = page("promotable-failover");
    let told = tell(&page, SEARCH);
    // Each entry has the names in the plan, and the number of actions in the drawing.
    assert_eq!(told, ["db,ip 8", "n1,n2,db,ip 8", "ip 0", "db 0", "db,ip 5", "ip 8"]);
}

/// Returns the part of the page that other pages may have too.
fn sections(page: &str) -> &str {
    page.split("<main>").nth(1).unwrap().split("</main>").next().unwrap()
}

#[test]
fn sections_have_no_styles_and_scripts_of_their_own() {
    for name in ["web-standby", "bundle-promotable", "fencing-serial", "failure-block", "promotable-failover"] {
        let page = page(name);
        let sections = sections(&page);
        assert!(!sections.contains("style=\"") && !sections.contains("<script") && !sections.contains("<style"), "{name}");
        for event in sections.split(" on").skip(1) {
            assert!(!event.trim_start_matches(char::is_alphabetic).starts_with("=\""), "{name}: on{event}");
        }
    }
}

/// Collects what the browser refuses, and the errors of the script. The last entry says what the page shows.
const WATCH: &str = r##"const told = [];
addEventListener("error", (event) => told.push(event.message));
addEventListener("securitypolicyviolation", (event) => told.push(event.violatedDirective));
addEventListener("load", () => {
  const shown = (selector) => [...document.querySelectorAll(selector)].filter((at) => at.checkVisibility()).length;
  told.push(`${shown("#filter")} ${shown(".plan tbody tr")} ${shown(".controls")}`);
  document.body.dataset.told = told.join("|");
});"##;

#[test]
fn the_script_works_as_a_file_and_without_some_sections() {
    let page = page("promotable-failover");
    let cut = |id: &str| {
        let start = sections(&page).split(&format!("<section id=\"{id}\">")).nth(1).unwrap();
        format!("<section id=\"{id}\">{}</section>", start.split("</section>").next().unwrap())
    };
    let (plan, transition) = (cut("plan"), cut("transition"));
    // Each page with the numbers of visible searches, rows of the plan, and controls of the steps.
    let pages = [
        (sections(&page).to_owned(), "1 2 1"),
        (plan.clone() + &transition, "0 4 1"),
        (web::FILTER.to_owned() + &plan, "1 2 0"),
        (web::FILTER.to_owned() + &transition, "1 0 1"),
        ("<p class=\"controls\">Something else</p>".to_owned(), "0 0 1"),
    ];
    for (sections, expected) in pages {
        let page = format!(
            "<!DOCTYPE html><html><head><meta charset=\"utf-8\">\
             <meta http-equiv=\"Content-Security-Policy\" content=\"default-src 'none'; style-src file:; script-src file:\">\
             <link rel=\"stylesheet\" href=\"style.css\"><script src=\"watch.js\"></script><script src=\"page.js\" defer></script>\
             </head><body>{sections}</body></html>"
        );
        let files = [("page.html", &*page), ("style.css", web::STYLE), ("page.js", web::SCRIPT), ("watch.js", WATCH)];
        let told = told(&files);
        assert_eq!(told, [expected]);
    }
}

#[test]
fn no_other_kind_of_output_replaces_the_input() {
    let folder = tempfile::tempdir().unwrap();
    let (input, link) = (folder.path().join("cluster.crm"), folder.path().join("link"));
    fs::write(&input, "node a\n").unwrap();
    std::os::unix::fs::symlink(&input, &link).unwrap();
    for (command, option) in
        [("report", "-o"), ("simulate", "--save-graph"), ("simulate", "--save-dotfile"), ("simulate", "--save-output")]
    {
        let output =
            Command::new(env!("CARGO_BIN_EXE_pengine")).arg(command).arg(&input).arg(option).arg(&link).output().unwrap();
        assert_eq!((output.status.code(), fs::read_to_string(&input).unwrap()), (Some(64), "node a\n".to_owned()), "{option}");
    }
}
