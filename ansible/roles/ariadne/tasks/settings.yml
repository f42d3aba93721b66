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

- name: Refuse to replace the CA of a cluster by accident
  ansible.builtin.assert:
    that: (ariadne_tls_directory ~ '/ca.pem') is file
    fail_msg: >-
      the nodes use TLS, but {{ ariadne_tls_directory }}/ca.pem is missing; copy that directory from
      the machine that deployed them, or create a new CA there with make-certificate
    quiet: true
  when: ariadne_machine.formatted and ariadne_machine.tls and ariadne_uses_tls | bool

- name: Warn of an etcd port without a retention
  ansible.builtin.debug:
    msg: >-
      WARNING: after the first etcd write, old versions of all keys fill the memory. Set
      ariadne_etcd_retention, for example to 1h, or to 0 if a client compacts them
  run_once: true
  when:
    - ariadne_etcd_port | string | length > 0
    - ariadne_etcd_retention in ['', none]
