---
- name: Require a backup
  ansible.builtin.assert:
    that: ariadne_restore | default('') | expanduser is file
    fail_msg: name a backup file on the control machine with -e ariadne_restore=FILE
    quiet: true
  run_once: true

- name: Verify the backup
  ansible.builtin.command:
    argv: >-
      {{ [ariadne_source ~ '/ariadne', 'chain', 'verify', '--allow-gaps', ariadne_restore | expanduser | realpath]
      + ([] if ariadne_allow_state_mismatch | default(false) | bool else ['--state']) }}
  environment:
    ARIADNE_HEAP: "{{ ariadne_heap }}"
  changed_when: false
  check_mode: false
  delegate_to: localhost
  become: false
  run_once: true

- name: Look for data
  ansible.builtin.command:
    cmd: find -H /var/lib/ariadne/data /var/lib/ariadne/formatted ! -type d -print -quit
  register: restore_found
  check_mode: false
  changed_when: false
  failed_when: false

- name: Refuse a node with data
  ansible.builtin.assert:
    that: restore_found.stdout | length == 0
    fail_msg: >-
      {{ inventory_hostname }} has data ({{ restore_found.stdout }}), which a restore never
      overwrites; to delete it, run wipe.yml
    quiet: true

- name: Accept the backup
  ansible.builtin.set_fact:
    restore_verified: "{{ ariadne_restore | expanduser | realpath }}"
