---
- name: Check the settings
  ansible.builtin.import_tasks: settings.yml

# An upgrade may be part of a test.
- name: Restore the deployment after a test that was killed
  ansible.builtin.import_tasks: end_test.yml
  when: not ariadne_one_at_a_time | bool

# With "serial", run_once would run for each node, and could change the release during an upgrade.
- name: Build the default archive
  ansible.builtin.import_tasks: build.yml
  when:
    - inventory_hostname == ansible_play_hosts_all[0]
    - ariadne_archive == ariadne_built_archive

- name: Install the packages for the node and for fault injection
  ansible.builtin.include_tasks: packages.yml

- name: Create the group
  ansible.builtin.group:
    name: ariadne
    system: true

- name: Create the user
  ansible.builtin.user:
    name: ariadne
    group: ariadne
    system: true
    home: /var/lib/ariadne
    create_home: false
    shell: /usr/sbin/nologin

- name: Create the directories
  ansible.builtin.file:
    path: "{{ item.path }}"
    state: directory
    owner: "{{ item.owner }}"
    group: ariadne
    mode: "{{ item.mode }}"
  loop:
    - {path: /opt/ariadne, owner: root, mode: "0755"}
    - {path: /etc/ariadne, owner: root, mode: "0755"}
    - {path: /var/lib/ariadne, owner: ariadne, mode: "0750"}
    - {path: /var/log/ariadne, owner: ariadne, mode: "0755"}
  loop_control:
    label: "{{ item.path }}"

- name: Install the node
  ansible.builtin.include_tasks: release.yml
  vars:
    release_archive: "{{ ariadne_archive }}"
    release_directory: /opt/ariadne

- name: Install the mutants
  ansible.builtin.include_tasks: release.yml
  vars:
    release_archive: "{{ ariadne_mutants_archive }}"
    release_directory: /opt/ariadne-mutants
  when: ariadne_mutant | length > 0

- name: Remove the mutants
  ansible.builtin.file:
    path: /opt/ariadne-mutants
    state: absent
  when: ariadne_mutant | length == 0

- name: Install the certificates
  ansible.builtin.include_tasks: tls.yml
  when: ariadne_tls | bool

- name: Write the node and client config files
  ansible.builtin.template:
    src: "{{ item }}.j2"
    dest: "/etc/ariadne/{{ item }}"
    owner: root
    group: ariadne
    mode: "0644"
  loop: [node.properties, cluster.properties]
  notify: Restart the node

- name: Write the systemd unit
  ansible.builtin.template:
    src: ariadne.service.j2
    dest: /etc/systemd/system/ariadne.service
    owner: root
    group: root
    mode: "0644"
  notify:
    - Reload the unit files
    - Restart the node

- name: Install the secret of the cluster
  ansible.builtin.include_tasks: secret.yml

- name: Format the data directories of a new cluster
  ansible.builtin.include_tasks: format.yml

- name: Restart the node now if something changed
  ansible.builtin.meta: flush_handlers

- name: Start the node, now and at every boot
  ansible.builtin.systemd:
    name: ariadne
    enabled: true
    state: started
    daemon_reload: true

- name: Schedule the backups
  ansible.builtin.import_tasks: backup.yml

# Otherwise replacing the next machine could destroy the last copy of old blocks.
- name: Wait until a replaced node has copied the history
  ansible.builtin.command:
    cmd: >-
      {{ ariadne_scaled }} /opt/ariadne/current/bin/ariadne-node status
      --wait-history {{ ariadne_history_seconds | int * ariadne_timeout_scale | int }}
      --cluster-file /etc/ariadne/cluster.properties
  register: history_wait
  changed_when: false
  # Older releases lack the option, and copy nothing.
  failed_when: history_wait.rc != 0 and 'unknown option' not in history_wait.stderr | lower
  when:
    - not format_mark.stat.exists
    - format_others | length > 0
