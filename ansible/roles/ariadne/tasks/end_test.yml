---
# A running test holds the lock. The queue, rules and node of such a test are not leftovers.
- name: Remove the leftovers of a test, after waiting for one that still runs
  ansible.builtin.raw: >-
    flock --wait {{ ariadne_test_wait_seconds | int * ariadne_timeout_scale | int }}
    --conflict-exit-code 75 /run/systemd/system
    bash -c {{ lookup('ansible.builtin.file', 'end-test') | quote }}
  register: end_test
  changed_when: end_test.stdout | length > 0
  failed_when: end_test.rc not in [0, 75]

- name: Require that no test is running
  ansible.builtin.assert:
    that: end_test.rc | default(0) == 0
    fail_msg: >-
      {{ inventory_hostname }} is in use by a test; end that test, or change its nodes with
      upgrade.yml
    quiet: true

- name: Report what was restored
  ansible.builtin.debug:
    msg: "restored {{ end_test.stdout_lines | join(', ') }}"
  when: end_test.stdout | default('') | length > 0
