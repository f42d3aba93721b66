---
# Without this, no node would lead for the time of an election time-out. If a step fails, the others
# elect a leader after this node has stopped.
- name: Check whether this node is the leader
  ansible.builtin.command:
    cmd: "{{ ariadne_console }} {{ inventory_hostname }} print status"
  register: hand_over_status
  changed_when: false
  failed_when: false

- name: Transfer leadership
  when: hand_over_status.stdout is search("(?m)^leads +(?!0[.]0[.]0)[0-9]")
  block:
    - name: Ask the next node to campaign
      ansible.builtin.command:
        cmd: "{{ ariadne_console }} {{ item }} nominate"
      loop: ["{{ groups['nodes'][(groups['nodes'].index(inventory_hostname) + 1) % groups['nodes'] | length] }}"]
      delegate_to: "{{ item }}"  # Only the machine itself may use its console.
      register: hand_over_nominated
      changed_when: hand_over_nominated.rc == 0
      failed_when: false

    - name: Wait until this node has stepped down
      ansible.builtin.command:
        cmd: "{{ ariadne_console }} {{ inventory_hostname }} print status"
      register: hand_over_done
      retries: "{{ 5 * ariadne_timeout_scale | int }}"
      delay: 1
      until: hand_over_done.stdout is search('(?m)^leads +0.0.0')
      changed_when: false
      failed_when: false
