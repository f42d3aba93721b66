---
# The Debian packages that a machine needs. vagrant/nspawn installs the same list.
ariadne_packages:
  - openjdk-25-jre-headless
  - python3
  - python3-apt
  - sudo
  - procps
  - psmisc
  - rsync
  - iproute2
  - iputils-ping
  - iptables
  - netcat-openbsd
  - tcpdump
  - faketime
  - gcc
  - libc6-dev

# The role runs its scripts with "raw", because a module's Python costs five times as much. Without
# a terminal, their errors stay out of their output.
ansible_ssh_use_tty: false  # noqa: var-naming[no-role-prefix]

# The output of files/inspect on this machine, and on all that the play has reached.
ariadne_machine: "{{ inspected.stdout_lines | last | from_json }}"
ariadne_machines: >-
  {{ ansible_play_hosts_all | map('extract', hostvars, ['inspected', 'stdout_lines'])
  | select('defined') | map('last') | map('from_json') }}
ariadne_secret_holders: "{{ ariadne_machines | selectattr('secret') | map(attribute='name') }}"

# All machines get the same archive, since Jepsen rejects a cluster with different builds.
ariadne_kind: >-
  {{ 'etcd' if groups['nodes'] | map('extract', hostvars, 'ariadne_etcd_port')
  | map('default', ariadne_etcd_port) | map('string') | select | list else 'node' }}
ariadne_has_mutant: >-
  {{ groups['nodes'] | map('extract', hostvars, 'ariadne_mutant')
  | map('default', ariadne_mutant) | select | list | length > 0 }}

# Where node-java/archive/deployable writes the archives, and which of them this run needs.
ariadne_built_archive: >-
  {{ ariadne_source }}/node-java/{{ ariadne_kind }}/target/ariadne-{{
  ariadne_kind }}-{{ ariadne_version }}.tar.gz
ariadne_built_mutants: >-
  {{ ariadne_source }}/chaos-java/mutants/target/ariadne-mutants-{{ ariadne_version }}.tar.gz
ariadne_kinds: >-
  {{ ariadne_kind if ariadne_archive == ariadne_built_archive else '' }}
  {{ 'mutants' if ariadne_has_mutant | bool
  and ariadne_mutants_archive == ariadne_built_mutants else '' }}

# The directory of the archive that tasks/release.yml has inspected last.
ariadne_release: "{{ ariadne_version }}-{{ release_stat.stat.checksum[:8] }}"
# The commit of an archive that the role has built. "-dirty" means that the tree has changes.
ariadne_commit: >-
  {{ lookup('ansible.builtin.pipe', 'git -C ' ~ (ariadne_source | quote)
  ~ ' describe --always --abbrev=12 --exclude="*" --dirty 2>/dev/null || true')
  if release_archive in [ariadne_built_archive, ariadne_built_mutants] else '' }}

# The filter "bool" would read a typo as false.
ariadne_tls_choice: "{{ '' if ariadne_tls is none else ariadne_tls | string | lower }}"
ariadne_uses_tls: "{{ ariadne_tls_choice | string not in ['false', 'no', 'off', '0'] }}"
# Release 0.8.0 rejects the setting "insecure", and later ones need it. See tasks/insecure.yml.
ariadne_insecure: "{{ 'insecure=yes' in insecure_help.stdout | default('') }}"

# An inventory may give a list or a comma-separated text.
ariadne_administrator_names: >-
  {{ ([ariadne_administrators] | flatten | join(',')).split(',') | map('trim') | select | list }}
ariadne_client_name: "{{ ariadne_administrator_names | reject('eq', '*') | first | default('client') }}"

# With log=keep, no pruning can explain a gap.
ariadne_backup_options: >-
  {{ '--share-blocks' if ariadne_backup_share_blocks | bool else '' }}
  {{ '--alarm-on-gap' if ariadne_log == 'keep' else '' }}
  {{ '--min-free-bytes=' ~ ariadne_backup_min_free_bytes
  if ariadne_backup_min_free_bytes | string | length > 0 else '' }}
  {{ '--retention-bytes=' ~ ariadne_backup_retention_bytes
  if ariadne_backup_retention_bytes | string | length > 0 else '' }}

ariadne_program: /opt/ariadne{{ '-mutants' if ariadne_mutant else '' }}/current/bin/ariadne-node
ariadne_scaled: env ARIADNE_TIMEOUT_SCALE={{ ariadne_timeout_scale }}
ariadne_console: >-
  {{ ariadne_scaled }} /opt/ariadne/current/bin/ariadne-node console
  --cluster-file /etc/ariadne/cluster.properties
