---
# All nodes of a cluster share one secret. The first run creates it. Later nodes get a copy.
- name: Read the secret of another node
  ansible.builtin.slurp:
    src: /var/lib/ariadne/cluster.secret
  register: secret_read
  delegate_to: "{{ ariadne_secret_holders | first | default(inventory_hostname) }}"
  when: ariadne_secret_holders | length > 0
  run_once: true
  no_log: true

- name: Use that secret, or create one
  ansible.builtin.set_fact:
    secret_text: "{{ secret_read.content | default(secret_made | b64encode) }}"
  vars:
    secret_made: |
      id={{ lookup('ansible.builtin.password', '/dev/null', length=32, chars=['0123456789abcdef']) }}
      key={{ lookup('ansible.builtin.password', '/dev/null', length=64, chars=['0123456789abcdef']) }}
  run_once: true
  no_log: true

- name: Write the secret
  ansible.builtin.copy:
    content: "{{ secret_text | b64decode }}"
    dest: /var/lib/ariadne/cluster.secret
    owner: ariadne
    group: ariadne
    mode: "0600"
  no_log: true
