---
# Unpacks release_archive in release_directory. If release_action is "activate", it also becomes the
# current release, and old ones are removed.
- name: Inspect the archive
  ansible.builtin.stat:
    path: "{{ release_archive }}"
    checksum_algorithm: sha256
    get_attributes: false
    get_mime: false
  register: release_stat
  delegate_to: localhost
  become: false

- name: Copy the archive
  ansible.builtin.copy:
    src: "{{ release_stat.stat.path | default(release_archive) }}"
    dest: "{{ release_directory }}/incoming/"
    mode: "0644"
    directory_mode: "0755"
  diff: false
  when: >-
    not release_stat.stat.exists
    or release_directory ~ '/' ~ ariadne_release not in ariadne_machine.releases

- name: Install the release
  ansible.builtin.raw: >-
    bash -c {{ lookup('ansible.builtin.file', 'install-release') | quote }} install-release
    {{ [release_action, release_directory, ariadne_release, release_stat.stat.checksum,
    ariadne_commit, ariadne_etcd_port | string] | map('quote') | join(' ') }}
  register: release_installed
  changed_when: "'activated' in release_installed.stdout"
  notify: Restart the node
