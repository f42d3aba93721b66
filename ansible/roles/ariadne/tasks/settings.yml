---
# Rejects settings that would take the cluster down, before any change.
- name: Require a valid scale of the timeouts
  ansible.builtin.assert:
    that: ariadne_timeout_scale | string is match('[1-9][0-9]?$')
    fail_msg: "ARIADNE_TIMEOUT_SCALE={{ ariadne_timeout_scale }}: must be an integer from 1 to 99"
    quiet: true

- name: Refuse to switch TLS one node at a time
  ansible.builtin.assert:
    that: ariadne_machine.tls == (ariadne_tls | bool)
    fail_msg: nodes with and without TLS can't connect; use site.yml to change ariadne_tls
    quiet: true
  when: ariadne_one_at_a_time | bool

- name: Refuse to replace the CA of a cluster by accident
  ansible.builtin.assert:
    that: (ariadne_tls_directory ~ '/ca.pem') is file
    fail_msg: >-
      the nodes use TLS, but {{ ariadne_tls_directory }}/ca.pem is missing; copy that directory from
      the machine that deployed them, or create a new CA there with make-certificate
    quiet: true
  when: ariadne_machine.tls and ariadne_tls | bool

- name: Warn of an etcd port without a retention
  ansible.builtin.debug:
    msg: >-
      WARNING: after the first etcd write, old versions of all keys fill the memory. Set
      ariadne_etcd_retention, for example to 1h, or to 0 if a client compacts them
  run_once: true
  when:
    - ariadne_etcd_port | string | length > 0
    - ariadne_etcd_retention in ['', none]
