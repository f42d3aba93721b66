---
# Creates a new cluster from a backup on the control machine: -e ariadne_restore=FILE. It changes
# nothing unless the backup is intact and no node has data. -e ariadne_restore_height=HEIGHT stops
# after that block, and -e ariadne_restore_salvage=true uses the intact parts of a damaged backup.
- name: Check the backup and the machines
  hosts: nodes
  become: true
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Check the backup and the machines
      ansible.builtin.import_role:
        name: ariadne
        tasks_from: restore

- name: Deploy the nodes with the backup
  ansible.builtin.import_playbook: site.yml

- name: Wait for the restored cluster
  hosts: nodes[0]
  become: true
  gather_facts: false
  tasks:
    - name: Check the cluster
      ansible.builtin.include_role:
        name: ariadne
        tasks_from: healthy
