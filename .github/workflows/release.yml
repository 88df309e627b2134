name: Release

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

jobs:
  ci:
    uses: ./.github/workflows/ci.yml

  web:
    needs: ci
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: cargo xtask dist
      - name: Pack the site
        run: |
          version=${GITHUB_REF_NAME#v}
          # This fails if the tag is not the version in Cargo.toml.
          ls "dist/copartition-$version.tgz"
          tar -czf "dist/copartition-$version-site.tar.gz" -C dist site
      - uses: actions/upload-artifact@v7
        with:
          name: web
          path: |
            dist/copartition.html
            dist/*.tgz
            dist/*.tar.gz

  cli:
    needs: web
    strategy:
      matrix:
        include:
          # The oldest Ubuntu with OpenSSL 3, so that the program needs no newer glibc than 2.35.
          - { os: ubuntu-latest, container: "ubuntu:22.04" }
          - { os: macos-latest, container: "" }
    runs-on: ${{ matrix.os }}
    container: ${{ matrix.container }}
    defaults:
      run:
        shell: bash
    steps:
      - if: matrix.container != ''
        name: Prepare the container
        run: |
          apt-get update
          apt-get install -y --no-install-recommends ca-certificates curl git build-essential
          curl --proto '=https' --tlsv1.2 -sSf https://sh.rustup.rs | sh -s -- -y --profile minimal
          echo "$HOME/.cargo/bin" >> "$GITHUB_PATH"
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - uses: actions/download-artifact@v8
        with:
          name: web
          path: dist
      - if: runner.os == 'macOS'
        name: Link OpenSSL statically, since macOS has none
        run: |
          echo "OPENSSL_STATIC=1" >> "$GITHUB_ENV"
          echo "OPENSSL_DIR=$(brew --prefix openssl@3)" >> "$GITHUB_ENV"
      - run: cargo xtask archive
      - name: Run the archive
        run: |
          tar -xzf dist/copartition-*-"$(rustc --print=host-tuple)".tar.gz -C "$RUNNER_TEMP" --strip-components 1
          "$RUNNER_TEMP/copartition" open a=6 b=8 --to "$RUNNER_TEMP/page.html" < /dev/null
          if [ "$RUNNER_OS" = macOS ] && otool -L "$RUNNER_TEMP/copartition" | grep homebrew; then exit 1; fi
      - uses: actions/upload-artifact@v7
        with:
          name: cli-${{ matrix.os }}
          path: |
            dist/*.tar.gz
            !dist/*-site.tar.gz

  publish:
    needs: cli
    runs-on: ubuntu-latest
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
        with:
          path: assets
          merge-multiple: true
      - run: sha256sum -- copartition* > SHA256SUMS
        working-directory: assets
      - uses: softprops/action-gh-release@v3
        with:
          files: assets/*
          fail_on_unmatched_files: true
