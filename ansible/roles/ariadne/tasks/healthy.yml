---
# Waits until all nodes are healthy, follow the same leader, and have caught up. The check runs on
# the first machine of the play.
- name: Install the health check
  ansible.builtin.include_tasks: health_check.yml
  when:
    - inventory_hostname == ansible_play_hosts_all[0]
    - ariadne_health_check is not defined

- name: Wait until every node is healthy
  ansible.builtin.command:
    cmd: "{{ hostvars[ansible_play_hosts_all[0]].ariadne_health_check }}"
  delegate_to: "{{ ansible_play_hosts_all[0] }}"
  register: healthy_before
  changed_when: false
  retries: "{{ ariadne_patience_seconds | int * ariadne_timeout_scale | int }}"
  delay: 1
  until: healthy_before.rc == 0

- name: Wait until every node has caught up with the same leader
  ansible.builtin.command:
    cmd: "{{ hostvars[ansible_play_hosts_all[0]].ariadne_health_check }}"
  delegate_to: "{{ ansible_play_hosts_all[0] }}"
  register: healthy_now
  changed_when: false
  retries: "{{ ariadne_patience_seconds | int * ariadne_timeout_scale | int }}"
  delay: 1
  until: >-
    healthy_now.rc == 0
    and (healthy_now.stdout | from_json).nodes | map(attribute='follows') | unique | length == 1
    and (healthy_now.stdout | from_json).nodes | map(attribute='height') | min
    >= (healthy_before.stdout | from_json).nodes | map(attribute='height') | max
