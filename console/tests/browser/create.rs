//! New services.

use pengine_testing::browser::steps::create_address;

use super::cluster::{CONFIGURATION, in_browser};

#[test]
fn a_recipe_makes_a_service() {
    in_browser(CONFIGURATION, async |page, cluster| {
        cluster.enter(page).await;
        create_address(page, "shop", "192.0.2.40").await;
    });
}
