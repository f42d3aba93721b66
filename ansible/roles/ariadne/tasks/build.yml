---
- name: Build the archives if they are missing or stale
  ansible.builtin.command:
    argv: >-
      {{ [ariadne_source ~ '/node-java/archive/deployable'] + ariadne_kinds.split() | unique }}
  register: ariadne_build
  changed_when: ariadne_build.stdout == "built"
  delegate_to: localhost
  become: false
