---
# Without this, no node would lead for the time of an election time-out.
- name: Check whether this node is the leader
  ansible.builtin.uri:
    url: "{{ ariadne_item_admin }}/status"
    return_content: true
  loop: ["{{ inventory_hostname }}"]
  delegate_to: "{{ item }}"  # Only the machine itself may use its console.
  register: hand_over_status
  failed_when: false

- name: Ask the next node to campaign
  ansible.builtin.uri:
    url: "{{ ariadne_item_admin }}/nominate"
    method: POST
    headers: {Ariadne-Console: "1"}
  loop: ["{{ groups['nodes'][(groups['nodes'].index(inventory_hostname) + 1) % groups['nodes'] | length] }}"]
  delegate_to: "{{ item }}"  # Only the machine itself may use its console.
  register: hand_over_nominated
  # If this fails, the others elect a leader after this node has stopped.
  failed_when: false
  when: hand_over_status.results[0].content | default("") is search("(?m)^leads +(?!0[.]0[.]0)[0-9]")

- name: Wait until this node has stepped down
  ansible.builtin.uri:
    url: "{{ ariadne_item_admin }}/status"
    return_content: true
  loop: ["{{ inventory_hostname }}"]
  delegate_to: "{{ item }}"  # Only the machine itself may use its console.
  register: hand_over_done
  retries: 5
  delay: 1
  until: hand_over_done.content | default('') is search('(?m)^leads +0.0.0')
  failed_when: false
  when: hand_over_status.results[0].content | default("") is search("(?m)^leads +(?!0[.]0[.]0)[0-9]")
