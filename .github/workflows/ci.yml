# Runs .ci/run for a change, and every test each night, on request and for a tag. A tag also gets a release's files.
# It passes actionlint, but hasn't been run on GitHub. See docs/hosting.md.
name: CI

on:
  push:
    branches: [main]
    tags: ["v*"]
  pull_request:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ci-${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 240
    container:
      # Debian 12 as root, so ./lab can install the browsers and ShellCheck with apt.
      image: rust:1.100-bookworm
      # Browsers leave child processes to reap, and need more than Docker's default shared memory.
      options: --init --shm-size=2g
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
      # setup-python's builds need a newer C library than Debian 12's.
      - uses: astral-sh/setup-uv@v10.4.2
      # The tests against a real Kafka need these, and a skipped test fails the run.
      - name: Install prerequisites
        env:
          DEBIAN_FRONTEND: noninteractive
          MAVEN: 3.10.3
        run: |
          apt-get update
          apt-get install -y --no-install-recommends procps
          uv venv --seed /opt/python
          folder=https://repo.maven.apache.org/maven2/org/apache/maven/apache-maven/$MAVEN
          curl -fsSL "$folder/apache-maven-$MAVEN-bin.tar.gz" | tar -xz -C /opt
          printf '%s\n' /opt/python/bin "/opt/apache-maven-$MAVEN/bin" >>"$GITHUB_PATH"
      - name: Test and build
        run: |
          # The runner's user owns the home folder and the checkout. Firefox rejects the former, and git the latter.
          export HOME=~root
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
          export CARGO_INCREMENTAL=0
          if [[ $GITHUB_REF_TYPE == tag || $GITHUB_EVENT_NAME =~ ^(schedule|workflow_dispatch)$ ]]; then
            ./lab test full
          else
            .ci/run
          fi
          if [[ $GITHUB_REF_TYPE == tag ]]; then ./lab release; fi
        shell: bash
      - if: github.ref_type == 'tag'
        uses: actions/upload-artifact@v7
        with:
          name: release
          path: release
          if-no-files-found: error

  # A job of its own, so that nothing that builds or tests can write to the repository.
  release:
    if: github.ref_type == 'tag'
    needs: test
    runs-on: ubuntu-24.04
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
        with:
          name: release
          path: release
      - name: Attach the files
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
        run: |
          if gh release view "$GITHUB_REF_NAME" >/dev/null 2>&1; then
            gh release upload "$GITHUB_REF_NAME" release/* --clobber
          else
            gh release create "$GITHUB_REF_NAME" release/* --verify-tag --generate-notes
          fi
