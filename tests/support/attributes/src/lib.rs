//! The attributes that make tests known to the harness. Use them through `pengine-testing`.

use proc_macro::TokenStream;
use quote::quote;
use syn::{ItemFn, parse_macro_input};

/// Marks a test, as Rust's own attribute does. The function may be `async`, and `#[ignore]` may follow.
#[proc_macro_attribute]
pub fn test(_: TokenStream, function: TokenStream) -> TokenStream {
    let mut function = parse_macro_input!(function as ItemFn);
    let is_ignored = function.attrs.extract_if(.., |attribute| attribute.path().is_ident("ignore")).count() > 0;
    let name = &function.sig.ident;
    let call = if function.sig.asyncness.is_some() { quote!(::pengine_testing::block_on(#name())) } else { quote!(#name()) };
    quote! {
        #function
        ::pengine_testing::inventory::submit!(::pengine_testing::Test {
            path: concat!(module_path!(), "::", stringify!(#name)),
            is_ignored: #is_ignored,
            run: || ::pengine_testing::Verdict::into_result(#call),
        });
    }
    .into()
}

/// Marks a function that returns a `Vec<Trial>`. Each of them is a test. They run in threads, and can't skip.
#[proc_macro_attribute]
pub fn cases(_: TokenStream, function: TokenStream) -> TokenStream {
    let function = parse_macro_input!(function as ItemFn);
    let name = &function.sig.ident;
    quote! {
        #function
        ::pengine_testing::inventory::submit!(::pengine_testing::Cases {
            path: concat!(module_path!(), "::", stringify!(#name)),
            list: #name,
        });
    }
    .into()
}
