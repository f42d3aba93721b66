---
- name: Unpack the release
  ansible.builtin.import_tasks: unpack.yml

- name: Link to the release
  ansible.builtin.file:
    src: "{{ release_name }}"
    path: "{{ release_directory }}/current"
    state: link
  notify: Restart the node
