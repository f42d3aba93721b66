---
# Some machines have all packages, but no network.
- name: Install the missing packages
  ansible.builtin.apt:
    name: "{{ ariadne_machine.missing_packages }}"
    update_cache: true
    install_recommends: false
  when: ariadne_machine.missing_packages | length > 0
