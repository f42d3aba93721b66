---
- name: Transfer leadership to another node
  ansible.builtin.include_tasks: hand_over.yml
  when: ariadne_one_at_a_time | bool  # With -e it is a text.
  listen: Restart the node

- name: Restart the node
  ansible.builtin.raw: >-
    {% if config_files.changed or not ariadne_machine.started %}
    systemctl enable --quiet --no-reload ariadne && systemctl daemon-reload &&
    {% endif %}
    systemctl restart ariadne
  changed_when: true
  register: node_restart
