---
- name: Inspect the machine
  ansible.builtin.raw: >-
    bash -c {{ lookup('ansible.builtin.file', 'inspect') | quote }} inspect
    {{ inventory_hostname | quote }} {{ ariadne_packages | join(' ') }}
  register: inspected
  check_mode: false
  changed_when: false
