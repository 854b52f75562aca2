name: Packages

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

jobs:
  build:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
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
      - run: packaging/static/build
      - run: packaging/static/test
      - name: Note the checksums of the packages
        run: |
          cd target
          find debian rpm -name '*.deb' -o -name '*.rpm' | sort | xargs sha256sum >SHA256SUMS
      - uses: actions/upload-artifact@v4
        with:
          name: packages-${{ github.ref_name }}
          path: |
            target/debian
            target/rpm
            target/static
            target/SHA256SUMS
