---
# A data directory is formatted only once, when the cluster is created. In a running cluster, a node
# with an empty directory would vote as if it had never promised anything.
- name: List the nodes that were formatted before
  ansible.builtin.set_fact:
    format_others: >-
      {{ ariadne_machines | selectattr('formatted') | map(attribute='name') }}

- name: Refuse an empty node in an existing cluster
  ansible.builtin.assert:
    that: ariadne_machine.formatted or format_others | length == 0 or ariadne_rejoin == 'auto'
    fail_msg: >-
      {{ inventory_hostname }} was never formatted, but {{ format_others | join(', ') }} were: an
      empty member would forget what it promised. To add it as a new member, set
      ariadne_rejoin: auto in the inventory. To create the cluster again without its data:
      ansible-playbook wipe.yml
    quiet: true

- name: Refuse to create an incomplete cluster
  ansible.builtin.assert:
    that: >-
      ariadne_machine.formatted or groups['nodes'] | difference(ansible_play_hosts) | length == 0
    fail_msg: >-
      a new cluster must be created on all nodes at once; not reached in this run:
      {{ groups['nodes'] | difference(ansible_play_hosts) | join(', ') }}
    quiet: true

# The copy stays until all nodes are formatted, so that site.yml completes an interrupted restore
# instead of leaving some nodes empty.
- name: Copy the backup to restore
  ansible.builtin.copy:
    src: "{{ restore_verified }}"
    dest: /var/lib/ariadne/restore.chain
    group: ariadne
    mode: "0640"
  diff: false
  when: restore_verified is defined

- name: Look for a backup to restore
  ansible.builtin.stat:
    path: /var/lib/ariadne/restore.chain
  register: format_backup
  when: restore_verified is defined or ariadne_machine.restoring

- name: Require the same backup on all nodes, or none
  ansible.builtin.assert:
    that: >-
      format_backup.stat.checksum | default('')
      == hostvars[ansible_play_hosts[0]].format_backup.stat.checksum | default('')
    fail_msg: a restore was interrupted while it copied the backup; run restore.yml again
    quiet: true
  when: format_others | length == 0

- name: Format the data directory
  ansible.builtin.command:
    cmd: >-
      /opt/ariadne/current/bin/ariadne-node format --config /etc/ariadne/node.properties
      {{ '--restore /var/lib/ariadne/restore.chain' if format_backup.stat is defined else '' }}
      {{ '--allow-state-mismatch'
      if format_backup.stat is defined and ariadne_allow_state_mismatch | default(false) | bool
      else '' }}
    # An interrupted format leaves a directory without this file, and can be repeated.
    creates: /var/lib/ariadne/data/identity.properties
  environment:
    ARIADNE_HEAP: "{{ ariadne_heap }}"
    ARIADNE_JAVA_OPTIONS: "{{ ariadne_java_options }}"
  become: true
  become_user: ariadne
  # A node that rejoins formats its directory itself, with the id that the other nodes give it.
  when: not ariadne_machine.formatted and format_others | length == 0

- name: Write the marker of a formatted node
  ansible.builtin.raw: install -g ariadne -m 644 /dev/null /var/lib/ariadne/formatted
  changed_when: true
  when: not ariadne_machine.formatted

# The backups of the old cluster stay, because rotation deletes only those of the current one.
- name: Accept the restored cluster for the next backup
  ansible.builtin.shell:
    cmd: >-
      cd {{ ariadne_backup_directory | quote }} && rm -f ALARM
      && touch "$(sed -En 's/^id=(.{8}).*/\1/p' /var/lib/ariadne/cluster.secret).accepted"
    removes: "{{ ariadne_backup_directory }}/*.chain"
  become: true
  become_user: ariadne
  when: format_backup.stat is defined

- name: Remove the copy of the backup
  ansible.builtin.file:
    path: /var/lib/ariadne/restore.chain
    state: absent
  when: format_backup.stat is defined
