---
- name: Build the archives if they are missing or stale
  ansible.builtin.command:
    argv: "{{ [ariadne_source ~ '/node-java/archive/deployable'] + kinds }}"
  vars:
    kinds: "{{ build_kinds | default(ariadne_kinds.split()) }}"
  when: kinds | length > 0
  register: ariadne_build
  changed_when: ariadne_build.stdout == "built"
  delegate_to: localhost
  become: false
