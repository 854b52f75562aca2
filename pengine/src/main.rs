//! The command-line program `pengine`.

fn main() -> std::process::ExitCode {
    pengine_cli::run(std::env::args_os())
}
