//! Uses each public item of the released `pengine_convert`. `generate.py` writes this file.

use crate::{Is, type_of};
use pengine_convert::Advice as _;
use pengine_convert::Advised as _;
use pengine_convert::Conversion as _;
use pengine_convert::ConvertError as _;
use pengine_convert::Corosync as _;
use pengine_convert::CorosyncNode as _;
use pengine_convert::InputFile as _;
use pengine_convert::Logging as _;
use pengine_convert::Monitor as _;
use pengine_convert::Note as _;
use pengine_convert::NoteKind as _;
use pengine_convert::convert as _;
