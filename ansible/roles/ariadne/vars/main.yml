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

# In a loop over nodes: the address of the console of the node `item`.
ariadne_item_address: "{{ hostvars[item].ariadne_address | default(hostvars[item].ansible_host) | default(item) }}"
ariadne_item_admin: "http://{{ ariadne_item_address }}:{{ hostvars[item].ariadne_admin_port | default(ariadne_admin_port) }}"
