---
# Stops all nodes of a cluster and deletes their data and logs, but not their backups. Then site.yml
# or restore.yml creates a new cluster.
- name: Delete the data of every node
  hosts: nodes
  become: true
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Require a confirmation
      ansible.builtin.assert:
        that: ariadne_wipe | default('') == ariadne_cluster | default('ariadne')
        fail_msg: >-
          this removes all data of the cluster {{ ariadne_cluster | default('ariadne') }}; to
          confirm: -e ariadne_wipe={{ ariadne_cluster | default('ariadne') }}
        quiet: true

    - name: Require every node
      ansible.builtin.assert:
        that: groups['nodes'] | difference(ansible_play_hosts) | length == 0
        fail_msg: >-
          only a whole cluster can be wiped, because one empty member would forget what it
          promised; not reached: {{ groups['nodes'] | difference(ansible_play_hosts) | join(', ') }}
        quiet: true

    - name: Stop the node
      ansible.builtin.systemd:
        name: ariadne
        state: stopped

    - name: Remove data, secret and logs
      ansible.builtin.file:
        path: "{{ item }}"
        state: absent
      loop:
        - /var/lib/ariadne/data
        - /var/lib/ariadne/cluster.secret
        - /var/lib/ariadne/client-urls.properties
        - /var/lib/ariadne/restore.chain
        - /var/log/ariadne/node.log

    - name: Remove the marker of a formatted node
      ansible.builtin.file:
        path: /var/lib/ariadne/formatted
        state: absent
