name: Packages

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

jobs:
  build:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    # Programs that are built on the oldest supported Debian also run on later ones.
    container: rust:bookworm
    steps:
      - uses: actions/checkout@v4
      - name: Install the libraries
        run: |
          apt-get update
          apt-get install --yes --no-install-recommends libcfg-dev libcmap-dev libcorosync-common-dev libcpg-dev \
            libpam0g-dev libquorum-dev libvotequorum-dev rpm
      - run: packaging/debian/build
      - run: packaging/rpm/build --programs target/release
      - uses: actions/upload-artifact@v4
        with:
          name: packages-${{ github.ref_name }}
          path: |
            target/debian
            target/rpm
