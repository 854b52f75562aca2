//! The command-line program `pengine`.

/// A plan touches much fresh memory, and this allocator gets it from the kernel in huge pages.
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

fn main() -> std::process::ExitCode {
    pengine_cli::run(std::env::args_os())
}
