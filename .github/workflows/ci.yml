name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.head_ref || github.run_id }}
  cancel-in-progress: true

jobs:
  test:
    runs-on: ubuntu-latest
    timeout-minutes: 90
    # As root on Debian, the set-up installs Chromium, Firefox and WebKit, so no browser is skipped.
    container:
      image: node:24-bookworm
      options: --init --shm-size=2g
    steps:
      - uses: actions/checkout@v5
      - run: .ci/run
        env:
          # Firefox refuses to run as root with another user's home directory.
          HOME: /root
      - uses: actions/upload-artifact@v4
        if: failure()
        with:
          name: test-reports
          path: |
            .cache/reports
            .cache/browser-tests
          include-hidden-files: true
