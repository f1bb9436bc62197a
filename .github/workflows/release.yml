# A tag builds and publishes a release. A manual run only builds. See docs/releasing.md.
name: Release

on:
  push:
    tags: ['v*']
  workflow_dispatch:

permissions:
  contents: read

jobs:
  files:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: 25
      - uses: azure/setup-helm@v4
      - run: ./mvnw -B -ntp verify
      - run: .ci/build-release files
      - uses: actions/upload-artifact@v4
        with:
          name: files
          path: target/release/files
          if-no-files-found: error

  images:
    needs: files
    strategy:
      matrix:
        runner: [ubuntu-24.04, ubuntu-24.04-arm]
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - uses: actions/download-artifact@v4
        with:
          name: files
          path: target/release/files
      - run: sudo apt-get update -q && sudo apt-get install -y -q buildah
      - run: .ci/build-release images
      - uses: actions/upload-artifact@v4
        with:
          name: images-${{ matrix.runner }}
          path: target/release/images
          if-no-files-found: error

  publish:
    if: github.event_name == 'push'
    needs: images
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    permissions:
      contents: write
      packages: write
    env:
      GH_TOKEN: ${{ github.token }}
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: 25
          server-id: release
          server-password: GH_TOKEN
      - uses: azure/setup-helm@v4
      - uses: actions/download-artifact@v4
        with:
          name: files
          path: target/release/files
      - uses: actions/download-artifact@v4
        with:
          pattern: images-*
          merge-multiple: true
          path: target/release/images
      - run: sudo apt-get update -q && sudo apt-get install -y -q buildah
      - name: Log in to the registry
        run: |
          buildah login --username "$GITHUB_ACTOR" --password-stdin ghcr.io <<<"$GH_TOKEN"
          helm registry login --username "$GITHUB_ACTOR" --password-stdin ghcr.io <<<"$GH_TOKEN"
      # The chart, the manifests and the operator name these images.
      - run: .ci/publish-release images docker://ghcr.io/slotkeeper
      - run: .ci/publish-release chart oci://ghcr.io/slotkeeper/charts
      - run: .ci/publish-release libraries "https://maven.pkg.github.com/$GITHUB_REPOSITORY"
      # Last, so that a release is announced only when all its parts exist.
      - run: .ci/publish-release files "$GITHUB_REF_NAME"
