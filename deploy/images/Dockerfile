# Select the image with --target: agent, coordinator or operator. Build the packages first: ./mvnw -pl dist -am -DskipTests package
#
#   docker build -f deploy/images/Dockerfile --target agent -t ghcr.io/slotkeeper/agent:0.5.0 .
FROM eclipse-temurin:25-jre AS unpacked
ADD dist/target/slotkeeper-*.tar.gz /opt/
ENV SLOTKEEPER_CACHE_DIR=/var/cache/slotkeeper

# A CDS archive halves the start time. The training runs need the embedded redis-server, which the images must not contain.
FROM unpacked AS agent-training
RUN /opt/slotkeeper-*/bin/slotkeeper build-cds agent

FROM unpacked AS coordinator-training
RUN /opt/slotkeeper-*/bin/slotkeeper build-cds coordinator

FROM unpacked AS program
RUN rm /opt/slotkeeper-*/lib/embedded-redis-*.jar && mkdir /program && mv /opt/slotkeeper-* /program/

FROM eclipse-temurin:25-jre AS base
COPY --from=program /program/ /opt/
ENV SLOTKEEPER_CACHE_DIR=/var/cache/slotkeeper
RUN ln -s /opt/slotkeeper-*/bin/slotkeeper /usr/local/bin/slotkeeper \
    && install -d -m 755 /var/cache/slotkeeper && install -d -o 999 -g 999 /data
# The same user as in the Redis images, so that the agent can kill a hung server. Any other user ID works too.
USER 999:999

FROM base AS agent
COPY --from=agent-training /var/cache/slotkeeper/*.jsa /var/cache/slotkeeper/
ENTRYPOINT ["slotkeeper", "agent"]

FROM base AS coordinator
COPY --from=coordinator-training /var/cache/slotkeeper/*.jsa /var/cache/slotkeeper/
ENTRYPOINT ["slotkeeper", "coordinator"]

FROM base AS operator
ENTRYPOINT ["slotkeeper", "operator"]
