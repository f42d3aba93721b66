---
# Deploys the nodes. The first run creates the cluster. Later runs apply changes and then restart
# all nodes at once; upgrade.yml does that while the cluster serves.
- name: Deploy Ariadne
  hosts: nodes
  become: true
  any_errors_fatal: true
  gather_subset: [min]
  roles:
    - ariadne
  post_tasks:
    - name: Write the config for clients
      ansible.builtin.template:
        src: roles/ariadne/templates/cluster.properties.j2
        dest: "{{ inventory_dir }}/cluster.properties"
        mode: "0644"
      vars:
        ariadne_certificate_directory: "{{ tls_directory | relpath(inventory_dir | realpath) }}"
        ariadne_certificate_name: "{{ ariadne_client_name }}"
      delegate_to: localhost
      become: false
      run_once: true
