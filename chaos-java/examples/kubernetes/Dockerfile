# In a clone: ./ariadne archive chaos-java/examples/kubernetes/ariadne.tar.gz
#             docker build -t ariadne-hunt:1 chaos-java/examples/kubernetes
FROM debian:13
# With the database under test, so that no pod has to download it.
RUN apt-get update && apt-get install -y --no-install-recommends \
    openjdk-25-jre-headless python3 iproute2 iptables tini redis-server
ADD ariadne.tar.gz /opt/
RUN ln -s /opt/ariadne-*/ariadne /usr/local/bin/
COPY part /usr/local/bin/
# Process 1 has to reap the orphans of killed nodes.
ENTRYPOINT ["tini", "--", "part"]
