---
# Accepts the backups that have raised an alarm, and makes a new one on those nodes.
- name: Accept the new backups
  hosts: nodes
  become: true
  gather_facts: false
  tasks:
    - name: Remove the alarm
      ansible.builtin.file:
        path: "{{ ariadne_backup_directory | default('/var/backups/ariadne') }}/ALARM"
        state: absent
      notify: Make a backup

  handlers:
    - name: Make a backup
      ansible.builtin.systemd:
        name: ariadne-backup.service
        state: restarted
