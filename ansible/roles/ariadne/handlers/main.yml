---
- name: Transfer leadership to another node
  ansible.builtin.include_tasks: hand_over.yml
  when: ariadne_one_at_a_time | bool  # With -e it is a text.
  listen: Restart the node

- name: Restart the node
  ansible.builtin.systemd:
    name: ariadne
    enabled: true
    state: restarted
    daemon_reload: "{{ config_files.changed or not ariadne_machine.started }}"
  register: node_restart
