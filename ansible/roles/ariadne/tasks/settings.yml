---
# Rejects settings that would take the cluster down, before any change.
- name: Require a valid scale of the timeouts
  ansible.builtin.assert:
    that: ariadne_timeout_scale | string is match('[1-9][0-9]?$')
    fail_msg: "ARIADNE_TIMEOUT_SCALE={{ ariadne_timeout_scale }}: must be an integer from 1 to 99"
    quiet: true

- name: Require a valid choice of TLS
  ansible.builtin.assert:
    that: ariadne_tls_choice | string is match('(|true|yes|on|1|false|no|off|0)$')
    fail_msg: "ariadne_tls={{ ariadne_tls }}: must be true or false"
    quiet: true

# A restored cluster has the same clients as the one that was wiped.
- name: Require a choice for an existing cluster without TLS
  ansible.builtin.assert:
    that: ariadne_tls_choice | string | length > 0
    fail_msg: >-
      this cluster runs without TLS, so whoever reaches it can read and write. Nothing was changed.
      Either set ariadne_tls=true in the inventory and run site.yml, which restarts all nodes at
      once and keeps the data; every client then needs a certificate. Or set ariadne_tls=false to
      keep admitting everybody
    quiet: true
  when:
    - not ariadne_machine.tls
    - ariadne_machine.formatted or (restore_verified is defined and ariadne_machine.files | length > 0)

- name: Refuse to switch TLS on only some nodes
  ansible.builtin.assert:
    that:
      - not ariadne_one_at_a_time | bool
      - groups['nodes'] | difference(ansible_play_hosts) | length == 0
    fail_msg: >-
      nodes with and without TLS can't connect; to change ariadne_tls, run site.yml on all nodes
    quiet: true
  when: ariadne_machine.formatted and ariadne_machine.tls != (ariadne_uses_tls | bool)

# Another clone may have a CA of its own, which would admit its clients and lock out the real ones.
- name: Refuse to replace the CA of a cluster by accident
  ansible.builtin.assert:
    that: >-
      authority is file
      and lookup('ansible.builtin.file', authority, rstrip=false) | hash('sha1') == ariadne_machine.ca
    fail_msg: >-
      {{ authority }} is missing, or is not the CA that the nodes use; copy that directory from the
      machine that deployed them. To replace the CA, and with it the certificates of all clients,
      run site.yml with -e ariadne_replace_ca=true
    quiet: true
  vars:
    authority: "{{ ariadne_tls_directory | realpath }}/ca.pem"
  when:
    - ariadne_machine.formatted and ariadne_machine.tls and ariadne_machine.ca | length > 0
    - ariadne_uses_tls | bool and not ariadne_replace_ca | bool

- name: Warn of an etcd port without a retention
  ansible.builtin.debug:
    msg: >-
      WARNING: after the first etcd write, old versions of all keys fill the memory. Set
      ariadne_etcd_retention, for example to 1h, or to 0 if a client compacts them
  run_once: true
  when:
    - ariadne_etcd_port | string | length > 0
    - ariadne_etcd_retention in ['', none]
