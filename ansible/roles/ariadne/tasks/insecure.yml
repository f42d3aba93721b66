---
- name: Check whether the release has the setting insecure
  ansible.builtin.command:
    cmd: "{{ ariadne_program }} server --help"
  register: insecure_help
  check_mode: false
  changed_when: false
  failed_when: insecure_help.rc != 0 and not ansible_check_mode

- name: Adapt the config of a running test to the release
  ansible.builtin.lineinfile:
    path: /etc/ariadne/lab.properties
    line: insecure=yes
    state: "{{ 'present' if ariadne_insecure | bool else 'absent' }}"
  when: ariadne_machine.lab_test and ariadne_one_at_a_time | bool
