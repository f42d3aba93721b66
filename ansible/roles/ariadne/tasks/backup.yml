---
- name: Install the backup timer
  when: ariadne_backup_calendar | length > 0
  block:
    - name: Create the directory for backups
      ansible.builtin.file:
        path: "{{ ariadne_backup_directory }}"
        state: directory
        owner: ariadne
        group: ariadne
        mode: "0750"

    - name: Install the backup script
      ansible.builtin.copy:
        src: backup
        dest: /opt/ariadne/backup
        mode: "0755"

    - name: Write the backup units
      ansible.builtin.template:
        src: "{{ item }}.j2"
        dest: /etc/systemd/system/{{ item }}
        mode: "0644"
      loop: [ariadne-backup.service, ariadne-backup.timer]
      register: backup_units

    - name: Start the backup timer, now and at every boot
      ansible.builtin.systemd:
        name: ariadne-backup.timer
        enabled: true
        state: "{{ 'restarted' if backup_units.changed else 'started' }}"
        daemon_reload: true

- name: Stop a backup timer that is no longer wanted
  ansible.builtin.command:  # noqa command-instead-of-module
    cmd: systemctl disable --now ariadne-backup.timer
    removes: /etc/systemd/system/timers.target.wants/ariadne-backup.timer
  when: ariadne_backup_calendar | length == 0
