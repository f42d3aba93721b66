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

ariadne_console: /opt/ariadne/current/bin/ariadne-node console --cluster-file /etc/ariadne/cluster.properties
