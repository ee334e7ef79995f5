# Builds the site, opens its pages in Chromium, and publishes it on GitHub Pages. It doesn't wait for ci.yml.
# It passes actionlint, but hasn't been run on GitHub. See docs/hosting.md.
name: Pages

on:
  push:
    branches: [main]
  workflow_dispatch:

permissions:
  contents: read
  pages: read

concurrency: pages

jobs:
  build:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    container:
      # Debian 12 as root, so ./lab can install Chromium with apt.
      image: rust:1.100-bookworm
      options: --init --shm-size=2g
    env:
      CARGO_INCREMENTAL: 0
      XDG_CACHE_HOME: /var/cache
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - id: pages
        uses: actions/configure-pages@v6
      - uses: actions/cache@v6
        with:
          path: |
            /usr/local/cargo/registry
            /var/cache/kafka-lab
            target
          key: pages-${{ hashFiles('Cargo.toml', 'Cargo.lock', 'tools/lib/tools.sh') }}
          restore-keys: pages-
      - name: Build and smoke-test
        run: |
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
          ./lab test pages
          ./lab build --url "$SITE_URL"
        env:
          SITE_URL: ${{ steps.pages.outputs.base_url }}
      - uses: actions/upload-pages-artifact@v5
        with:
          path: dist

  deploy:
    needs: build
    runs-on: ubuntu-24.04
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - id: deployment
        uses: actions/deploy-pages@v5
