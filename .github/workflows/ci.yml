# Which checks exist, and what they need, is in .ci/steps. This file only says when they run.
name: CI

on:
  push:
    branches: [main]
    tags: ['v*']
  pull_request:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:
    inputs:
      tier:
        type: choice
        options: [nightly, release, all]

permissions:
  contents: read

jobs:
  # A change is one job, and the other tiers get a job for each step. Knossos always gets one.
  plan:
    runs-on: ubuntu-24.04
    outputs:
      jobs: ${{ steps.plan.outputs.jobs }}
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0
      - id: plan
        env:
          TIER: >-
            ${{ inputs.tier || github.event_name == 'schedule' && 'nightly'
            || github.ref_type == 'tag' && 'all' || '' }}
          BASE: ${{ github.event.pull_request.base.sha || github.event.before }}
        run: |
          if [[ -n $TIER ]]; then
            jobs=$(.ci/run --list "--$TIER" | cut -d ' ' -f 1)
          elif git cat-file -e "$BASE^{commit}"; then
            jobs="--base $BASE"
          fi
          jobs=$(jq -cRn '[inputs] - ["knossos"] + ["knossos"]' <<<"${jobs:-}")
          echo "jobs=$jobs" >>"$GITHUB_OUTPUT"

  run:
    needs: plan
    runs-on: ubuntu-24.04
    # The steps install Debian's packages, and mount and unshare as root.
    container:
      image: debian:12
      options: --privileged --init
      volumes:
        - /tmp # Tests mount overlays there, which can't be done on the container's own overlay.
      env:
        LANG: C.UTF-8
    strategy:
      fail-fast: false
      matrix:
        arguments: ${{ fromJSON(needs.plan.outputs.jobs) }}
    steps:
      - name: Install what the steps expect of any Linux host
        run: |
          apt-get update -qq
          apt-get install -y -qq binutils bzip2 ca-certificates curl git iproute2 libc6-dev \
            procps python3 xz-utils zstd
      - name: Trust the checkout, which belongs to the runner's user
        # "git clone ." checks another path than the workspace's.
        run: git config --system --add safe.directory '*'
      - name: Allow user namespaces for the tests that run as an ordinary user
        run: sysctl --ignore --write kernel.apparmor_restrict_unprivileged_userns=0
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      - uses: stCarolas/setup-maven@v5
        with:
          maven-version: 3.10.3
      - uses: actions/setup-node@v6
        with:
          node-version-file: .node-version
      - uses: mamba-org/setup-micromamba@v3
      - env:
          ARGUMENTS: ${{ matrix.arguments }}
        # The runner sets HOME to /github/home, but Java and Maven use the home in /etc/passwd.
        run: echo "$ARGUMENTS" | HOME=/root xargs .ci/run
      - if: failure()
        uses: actions/upload-artifact@v6
        with:
          name: failed-${{ strategy.job-index }}
          path: |
            target/ci
            **/target/surefire-reports
            **/target/test.log

  # The README's commands, as an ordinary user. Ubuntu restricts user namespaces; macOS has BSD
  # tools and bash 3.2.
  plain:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-24.04, macos-15]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      - uses: stCarolas/setup-maven@v5
        with:
          maven-version: 3.10.3
      - if: runner.os == 'macOS' # Resolving the runner's own name takes half a minute.
        run: sudo scutil --set HostName localhost
      - run: /bin/bash ariadne --version && /bin/bash ariadne help
      - run: ./ariadne test
      - if: ${{ !cancelled() }}
        run: mvn -B -ntp verify
      - if: failure()
        uses: actions/upload-artifact@v6
        with:
          name: failed-${{ matrix.os }}
          path: |
            store
            target/*.log
            **/target/surefire-reports
            **/target/test.log
