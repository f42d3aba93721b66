---
# Fetches logs, configs and chains of all nodes to collected/DATE/NODE/, without secrets and keys.
# The nodes keep running, so a chain may end with a torn tail.
- name: Collect logs and chains
  hosts: nodes
  become: true
  gather_facts: false
  vars:
    collect_directory: "{{ playbook_dir }}/collected/{{ collect_date }}/{{ inventory_hostname }}"
  tasks:
    - name: Name the collection
      ansible.builtin.set_fact:
        collect_date: "{{ lookup('pipe', 'date +%Y%m%dT%H%M%S') }}"
      run_once: true

    - name: Make a private directory for the collection, whose chains have all values
      ansible.builtin.file:
        path: "{{ playbook_dir }}/collected/{{ collect_date }}"
        state: directory
        mode: "0700"
      delegate_to: localhost
      become: false
      run_once: true

    - name: Make a directory on the machine
      ansible.builtin.tempfile:
        state: directory
        suffix: .ariadne
      register: collect_temporary
      changed_when: false

    - name: Pack and fetch the files
      block:
        - name: Pack logs, configs and the chain
          ansible.builtin.shell:
            cmd: |
              set -u
              cd {{ collect_temporary.path | quote }} || exit 1
              journalctl --unit ariadne --no-pager >journal.txt
              systemctl show ariadne >unit.txt
              archive=$PWD/node.tar.gz
              cd / || exit 1
              # data/reserve is only reserved space. The other patterns also match copies and drafts.
              # Exit code 1: a file changed while tar read it.
              tar -czf "$archive" --ignore-failed-read --exclude=data/reserve \
                --exclude='*.secret*' --exclude='*.key*' --exclude='*key.pem*' \
                etc/ariadne/*.properties etc/ariadne/loaded.sha1 var/log/ariadne var/lib/ariadne \
                || [ $? = 1 ]
          changed_when: false

        - name: Fetch the archive
          ansible.builtin.fetch:
            src: "{{ collect_temporary.path }}/{{ item }}"
            dest: "{{ collect_directory }}/"
            flat: true
          loop: [journal.txt, unit.txt, node.tar.gz]

      always:
        - name: Remove the temporary directory
          ansible.builtin.file:
            path: "{{ collect_temporary.path }}"
            state: absent
          changed_when: false

    - name: Make a directory for the files
      ansible.builtin.file:
        path: "{{ collect_directory }}/files"
        state: directory
        mode: "0755"
      delegate_to: localhost
      become: false

    # The module unarchive needs GNU tar, which macOS lacks.
    - name: Unpack the archive on the control machine  # noqa: command-instead-of-module
      ansible.builtin.command:
        cmd: tar -xzf node.tar.gz --no-same-owner -C files
        chdir: "{{ collect_directory }}"
      changed_when: true
      delegate_to: localhost
      become: false

    - name: Print the directory
      ansible.builtin.debug:
        msg: "{{ playbook_dir }}/collected/{{ collect_date }}"
      run_once: true
