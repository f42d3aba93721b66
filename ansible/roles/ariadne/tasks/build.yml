---
- name: Build the archives if they are missing or stale
  ansible.builtin.command:
    argv: "{{ [ariadne_source ~ '/node-java/archive/deployable'] + ariadne_kinds.split() }}"
  when: ariadne_kinds.split() | length > 0
  register: ariadne_build
  changed_when: ariadne_build.stdout == "built"
  delegate_to: localhost
  become: false
