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
      # The files of a release have no directories, but the packages that replace Pacemaker have to stay apart from the others.
      - name: Gather the files, and note their checksums
        run: |
          mkdir target/files
          cp target/static/*.tar.gz target/files
          for kind in debian rpm; do
            tar --create --gzip --file "target/files/pengine-${GITHUB_REF_NAME#v}-$kind.tar.gz" --directory target "$kind"
          done
          cd target/files
          sha256sum -- *.tar.gz >SHA256SUMS
      - uses: actions/upload-artifact@v4
        with:
          name: packages-${{ github.ref_name }}
          path: target/files

  # An artifact expires, and only users who are logged in can download it.
  release:
    needs: build
    runs-on: ubuntu-24.04
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v4
        with:
          name: packages-${{ github.ref_name }}
      - run: gh release create "$GITHUB_REF_NAME" --repo "$GITHUB_REPOSITORY" --draft --verify-tag --notes "See CHANGELOG.md." ./*
        env:
          GH_TOKEN: ${{ github.token }}
