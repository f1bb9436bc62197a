# Select the image with --target: agent, coordinator or operator. Build the packages first: ./mvnw -pl dist -am -DskipTests package
#
#   docker build -f deploy/images/Dockerfile --target agent -t ghcr.io/slotkeeper/agent:0.3.0 .
FROM eclipse-temurin:17-jre AS base
ADD dist/target/slotkeeper-*.tar.gz /opt/
ENV SLOTKEEPER_CACHE_DIR=/var/cache/slotkeeper
RUN ln -s /opt/slotkeeper-*/bin/slotkeeper /usr/local/bin/slotkeeper && install -d -o 999 -g 999 /data

FROM base AS agent
# The CDS archive halves the start time.
RUN slotkeeper build-cds agent
# The same user as in the Redis images, so that the agent can kill a hung server.
USER 999:999
ENTRYPOINT ["slotkeeper", "agent"]

FROM base AS coordinator
RUN slotkeeper build-cds coordinator
USER 999:999
ENTRYPOINT ["slotkeeper", "coordinator"]

FROM base AS operator
USER 999:999
ENTRYPOINT ["slotkeeper", "operator"]
