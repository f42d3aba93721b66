---
# Provides `status --check` on this machine. Releases before 0.4.0 lack the option, but a newer
# release can check their nodes. It is only unpacked here, so the running node is not affected.
- name: Inspect the machine
  ansible.builtin.import_tasks: inspect.yml

- name: Build the default archives
  ansible.builtin.import_tasks: build.yml

- name: Unpack the release to deploy
  ansible.builtin.import_tasks: release.yml
  vars:
    release_archive: "{{ ariadne_archive }}"
    release_directory: /opt/ariadne
    release_action: unpack

- name: Read the options of its status command
  ansible.builtin.command:
    cmd: /opt/ariadne/{{ ariadne_release }}/bin/ariadne-node status --help
  register: health_check_help
  changed_when: false

- name: Use the default archive to check a deployment of an old release
  when: "'--check' not in health_check_help.stdout"
  block:
    - name: Build the default archive
      ansible.builtin.include_tasks: build.yml
      vars:
        build_kinds: ["{{ ariadne_kind }}"]

    - name: Unpack the default archive
      ansible.builtin.include_tasks: release.yml
      vars:
        release_archive: "{{ ariadne_built_archive }}"
        release_directory: /opt/ariadne
        release_action: unpack

# A test of "--lab ssh" runs a cluster of another name, which only its own file can reach.
- name: Name the health check
  ansible.builtin.set_fact:
    ariadne_health_check: >-
      {{ ariadne_scaled }} sh -c 'exec /opt/ariadne/{{ ariadne_release }}/bin/ariadne-node status
      --check --output json --cluster-file /etc/ariadne/$(test -e
      /run/systemd/system/ariadne.service.d/90-ariadne-lab.conf && echo lab || echo cluster).properties'
