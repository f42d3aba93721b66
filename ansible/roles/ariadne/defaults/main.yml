---
# The name of the cluster. Nodes refuse nodes and clients of other clusters.
ariadne_cluster: ariadne

# What is deployed: the version of the parent pom, and an archive. The role builds the default
# archive, with only the node, if it is missing or the node's sources have changed.
ariadne_source: "{{ playbook_dir }}/.."
ariadne_version: >-
  {{ lookup('file', ariadne_source ~ '/pom.xml')
  | regex_findall('<artifactId>ariadne</artifactId>[^<]*<version>([^<]+)</version>') | first }}
ariadne_archive: "{{ ariadne_built_archive }}"

# To test a lab: the name of a mutant that runs instead of the unmodified node.
ariadne_mutant: ""
ariadne_mutants_archive: "{{ ariadne_built_mutants }}"

# The address where a node listens and where others reach it.
ariadne_address: "{{ ansible_host | default(inventory_hostname) }}"
ariadne_port: 7001
ariadne_admin_port: 7101

# The port of etcd's API, /metrics and /health, such as 2379. Empty for none.
ariadne_etcd_port: ""
# How long that API keeps old versions of keys, such as 1h. 0: until a client compacts them.
# Empty is like 0, with a warning.
ariadne_etcd_retention: ""

# true: TLS with client certificates on every port. false: whoever reaches a node can read and write.
# Empty is like true, except that the playbooks stop on an existing cluster without TLS.
ariadne_tls: ""
# The certificates on the control machine. Missing ones are created.
ariadne_tls_directory: "{{ inventory_dir }}/tls"
# Allows another ca.pem than the nodes have. Give it with -e, for one run.
ariadne_replace_ca: false
# With TLS: the common names that may change members, comma-separated. The control machine uses the
# certificate of the first.
ariadne_administrators: admin

# When each node exports the chain, as a systemd calendar event such as daily. Empty for never.
ariadne_backup_calendar: ""
ariadne_backup_directory: /var/backups/ariadne
# How many backups of the current cluster each node keeps.
ariadne_backup_count: 7
# Whether the older backups share their blocks. Otherwise each one holds the whole history.
ariadne_backup_share_blocks: false
# A backup fails rather than leave less space. Empty for a quarter of the disk, up to 1 GiB.
ariadne_backup_min_free_bytes: ""
# After a larger backup, the next one omits blocks that the nodes have pruned. Empty for no limit.
ariadne_backup_retention_bytes: ""

# Blocks that a node applies between two snapshots.
ariadne_snapshot_blocks: 10000

# What happens to the log below a snapshot: keep, archive or drop.
ariadne_log: keep
# With "ariadne_log: archive", a node deletes its oldest blocks above this size. Empty for no limit.
ariadne_archive_retention_bytes: ""
# The time after which a node checks a file of its history again. Empty for one day.
ariadne_scrub_seconds: ""

# Reserved disk space, so that reads and deletes still work when the disk is full.
ariadne_disk_reserve_bytes: 67108864

# auto: a machine that lost its disk or was reinstalled joins as a new member. Keep this value in
# the inventory afterwards, because the id of the node no longer follows from its name.
ariadne_rejoin: never
# How long site.yml waits for such a machine to copy the old blocks from the others.
ariadne_history_seconds: 3600

# With gigabytes of heap use -XX:+UseG1GC: the serial collector would stop the node too long.
ariadne_heap: 512m
ariadne_java_options: -XX:+UseSerialGC -XX:+ExitOnOutOfMemoryError
# How many bytes of the heap keys, values and results may take. Above this, nodes refuse puts. It
# must be the same on all machines. Empty for a third of the heap.
ariadne_quota_bytes: ""
ariadne_open_files: 65536

# For slow machines: multiplies the timeouts of SSH, of stopping a node, and of the waits below. The
# Jepsen suite and the Vagrantfile read the same environment variable.
ariadne_timeout_scale: "{{ lookup('ansible.builtin.env', 'ARIADNE_TIMEOUT_SCALE') or 1 }}"
ansible_ssh_timeout: >-  # noqa: var-naming[no-role-prefix]
  {{ hostvars[inventory_hostname].ansible_timeout
  | default(lookup('ansible.builtin.config', 'DEFAULT_TIMEOUT')) | int
  * [ariadne_timeout_scale | int, 1] | max }}

# Set by upgrade.yml: before a leader restarts, it lets another node lead.
ariadne_one_at_a_time: false
# How many seconds a node may take to become healthy again.
ariadne_patience_seconds: 60

# How long site.yml waits for a running test to end before it fails.
ariadne_test_wait_seconds: 150
