name: test

on:
  push:
    branches: [main]
  pull_request:
  workflow_call:

permissions:
  contents: read

# A new push to a pull request ends the tests of the one before. Nothing else is canceled.
concurrency:
  group: test-${{ github.event.pull_request.number || github.run_id }}
  cancel-in-progress: true

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      # Real hosts need root. With CI set, a part that cannot run is a failure.
      # .ci/run would add `deploy/test changed`, but some of its pieces need packages that only Debian 12 has.
      - run: sudo --preserve-env=CI deploy/test full
