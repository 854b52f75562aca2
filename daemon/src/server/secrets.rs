//! Keeps secrets from those who may only read, and from the remote nodes that have no use for them.
//!
//! The requests of all sockets and of remote nodes pass through here. The node that has received a request masks the answer, because
//! it may answer from its own copy or its own files, and because only it can ask agents which parameters are private.

use std::io;
use std::time::{SystemTime, UNIX_EPOCH};

use base64::Engine as _;
use base64::prelude::BASE64_STANDARD;
use pengine::agent::{HIDDEN_VALUE, SecretNames};
use pengine::cib::{ElementRef, write_xml};
use pengine::{Audience, Cib, Settings};
use pengine_control::{AgentAnswer, AgentRequest, Change, CibChange, InputFile, Refusal, Reply, ReplyDetails, Response};
use pengine_controller::core::{Ask, Call, Caller, Mode, Terms, base_name, has_digests, may_only_read, section_answer};
use pengine_host::files::{self, GzipPacker};
use pengine_host::pacemaker::ACTION_LOG_PREFIX;
use tokio::task::spawn_blocking;

use crate::disk::masked_input;
use crate::inbox::Inbox;

/// What somebody may not see of the present CIB.
pub(super) struct Masking {
    /// The remote node that asks. None for a reader.
    remote: Option<String>,
    names: SecretNames,
    present: Cib,
}

/// How a request can concern secrets.
enum Exposure {
    /// The answer is the CIB, or a section of it.
    Document { section: Option<String> },
    /// The answer is the present configuration.
    Configuration,
    /// The answer has values with this name, perhaps of a resource.
    Values { name: String, resource: Option<String> },
    /// The answer is the outcome of a change that is not made.
    Trial,
    /// A remote node sends a document that it has got with masks.
    Replacement,
}

/// Sends a call to the node, and returns the answer without the secrets that its caller may not see.
pub(crate) async fn call_masked(inbox: &Inbox, call: Call) -> Response {
    try_call_masked(inbox, call).await.unwrap_or_else(|refusal| Reply::Refused(refusal).into())
}

async fn try_call_masked(inbox: &Inbox, mut call: Call) -> Result<Response, Refusal> {
    let Some(exposure) = Exposure::of(&call) else { return Ok(inbox.call(call).await) };
    let Some(masking) = Masking::of(inbox, &call.by).await? else { return Ok(inbox.call(call).await) };
    match exposure {
        Exposure::Trial => {
            call.by.masked = Some(masking.names.marked().map(str::to_owned).collect());
            let response = inbox.call(call).await;
            // The coordinator masks its texts. A whole document is masked here, whatever the coordinator has done.
            return in_background(move || Ok(Response { reply: masking.reply(Exposure::Trial, response.reply)?, ..response }))
                .await;
        }
        Exposure::Replacement => {
            let unmasked = in_background(move || Ok(masking.unmask(call))).await?;
            return Ok(inbox.call(unmasked).await);
        }
        // The digests in the status section depend on the resources, so a section is cut out of the whole.
        Exposure::Document { .. } => call.what = Ask::Cib { section: None },
        Exposure::Configuration | Exposure::Values { .. } => {}
    }
    let reply = inbox.call(call).await.reply;
    in_background(move || masking.reply(exposure, reply).map(Response::from)).await
}

pub(super) fn may_be_masked(caller: &Caller) -> bool {
    caller.is_reader || caller.remote.is_some() || caller.limited.as_ref().is_some_and(|user| !user.is_unlimited())
}

/// Parsing a large CIB would hold up the event loop.
async fn in_background<T: Send + 'static>(work: impl FnOnce() -> Result<T, Refusal> + Send + 'static) -> Result<T, Refusal> {
    spawn_blocking(work).await.map_err(unmaskable)?
}

fn unmaskable(error: impl std::fmt::Display) -> Refusal {
    Refusal::Invalid { reason: format!("the passwords in the answer can't be masked: {error}") }
}

impl Exposure {
    fn of(call: &Call) -> Option<Self> {
        let is_remote = call.by.remote.is_some();
        match &call.what {
            _ if call.mode != Mode::Do => Some(Self::Trial),
            Ask::Preview(_) | Ask::Outcome { .. } => Some(Self::Trial),
            Ask::Cib { section } => Some(Self::Document { section: section.clone() }),
            Ask::Configurations => Some(Self::Configuration),
            Ask::Change(Change::Cib(CibChange::Replace { .. })) if is_remote => Some(Self::Replacement),
            Ask::Agent(AgentRequest::GetParameter { resource, name, .. }) => {
                Some(Self::Values { name: name.clone(), resource: Some(resource.clone()) })
            }
            // Agents keep their state in attributes and properties, so remote nodes get these.
            Ask::Agent(AgentRequest::GetAttribute { name, .. } | AgentRequest::GetOption { name, .. }) => {
                (!is_remote || has_digests(name)).then(|| Self::Values { name: name.clone(), resource: None })
            }
            _ => None,
        }
    }
}

