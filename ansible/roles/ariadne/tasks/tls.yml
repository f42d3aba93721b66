---
# In a delegated task, these variables could be those of the control machine.
- name: Name the node's address and the directory of certificates
  ansible.builtin.set_fact:
    tls_host: "{{ ariadne_address }}"
    tls_directory: "{{ ariadne_tls_directory | realpath }}"

- name: Create the missing certificates on the control machine
  ansible.builtin.command:
    argv: ["{{ role_path }}/../../make-certificate", "{{ tls_directory }}", "{{ item.name }}", "{{ item.host }}"]
    creates: "{{ tls_directory }}/{{ item.name }}.pem"
  loop:
    - {name: "{{ ariadne_client_name }}", host: ""}
    - {name: "node-{{ inventory_hostname }}", host: "{{ tls_host }}"}
  delegate_to: localhost
  become: false
  throttle: 1  # The first call creates the CA.

# The directory may be left from earlier machines of the same names. LibreSSL lacks the options that
# check a host, and then prints nothing.
- name: Read the node's certificate
  ansible.builtin.command:
    argv: >-
      {{ ['openssl', 'x509', '-noout',
      '-checkip' if tls_host is match('[0-9.]+$|.*:') else '-checkhost', tls_host | trim('[]'),
      '-in', tls_directory ~ '/node-' ~ inventory_hostname ~ '.pem'] }}
  register: tls_certificate
  changed_when: false
  failed_when: false
  delegate_to: localhost
  become: false

- name: Require a certificate that clients accept
  ansible.builtin.assert:
    that: "'NOT match' not in tls_certificate.stdout | default('')"
    fail_msg: >-
      {{ tls_directory }}/node-{{ inventory_hostname }}.pem is not for {{ tls_host }};
      delete it to get a new one, or choose another ariadne_tls_directory
    quiet: true

- name: Install the node's certificate
  ansible.builtin.copy:
    src: "{{ tls_directory }}/{{ item.value }}"
    dest: /etc/ariadne/{{ item.key }}
    owner: root
    group: ariadne
    mode: "0640"
  with_dict:
    ca.pem: ca.pem
    node.pem: node-{{ inventory_hostname }}.pem
    node-key.pem: node-{{ inventory_hostname }}-key.pem
  diff: false
  notify: Restart the node
