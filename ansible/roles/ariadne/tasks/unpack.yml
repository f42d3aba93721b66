---
# A running JVM may open its jars at any time, so an installed release never changes. Each archive
# has its own directory, named by version and content, and `current` points to it.
- name: Inspect the archive {{ release_archive | basename }}
  ansible.builtin.stat:
    path: "{{ release_archive }}"
    checksum_algorithm: sha256
  register: release_stat
  delegate_to: localhost
  become: false

- name: Require the archive
  ansible.builtin.assert:
    that: release_stat.stat.exists
    fail_msg: "{{ release_archive }} is missing; node-java/archive/deployable builds the default archives"
    quiet: true

- name: Name the release
  ansible.builtin.set_fact:
    release_name: "{{ ariadne_version }}-{{ release_stat.stat.checksum[:8] }}"

- name: Look for the release {{ release_name }}
  ansible.builtin.stat:
    path: "{{ release_directory }}/{{ release_name }}"
  register: release_there

- name: Unpack the release
  when: not release_there.stat.exists
  block:
    - name: Create a temporary directory
      ansible.builtin.file:
        path: "{{ release_directory }}/{{ release_name }}.part"
        state: directory
        owner: root
        group: root
        mode: "0755"

    - name: Unpack the archive
      ansible.builtin.unarchive:
        src: "{{ release_archive }}"
        dest: "{{ release_directory }}/{{ release_name }}.part"
        owner: root
        group: root
        extra_opts: [--strip-components=1]

    # The archive does not contain the commit. "-dirty" means that the source tree has changes.
    - name: Record the version and commit for test results
      vars:
        release_commit: >-
          {{ lookup('ansible.builtin.pipe', 'git -C ' ~ (ariadne_source | quote)
          ~ ' describe --always --abbrev=12 --exclude="*" --dirty 2>/dev/null || true') }}
      ansible.builtin.copy:
        content: |
          version={{ ariadne_version }}
          sha256={{ release_stat.stat.checksum }}
          commit={{ release_commit }}
        dest: "{{ release_directory }}/{{ release_name }}.part/release.properties"
        owner: root
        group: root
        mode: "0644"

    - name: Rename the complete release
      ansible.builtin.command:
        cmd: mv {{ release_name }}.part {{ release_name }}
        chdir: "{{ release_directory }}"
        creates: "{{ release_directory }}/{{ release_name }}"

# After the mv, because the JVM ignores a class-data archive if its jars have moved. It only
# speeds up starts, and its trial run may time out on a slow machine.
- name: Write the class-data archive
  ansible.builtin.command:
    cmd: >-
      {{ ariadne_scaled }} {{ release_directory }}/{{ release_name }}/bin/ariadne-node
      write-class-archive
    creates: "{{ release_directory }}/{{ release_name }}/classes.jsa"
  failed_when: false
