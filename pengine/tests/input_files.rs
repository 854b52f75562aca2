//! Tests of the program `pengine` with files as people have them: named in several ways, in several encodings, and damaged.

use std::fs;
use std::path::Path;
use std::process::Command;

const CIB: &str = r#"<cib validate-with="pacemaker-1.2" epoch="1" num_updates="0" admin_epoch="0" have-quorum="1">
  <configuration>
    <crm_config>
      <cluster_property_set id="o">
        <nvpair id="o1" name="stonith-enabled" value="false"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="köln"/>
    </nodes>
    <resources>
      <!-- für alle -->
      <primitive id="web" class="ocf" provider="pacemaker" type="Dummy"/>
    </resources>
    <constraints/>
    <acls>
      <acl_user id="alice">
        <read id="alice-read" xpath="/cib"/>
      </acl_user>
    </acls>
  </configuration>
  <status>
    <node_state id="1" uname="köln" in_ccm="true" crmd="online" join="member" expected="member"/>
  </status>
</cib>
"#;

/// Runs the program in a folder. Returns its exit status, standard output and standard error.
fn pengine(folder: &Path, words: &str) -> (i32, String, String) {
    let mut command = Command::new(env!("CARGO_BIN_EXE_pengine"));
    let output = command.args(words.split(' ')).current_dir(folder).stdin(fs::File::open("/dev/null").unwrap()).output().unwrap();
    let text = |bytes| String::from_utf8(bytes).unwrap();
    (output.status.code().unwrap(), text(output.stdout), text(output.stderr))
}

fn folder_with(name: &str, bytes: impl AsRef<[u8]>) -> tempfile::TempDir {
    let folder = tempfile::tempdir().unwrap();
    fs::write(folder.path().join(name), bytes).unwrap();
    folder
}

