# See docs/development/testing.md#releases. No job uses a cache, so nothing from another run gets into a release.
name: release

on:
  push:
    tags: ['v[0-9]*']

permissions:
  contents: read

concurrency: release-${{ github.ref }}

jobs:
  check:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - run: deploy/packaging/release check "$GITHUB_REF_NAME"

  test:
    needs: check
    uses: ./.github/workflows/test.yml

  build:
    needs: check
    # The image gets this system's C library and shell. The packages need only the C library that the JDK needs.
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - run: deploy/packaging/release build "$GITHUB_REF_NAME"
      - uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        with:
          name: packages
          path: deploy/target/packages
          if-no-files-found: error
          retention-days: 7

  # Only this job may write. It runs neither Maven nor anything that Maven has downloaded.
  publish:
    needs: [test, build]
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
      contents: write # the release
      packages: write # the image
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
        with:
          name: packages
          path: deploy/target/packages
      - run: |
          podman login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<<"$GH_TOKEN"
          deploy/packaging/release publish "$GITHUB_REF_NAME" "ghcr.io/$GITHUB_REPOSITORY"
        env:
          GH_REPO: ${{ github.repository }}
          GH_TOKEN: ${{ github.token }}