impl Masking {
    /// None if the sender may see all secrets.
    pub(super) async fn of(inbox: &Inbox, caller: &Caller) -> Result<Option<Self>, Refusal> {
        if !may_be_masked(caller) {
            return Ok(None);
        }
        let own = Call { terms: Terms { takes_copy: true, ..Terms::default() }, ..Call::of(Ask::Cib { section: None }) };
        let xml = match inbox.call(own).await.reply {
            Reply::Cib { xml, .. } => xml,
            Reply::Refused(refusal) => return Err(refusal),
            _ => return Err(unmaskable("the CIB is unknown")),
        };
        let (is_reader, remote, user) = (caller.is_reader, caller.remote.clone(), caller.limited.clone());
        let private = inbox.private_parameters();
        in_background(move || {
            let present = Cib::parse(xml).map_err(unmaskable)?;
            let is_reader = is_reader || user.is_some_and(|user| may_only_read(&present, &user));
            if !is_reader && remote.is_none() {
                return Ok(None);
            }
            Ok(Some(Self { remote: remote.filter(|_| !is_reader), names: private.secret_names(present.root()), present }))
        })
        .await
    }

    fn view(&self, cib: &Cib) -> Cib {
        let now = SystemTime::now().duration_since(UNIX_EPOCH).ok().and_then(|time| i64::try_from(time.as_secs()).ok());
        let settings = Settings { now: now.unwrap_or_default(), ..Settings::default() };
        let audience = self.remote.as_deref().map_or(Audience::Reader, Audience::Node);
        self.names.clone().with_history(cib.root()).view_for(audience, cib, &settings)
    }

    fn masked_text(&self, xml: String) -> Result<String, Refusal> {
        Ok(self.view(&Cib::parse(xml).map_err(unmaskable)?).to_xml())
    }

    fn reply(&self, exposure: Exposure, reply: Reply) -> Result<Reply, Refusal> {
        Ok(match (exposure, reply) {
            (Exposure::Document { section }, Reply::Cib { xml, .. }) => {
                let view = self.view(&Cib::parse(xml).map_err(unmaskable)?);
                Response::from(section_answer(&view, section.as_deref())?).reply
            }
            (_, Reply::Cib { xml, version }) => Reply::Cib { xml: self.masked_text(xml)?, version },
            (Exposure::Values { name, resource }, Reply::Agent(AgentAnswer::Values { mut values })) => {
                for found in &mut values {
                    found.value = self.value(&name, resource.as_deref(), &found.value);
                }
                Reply::Agent(AgentAnswer::Values { values })
            }
            (_, reply) => reply,
        })
    }

    /// A single value, which is shown if the whole CIB would show it.
    fn value(&self, name: &str, resource: Option<&str>, value: &str) -> String {
        let masked = if has_digests(name) { HIDDEN_VALUE.into() } else { self.names.shown(name, value) };
        if masked == value {
            return value.to_owned();
        }
        let view = self.view(&self.present);
        let is_meant = |element: &ElementRef<'_>| resource.is_none_or(|resource| element.id() == Some(base_name(resource)));
        let mut pairs = view.root().descendants().find(is_meant).into_iter().flat_map(ElementRef::descendants);
        let is_shown = pairs.any(|pair| pair.attr("name") == Some(name) && pair.attr("value") == Some(value));
        if is_shown { value.to_owned() } else { masked.into_owned() }
    }

    /// Puts the secrets back into a replacement, and into what it was made from. Otherwise each mask would count as a change, which a
    /// remote node may not make. The coordinator refuses whatever stays masked.
    fn unmask(&self, mut call: Call) -> Call {
        let unmasked = |xml: String| {
            let mut cib = Cib::parse(xml).ok()?;
            let root = cib.root().element_id();
            SecretNames::unmask(cib.tree_mut(), root, self.present.root()).ok().map(|()| cib)
        };
        if let Ask::Change(Change::Cib(CibChange::Replace { xml, .. })) = &mut call.what
            && let Some(cib) = unmasked(xml.clone())
        {
            *xml = cib.to_xml();
        }
        if let Some(original) = &mut call.terms.original
            && let Some(cib) = unmasked(format!(r#"<cib validate-with="none">{}</cib>"#, original.configuration))
        {
            original.configuration = cib.root().children().map(write_xml).collect();
        }
        call
    }

    /// Masks the saved configurations and inputs. One that can't be read is left out.
    pub(super) fn mask_files(&self, details: &mut ReplyDetails) {
        details
            .configurations
            .retain_mut(|saved| self.masked_text(std::mem::take(&mut saved.xml)).map(|masked| saved.xml = masked).is_ok());
        for node in &mut details.inputs {
            node.files.retain_mut(|file| file.name.starts_with(ACTION_LOG_PREFIX) || self.mask_input(file).is_ok());
        }
    }

    fn mask_input(&self, file: &mut InputFile) -> io::Result<()> {
        let packed = BASE64_STANDARD.decode(&file.content).map_err(io::Error::other)?;
        let xml = files::text(&packed).map_err(io::Error::other)?;
        let cib = Cib::parse(xml).map_err(io::Error::other)?;
        let masked = masked_input(&self.names.clone().with_history(cib.root()), &cib).to_xml();
        file.content = BASE64_STANDARD.encode(GzipPacker::default().pack(&masked)?);
        Ok(())
    }
}
