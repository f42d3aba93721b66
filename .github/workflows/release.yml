# Builds the archive of a tag and its checksum, so that a user's CI can pin that version.
# It keeps them as an artifact of the run, and publishes nothing.
name: Archive

on:
  push:
    tags: ['v*']

permissions:
  contents: read

jobs:
  archive:
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      - uses: stCarolas/setup-maven@v5
        with:
          maven-version: 3.10.3
      - name: Check that the tag names the version
        run: test "$(./ariadne --version)" = "ariadne ${GITHUB_REF_NAME#v}"
      - name: Build and check the archive
        run: |
          archive=ariadne-${GITHUB_REF_NAME#v}.tar.gz
          ./ariadne archive "$archive"
          .ci/archive "$PWD/$archive"
          sha256sum "$archive" | tee "$archive.sha256" >>"$GITHUB_STEP_SUMMARY"
      - uses: actions/upload-artifact@v6
        with:
          name: ariadne-${{ github.ref_name }}
          path: ariadne-*.tar.gz*
          if-no-files-found: error
