name: CI

on:
  push:
    branches: ["**"]
  pull_request:
  schedule:
    - cron: "17 3 * * 1"
  workflow_dispatch:
  # A release calls this first.
  workflow_call:

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-latest
    # As root on Debian, the tests install the browsers and servers that they need.
    # The rust-version of Cargo.toml. Only the weekly run has the newest Rust, so that a new lint cannot block the site.
    container: ${{ github.event_name == 'schedule' && 'rust:bookworm' || 'rust:1.100-bookworm' }}
    timeout-minutes: 180
    env:
      FULL: ${{ github.event_name == 'schedule' }}
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - name: Prepare the container
        run: |
          rustup component add clippy rustfmt
          git config --global --add safe.directory '*'
      - if: env.FULL != 'true'
        run: .ci/run
      - if: env.FULL == 'true'
        name: Run the full tests and the lints, with new cases for the property tests
        env:
          CARGO_INCREMENTAL: 0
          PROPTEST_RNG_SEED: ${{ github.run_number }}
        run: |
          apt-get update
          apt-get install -y --no-install-recommends python3-venv
          # Firefox refuses to start as root in a home that belongs to another user.
          export HOME=~root
          git config --global --add safe.directory '*'
          cargo xtask test full
