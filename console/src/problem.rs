//! Why a page can't be shown.

use axum::http::StatusCode;
use axum::response::{IntoResponse, Response};
use maud::html;
use pengine::cib::EditableCib;
use pengine_control::{ClientError, Refusal};

use crate::layout::bare_page;

/// Why a request fails.
#[derive(Debug, thiserror::Error)]
pub(crate) enum Problem {
    /// The daemon refuses, or doesn't answer.
    #[error(transparent)]
    Daemon(#[from] ClientError),
    /// The form doesn't come from a page of this session.
    #[error(
        "This form is out of date, or comes from another website. Nothing was changed. Go back, load the page again and repeat."
    )]
    WrongToken,
    /// The request makes no sense.
    #[error("{0}")]
    Invalid(String),
    /// There is no such thing.
    #[error("{0}")]
    Missing(String),
    /// Pacemaker doesn't answer.
    #[error("{0}")]
    Unreachable(String),
    /// The user may not do or see this.
    #[error("{0}")]
    Forbidden(&'static str),
    /// The console itself fails.
    #[error("The console has failed: {0}")]
    Internal(String),
}

impl Problem {
    /// The status of the answer.
    pub(crate) fn status(&self) -> StatusCode {
        match self {
            Self::Daemon(ClientError::Refused(Refusal::NotAllowed)) | Self::WrongToken | Self::Forbidden(_) => {
                StatusCode::FORBIDDEN
            }
            Self::Daemon(ClientError::Refused(Refusal::Unknown { .. })) | Self::Missing(_) => StatusCode::NOT_FOUND,
            Self::Daemon(ClientError::Refused(_)) | Self::Invalid(_) => StatusCode::UNPROCESSABLE_ENTITY,
            Self::Daemon(_) | Self::Unreachable(_) => StatusCode::BAD_GATEWAY,
            Self::Internal(_) => StatusCode::INTERNAL_SERVER_ERROR,
        }
    }
}

impl IntoResponse for Problem {
    fn into_response(self) -> Response {
        let status = self.status();
        let content = html! {
            p role="alert" { (self) }
            @if status == StatusCode::BAD_GATEWAY { p data-retry { "This page tries again by itself." } }
            p { a href="/" { "To the overview" } }
        };
        (status, bare_page("That didn't work", &content)).into_response()
    }
}

/// Parses a CIB that the cluster has given out, so a failure is an internal problem.
pub(crate) fn editable(text: &str) -> Result<EditableCib, Problem> {
    EditableCib::parse(text).map_err(|error| Problem::Internal(error.to_string()))
}
