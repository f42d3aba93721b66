# The README's three commands on KVM, with Jepsen's published jars. This workflow has never run.
name: Five VMs

on: workflow_dispatch

permissions:
  contents: read

jobs:
  vms:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    env:
      VAGRANT_DEFAULT_PROVIDER: libvirt
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      - uses: stCarolas/setup-maven@v5
        with:
          maven-version: 3.10.3
      - name: Install the packages that vagrant/README.md lists for Ubuntu
        run: |
          keyring=/usr/share/keyrings/hashicorp.gpg
          curl -fsSL https://apt.releases.hashicorp.com/gpg | sudo gpg --dearmor -o "$keyring"
          echo "deb [signed-by=$keyring] https://apt.releases.hashicorp.com noble main" \
            | sudo tee /etc/apt/sources.list.d/hashicorp.list
          sudo apt-get update -qq
          sudo apt-get install -y -qq vagrant ansible leiningen gnuplot-nox graphviz \
            libvirt-daemon-system libvirt-dev build-essential qemu-system-x86 qemu-utils \
            mmdebstrap debian-archive-keyring syslinux mtools fdisk
          vagrant plugin install vagrant-libvirt
      - name: Let the runner's user reach KVM and libvirt without a new login
        run: sudo chmod a+rw /dev/kvm /run/libvirt/libvirt-sock
      - run: vagrant up
        working-directory: vagrant
      - run: ansible-playbook site.yml
        working-directory: ansible
      - run: lein run test
        working-directory: jepsen-tests
      - if: ${{ !cancelled() }}
        run: tar -czf jepsen-store.tar.gz -C jepsen-tests store
      - if: ${{ !cancelled() }}
        uses: actions/upload-artifact@v6
        with:
          name: jepsen-store
          path: jepsen-store.tar.gz
