---
# Changes one node at a time while the cluster serves. It only starts if all nodes are healthy. It
# continues when the changed node has caught up, and stops if that does not happen.
- name: Require that all nodes are healthy
  hosts: nodes
  become: true
  any_errors_fatal: true
  gather_subset: [min]
  vars:
    ariadne_one_at_a_time: true
  tasks:
    - name: Inspect the machine
      ansible.builtin.import_role:
        name: ariadne
        tasks_from: inspect

    - name: Check the settings
      ansible.builtin.import_role:
        name: ariadne
        tasks_from: settings

    - name: Check the node's certificate
      ansible.builtin.command:
        cmd: openssl x509 -checkend 0 -in /etc/ariadne/node.pem
      register: upgrade_certificate
      when: ariadne_machine.tls
      check_mode: false
      changed_when: false
      failed_when: false

    - name: Require a certificate with which the health check can connect
      ansible.builtin.assert:
        that: "'will expire' not in upgrade_certificate.stdout | default('')"
        fail_msg: >-
          the certificate of {{ inventory_hostname }} has expired; delete the expired certificates
          on the control machine, and run site.yml, which renews them and keeps the data
        quiet: true

    - name: Check the cluster
      ansible.builtin.include_role:
        name: ariadne
        tasks_from: healthy
      when: inventory_hostname == ansible_play_hosts[0]
      vars:
        ariadne_patience_seconds: 3

- name: Upgrade one node at a time
  hosts: nodes
  become: true
  serial: 1
  any_errors_fatal: true
  gather_subset: [min]
  vars:
    ariadne_one_at_a_time: true
  roles:
    - ariadne
  post_tasks:
    - name: Wait until the node is healthy
      ansible.builtin.include_role:
        name: ariadne
        tasks_from: healthy
