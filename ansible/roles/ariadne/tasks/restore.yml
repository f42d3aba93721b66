---
- name: Require a backup
  ansible.builtin.assert:
    that: ariadne_restore | default('') | expanduser is file
    fail_msg: name a backup file on the control machine with -e ariadne_restore=FILE
    quiet: true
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

# The nodes get one whole export, so they need neither blocks/ nor the options of this run.
- name: Prepare the backup on the control machine
  delegate_to: localhost
  become: false
  run_once: true
  check_mode: false
  environment:
    ARIADNE_HEAP: "{{ ariadne_heap }}"
  block:
    - name: Create a temporary file
      ansible.builtin.tempfile:
        # Ansible deletes this directory when it exits, also after a failure.
        path: "{{ lookup('ansible.builtin.config', 'DEFAULT_LOCAL_TMP') }}"
      register: restore_export
      changed_when: false

    - name: Export the part to restore
      ansible.builtin.command:
        argv: >-
          {{ [ariadne_source ~ '/ariadne', 'chain', 'export', '--state', '--allow-gaps',
          restore_export.path, ariadne_restore | expanduser | realpath]
          + (['--salvage'] if ariadne_restore_salvage | default(false) | bool else [])
          + (['--height=' ~ ariadne_restore_height] if ariadne_restore_height is defined else []) }}
      register: restore_report
      changed_when: false

    - name: Show what will be restored
      ansible.builtin.debug:
        msg: "{{ restore_report.stderr_lines + restore_report.stdout_lines }}"

    - name: Verify the backup
      ansible.builtin.command:
        argv: >-
          {{ [ariadne_source ~ '/ariadne', 'chain', 'verify', '--state', '--allow-gaps',
          restore_export.path] }}
      changed_when: false
      when: not ariadne_allow_state_mismatch | default(false) | bool

- name: Accept the backup
  ansible.builtin.set_fact:
    restore_verified: "{{ restore_export.path }}"
