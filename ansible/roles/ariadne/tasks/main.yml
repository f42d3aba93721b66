---
- name: Inspect the machine
  ansible.builtin.import_tasks: inspect.yml

- name: Check the settings
  ansible.builtin.import_tasks: settings.yml

# An upgrade may be part of a test.
- name: Restore the deployment after a test that was killed
  ansible.builtin.import_tasks: end_test.yml
  when: not ariadne_one_at_a_time | bool

# With "serial", run_once would run for each node, and could change the release during an upgrade.
- name: Build the default archives
  ansible.builtin.import_tasks: build.yml
  when: inventory_hostname == ansible_play_hosts_all[0]

- name: Install the packages
  ansible.builtin.import_tasks: packages.yml

- name: Create the user and the directories
  ansible.builtin.raw: bash -c {{ lookup('ansible.builtin.file', 'prepare') | quote }}
  changed_when: true
  when: not ariadne_machine.prepared

- name: Install the certificates
  ansible.builtin.include_tasks: tls.yml
  when: ariadne_uses_tls | bool

- name: Install the node
  ansible.builtin.import_tasks: release.yml
  vars:
    release_archive: "{{ ariadne_archive }}"
    release_directory: /opt/ariadne
    release_action: activate

- name: Install the mutants
  ansible.builtin.include_tasks: release.yml
  vars:
    release_archive: "{{ ariadne_mutants_archive }}"
    release_directory: /opt/ariadne-mutants
    release_action: activate
  when: ariadne_mutant | length > 0

- name: Remove the mutants
  ansible.builtin.file:
    path: /opt/ariadne-mutants
    state: absent
  when: ariadne_mutant | length == 0 and ariadne_machine.mutants

- name: Admit clients without a certificate
  ansible.builtin.include_tasks: insecure.yml
  when: not ariadne_uses_tls | bool

- name: Write the config files and the systemd unit
  ansible.builtin.template:
    src: "{{ item.key | basename }}.j2"
    dest: "{{ item.key }}"
    owner: root
    group: "{{ item.value }}"
    mode: "0644"
  with_dict:
    /etc/ariadne/node.properties: ariadne
    /etc/ariadne/cluster.properties: ariadne
    /etc/systemd/system/ariadne.service: root
  when: >-
    item.key ~ ' 644 root:' ~ item.value ~ ' '
    ~ lookup('ansible.builtin.template', item.key | basename ~ '.j2') | hash('sha1')
    not in ariadne_machine.files
  register: config_files
  notify: Restart the node

- name: Look for settings that the node has not loaded
  ansible.builtin.debug:
    msg: the node has not loaded its current settings
  changed_when: true
  when: not ariadne_machine.loaded and not config_files.changed
  notify: Restart the node

- name: Install the secret of the cluster
  ansible.builtin.include_tasks: secret.yml
  when: not ariadne_machine.secret

- name: Format the data directories of a new cluster
  ansible.builtin.include_tasks: format.yml
  when: not ariadne_machine.formatted or ariadne_machine.restoring

- name: Restart the node now if something changed
  ansible.builtin.meta: flush_handlers

- name: Start the node, now and at every boot
  ansible.builtin.systemd:
    name: ariadne
    enabled: true
    state: started
    daemon_reload: true
  when: not ariadne_machine.started and node_restart is not defined

- name: Schedule the backups
  ansible.builtin.include_tasks: backup.yml
  when: ariadne_backup_calendar | length > 0 or ariadne_machine.backup_timer

# Otherwise replacing the next machine could destroy the last copy of old blocks.
- name: Wait until a replaced node has copied the history
  ansible.builtin.command:
    cmd: >-
      {{ ariadne_scaled }} /opt/ariadne/current/bin/ariadne-node status
      --wait-history {{ ariadne_history_seconds | int * ariadne_timeout_scale | int }}
      --cluster-file /etc/ariadne/cluster.properties
  changed_when: false
  when:
    - not ariadne_machine.formatted
    - format_others | length > 0
