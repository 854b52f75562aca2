//! Tries the changes of users who may not see secrets.
//!
//! Masks in the answer would not be enough: a trial could give a password another name, or compare it with a guess. So the core that
//! answers doesn't have the secrets at all.

use pengine::Audience;
use pengine::agent::SecretNames;

use crate::core::{Address, Call, Core, CoreOutput};

/// Answers a call that changes nothing. `private` has the parameters that agents mark as private.
pub(super) fn answer(core: &mut Core, address: Address, call: Call, private: &[String]) {
    let names = SecretNames::default().with_marked(private.iter().map(String::as_str));
    let view = names.view_for(Audience::Reader, core.context.document.cib(), &core.context.engine_settings());
    let mut copy = core.clone();
    copy.context.take_outputs();
    copy.context.document.replace(view);
    super::answer(&mut copy, address, call);
    for output in copy.context.take_outputs() {
        if let CoreOutput::Answer(_, answer) = output {
            core.context.reply_to(Some(address), *answer);
        }
    }
}
