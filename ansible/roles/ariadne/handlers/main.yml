---
- name: Transfer leadership to another node
  ansible.builtin.include_tasks: hand_over.yml
  when: ariadne_one_at_a_time | bool  # With -e it is a text.
  listen: Restart the node

# The hashes tell the next run whether this one was interrupted between a change and the restart.
- name: Restart the node
  ansible.builtin.raw: >-
    {% if config_files.changed or not (ariadne_machine.started and ariadne_machine.loaded) %}
    systemctl enable --quiet --no-reload ariadne && systemctl daemon-reload &&
    {% endif %}
    systemctl restart ariadne &&
    sha1sum /etc/systemd/system/ariadne.service /etc/ariadne/node.properties
    {% if ariadne_uses_tls | bool %}
    /etc/ariadne/ca.pem /etc/ariadne/node.pem /etc/ariadne/node-key.pem
    {% endif %}
    >/etc/ariadne/loaded.sha1
  changed_when: true
  register: node_restart