#[test]
fn every_command_takes_the_file_by_position_and_as_an_option() {
    // Without a date in the file, two reports differ if they are made in different seconds.
    let folder = folder_with("a.xml", CIB.replace("<cib ", r#"<cib execution-date="1700000000" "#));
    for (command, rest) in [("simulate -R", ""), ("audit", ""), ("report", ""), ("check", ""), ("explain web", " --node köln")] {
        let by_position = pengine(folder.path(), &format!("{command} a.xml{rest}"));
        let has_no_error = by_position.2.lines().all(|line| line.contains("no recurring monitor for web"));
        assert!(by_position.0 <= 1 && !by_position.1.is_empty() && has_no_error, "{command}: {by_position:?}");
        assert_eq!(by_position, pengine(folder.path(), &format!("{command} -x a.xml{rest}")));
        let (status, _, message) = pengine(folder.path(), &format!("{command} -x a.xml a.xml"));
        assert!(status == 64 && message.contains("cannot be used with") && message.contains("'[FILE]'"), "{command}: {message}");
    }
}

#[test]
fn explain_tells_a_file_from_a_resource() {
    let folder = folder_with("a.xml", CIB);
    assert_eq!(pengine(folder.path(), "explain --action web_start_0 a.xml").0, 0);
    assert_eq!(pengine(folder.path(), "explain a.xml --diff a.xml").0, 0);
    assert_eq!(pengine(folder.path(), "explain web a.xml --diff a.xml").0, 0);
    assert_eq!(pengine(folder.path(), "explain a.xml").0, 0);
    let (status, _, message) = pengine(folder.path(), "explain a.xml web");
    assert_eq!((status, &*message), (64, "error: the resource comes before the file: pengine explain web a.xml\n"));
    assert_eq!(pengine(folder.path(), "explain web --action web_start_0 -x a.xml").0, 64);
    fs::create_dir(folder.path().join("report")).unwrap();
    for copy in ["saved", "report/cib.xml"] {
        fs::write(folder.path().join(copy), CIB).unwrap();
    }
    assert_eq!(["explain saved", "explain report"].map(|command| pengine(folder.path(), command).0), [0, 0]);
}

#[test]
fn a_file_in_another_encoding_is_saved_in_utf_8() {
    let latin: Vec<u8> = CIB.chars().map(|c| u8::try_from(u32::from(c)).unwrap()).collect();
    let utf_16 = |text: &str| text.encode_utf16().flat_map(u16::to_le_bytes).collect::<Vec<u8>>();
    for bytes in [
        [b"<?xml version=\"1.0\" encoding=\"ISO-8859-1\"?>\n", latin.as_slice()].concat(),
        utf_16(&format!("\u{feff}<?xml version=\"1.0\" encoding=\"UTF-16\"?>\r\n{CIB}")),
        format!("\u{feff}{CIB}").into_bytes(),
    ] {
        let folder = folder_with("a.xml", bytes);
        assert_eq!(pengine(folder.path(), "simulate -XQ a.xml"), (0, String::new(), String::new()));
        let saved = fs::read_to_string(folder.path().join("a.xml")).unwrap();
        assert!(saved.starts_with("<cib ") && saved.contains("uname=\"köln\"") && saved.contains("<!-- für alle -->"), "{saved}");
    }
}

#[test]
fn a_cut_off_file_is_reported_with_its_line() {
    let folder = folder_with("a.xml", CIB.split_at(CIB.find("</resources").unwrap()).0);
    let message = "error: a.xml: line 11, column 5: the element <resources> that begins here has no end, because the end of the text \
                   is missing\n";
    for (command, status) in [("simulate", 65), ("audit", 65), ("report", 65), ("check", 2), ("explain web", 65)] {
        let found = pengine(folder.path(), &format!("{command} a.xml"));
        assert_eq!(found, (status, String::new(), message.to_owned()));
    }
}

#[test]
fn a_file_of_another_kind_is_named() {
    let folder = folder_with("a.xml.bz2", CIB);
    fs::write(folder.path().join("a.json"), "{}").unwrap();
    fs::write(folder.path().join("empty.xml"), "\n").unwrap();
    for (file, message) in [
        (".", "this is a directory; name a file in it"),
        ("a.xml", "there is no such file, but there is a.xml.bz2"),
        ("empty.xml", "this is empty"),
        ("-", "this is empty"),
    ] {
        let name = if file == "-" { "standard input" } else { file };
        let found = pengine(folder.path(), &format!("simulate {file}"));
        assert_eq!(found, (65, String::new(), format!("error: {name}: {message}\n")));
    }
    assert!(pengine(folder.path(), "check a.json").2.starts_with("error: a.json: this is JSON, but a CIB is XML"));
}

#[test]
fn old_access_control_lists_are_saved_in_the_new_form() {
    let folder = folder_with("a.xml", CIB);
    assert_eq!(pengine(folder.path(), "simulate -Q a.xml -O out").0, 0);
    let saved = fs::read_to_string(folder.path().join("out")).unwrap();
    let lists = r#"    <acls>
      <acl_target id="alice">
        <role id="auto-alice"/>
      </acl_target>
      <acl_role id="auto-alice">
        <acl_permission id="alice-read" kind="read" xpath="/cib"/>
      </acl_role>
    </acls>
"#;
    assert!(saved.contains(lists), "{saved}");
}

#[test]
fn pasted_configurations_are_planned() {
    let folder = tempfile::tempdir().unwrap();
    let plain = "node oak\nprimitive web Dummy\nproperty stonith-enabled=false\n";
    let (start, end) = (CIB.find("<configuration>").unwrap(), CIB.find("<acls>").unwrap());
    for text in [
        format!("root@oak:~# crm configure show\n{plain}root@oak:~# \n"),
        plain.lines().map(|line| format!("sudo crm configure {line}\n")).collect(),
        format!("oak% crm configure show\n{plain}oak%\n"),
        format!("On Monday, Ann wrote:\n{}> >\n", plain.lines().map(|line| format!("> > {line}\n")).collect::<String>()),
        plain.replace(' ', "\u{a0}"),
        plain.replace("node", "\u{1b}[33mnode\u{1b}(B\u{1b}[m").replace("web", "\u{1b}[1;37mweb\u{1b}[0m"),
        format!("{plain}op_defaults op-options timeout=60s"),
        format!("<?xml version='1.0'?>\n<!-- ours -->\n{}</configuration>\n", CIB[start..end].replace("köln", "oak")),
    ] {
        fs::write(folder.path().join("pasted"), &text).unwrap();
        let (status, output, errors) = pengine(folder.path(), "simulate -S pasted");
        assert!(status == 0 && output.contains("Started oak"), "{text}{output}{errors}");
        let (status, _, errors) = pengine(folder.path(), "check pasted");
        assert!(status < 2, "{text}{errors}");
        assert_eq!(pengine(folder.path(), "simulate -S --in-place pasted").0, 64, "{text}");
    }
}

#[test]
fn texts_of_other_tools_get_advice() {
    let folder = tempfile::tempdir().unwrap();
    for (text, advice) in [
        ("[root@oak ~]# pcs resource create web Dummy\n", "these are commands of pcs; run 'pcs cluster cib"),
        ("Resources:\n  Resource: web (class=ocf provider=heartbeat type=Dummy)\n", "the output of 'pcs config'"),
        ("Cluster Summary:\n  * Current DC: elm\n", "run 'cibadmin --query"),
        ("totem {\n    version: 2\n}\n", "this is corosync.conf"),
        ("Node List:\n  * Online: [ elm oak ]\n", "run 'cibadmin --query"),
    ] {
        fs::write(folder.path().join("pasted"), text).unwrap();
        for command in ["check pasted", "simulate pasted", "configure -x pasted show", "configure -x new.crm load update pasted"]
        {
            let (status, _, errors) = pengine(folder.path(), command);
            assert!(status != 0 && errors.contains(advice), "{command}: {errors}");
        }
    }
}

#[test]
fn only_xml_gets_a_message_about_xml() {
    for (text, status, part) in [
        ("crm configure edit\nnode oak\nproperty stonith-enabled=false\n", 0, "nothing found"),
        ("primitive vip IPaddr2 \\\n\n  op monitor interval=10s\n", 2, "the empty line above it"),
        ("Welcome to oak!\n<cib/>\n", 2, "If other output comes before it"),
    ] {
        let (found, output, errors) = pengine(folder_with("pasted", text).path(), "check pasted");
        assert!(found == status && (output + &errors).contains(part) && !errors.contains("XML"), "{text}: {errors}");
    }
}

#[test]
fn a_block_of_markdown_is_read_and_keeps_its_line_numbers() {
    let folder = tempfile::tempdir().unwrap();
    let xml = "<?xml version=\"1.0\"?>\n<configuration><resources><primitive id=\"vip\" class=\"systemd\" type=\"x\"/></resources></configuration>";
    for (name, text) in [("crm", "node a\nprimitive vip systemd:x"), ("xml", xml), ("bad", "node a\nprimtive vip systemd:x")] {
        std::fs::write(folder.path().join(name), format!("\n```{name}\r\n{text}\n```\n")).unwrap();
    }
    for name in ["crm", "xml"] {
        let (_, text, errors) = pengine(folder.path(), &format!("check {name}"));
        assert!(text.contains("there is no fencing device"), "{name}: {text}{errors}");
    }
    let (_, text, errors) = pengine(folder.path(), "check bad");
    assert!((text + &errors).contains("bad:4:"), "{errors}");
}

#[test]
fn whole_pasted_files_are_read_or_get_advice() {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/pasted");
    for file in ["configuration-only.xml", "crm-commands.txt", "with-prompt.txt", "defaults-id-without-colon.crm"] {
        let (status, _, errors) = pengine(&folder, &format!("check {file}"));
        assert!(status < 2, "{file}: {errors}");
        let (_, text, errors) = pengine(&folder, &format!("configure -x {file} show"));
        assert!(text.contains("primitive vip IPaddr2"), "{file}: {errors}");
        assert_eq!(text.contains("timeout=60s"), !file.ends_with(".xml"), "{text}");
    }
    for (file, command) in
        [("pcs-commands.txt", "pcs cluster cib"), ("pcs-config.txt", "pcs cluster cib"), ("status.txt", "cibadmin --query")]
    {
        let (status, _, errors) = pengine(&folder, &format!("check {file}"));
        assert!(status == 2 && errors.contains(command) && !errors.contains("XML"), "{file}: {errors}");
    }
}

#[test]
fn xml_is_read_between_prompts_and_in_a_mail_and_keeps_its_line_numbers() {
    let folder = tempfile::tempdir().unwrap();
    let session = format!("[root@oak ~]# cibadmin -Q\n<?xml version='1.0'?>\n{CIB}[root@oak ~]# \n");
    let mail = session.lines().map(|line| format!("> {line}\n")).collect();
    for text in [session, mail] {
        fs::write(folder.path().join("pasted"), &text).unwrap();
        let (status, output, errors) = pengine(folder.path(), "simulate -S pasted");
        assert!(status == 0 && output.contains("Started köln"), "{output}{errors}");
        fs::write(folder.path().join("pasted"), text.replace("</nodes>", "</node>")).unwrap();
        let (_, _, errors) = pengine(folder.path(), "check pasted");
        assert!(errors.contains("line 12,"), "{errors}");
    }
}

#[test]
fn an_answer_between_quoted_lines_is_refused() {
    let folder = folder_with("mail", "node oak\n> primitive web Dummy\n");
    assert_eq!(pengine(folder.path(), "check mail").0, 2);
}

#[test]
fn a_lone_configuration_is_changed_in_its_form() {
    let folder = folder_with("a.xml", include_str!("pasted/configuration-only.xml"));
    let (status, _, errors) = pengine(folder.path(), "configure -x a.xml set vip.ip 192.0.2.11");
    let text = fs::read_to_string(folder.path().join("a.xml")).unwrap();
    assert!(status == 0 && text.starts_with("<configuration>") && text.contains("192.0.2.11"), "{errors}{text}");
}

#[test]
fn comments_neither_replace_a_configuration_nor_get_lost() {
    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("site.crm");
    fs::write(&file, "node oak\nprimitive web Dummy\n# later\n# primitive db Dummy\n").unwrap();
    fs::write(folder.path().join("pasted"), "# crm configure primitive mail Dummy\n").unwrap();
    for (mode, expected) in [("replace", 1), ("push", 1), ("update", 0)] {
        let (status, _, errors) = pengine(folder.path(), &format!("configure -x site.crm load {mode} pasted"));
        assert!(status.min(1) == expected && errors.contains("only comments and prompts"), "{mode}: {errors}");
    }
    assert_eq!(pengine(folder.path(), "configure -x site.crm set web.fake 1").0, 0);
    let text = fs::read_to_string(file).unwrap();
    assert!(text.ends_with("fake=1\n# later\n# primitive db Dummy\n"), "{text}");
}
