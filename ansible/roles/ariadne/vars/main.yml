---
# The Debian packages that a machine needs. vagrant/nspawn installs the same list.
ariadne_packages:
  - openjdk-21-jre-headless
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

# Where node-java/archive/deployable writes the release.
ariadne_built_archive: >-
  {{ ariadne_source }}/node-java/node/target/ariadne-node-{{ ariadne_version }}.tar.gz

# An inventory may give a list or a comma-separated text.
ariadne_administrator_names: >-
  {{ ([ariadne_administrators] | flatten | join(',')).split(',') | map('trim') | select | list }}
ariadne_client_name: "{{ ariadne_administrator_names | first | default('client') }}"

# With log=keep, no pruning can explain a gap.
ariadne_backup_options: >-
  {{ '--share-blocks' if ariadne_backup_share_blocks | bool else '' }}
  {{ '--alarm-on-gap' if ariadne_log == 'keep' else '' }}
  {{ '--min-free-bytes=' ~ ariadne_backup_min_free_bytes
  if ariadne_backup_min_free_bytes | string | length > 0 else '' }}
  {{ '--retention-bytes=' ~ ariadne_backup_retention_bytes
  if ariadne_backup_retention_bytes | string | length > 0 else '' }}

ariadne_scaled: env ARIADNE_TIMEOUT_SCALE={{ ariadne_timeout_scale }}
ariadne_console: >-
  {{ ariadne_scaled }} /opt/ariadne/current/bin/ariadne-node console
  --cluster-file /etc/ariadne/cluster.properties
