---
# Provides `status --check` of the release to deploy. The release is only unpacked here, so the
# running node is not affected.
- name: Inspect the machine
  ansible.builtin.import_tasks: inspect.yml

- name: Install the packages, since this release may need a newer Java
  ansible.builtin.import_tasks: packages.yml

- name: Build the default archives
  ansible.builtin.import_tasks: build.yml

- name: Unpack the release to deploy
  ansible.builtin.import_tasks: release.yml
  vars:
    release_archive: "{{ ariadne_archive }}"
    release_directory: /opt/ariadne
    release_action: unpack

# A test of "--lab ssh" runs a cluster of another name, which only its own file can reach.
- name: Name the health check
  ansible.builtin.set_fact:
    ariadne_health_check: >-
      {{ ariadne_scaled }} sh -c 'exec /opt/ariadne/{{ ariadne_release }}/bin/ariadne-node status
      --check --output json --cluster-file /etc/ariadne/$(test -e
      /run/systemd/system/ariadne.service.d/90-ariadne-lab.conf && echo lab || echo cluster).properties'
