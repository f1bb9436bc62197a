# One image for each part; --target says which: agent, coordinator or operator. Build first: ./mvnw -pl dist -am -DskipTests package
#
#   docker build -f deploy/images/Dockerfile --target agent -t ghcr.io/slotkeeper/agent:0.3.0 .
FROM eclipse-temurin:17-jre AS base
ADD dist/target/slotkeeper-*.tar.gz /opt/
ENV SLOTKEEPER_CACHE_DIR=/var/cache/slotkeeper
RUN ln -s /opt/slotkeeper-*/bin/slotkeeper /usr/local/bin/slotkeeper && install -d -o 999 -g 999 /data

FROM base AS agent
# Notes its classes: it starts in half the time.
RUN slotkeeper rehearse agent
# As in the Redis images: agent and server must be of one user, so that the agent can end a hung server.
USER 999:999
ENTRYPOINT ["slotkeeper", "agent"]

FROM base AS coordinator
RUN slotkeeper rehearse coordinator
USER 999:999
ENTRYPOINT ["slotkeeper", "coordinator"]

FROM base AS operator
USER 999:999
ENTRYPOINT ["slotkeeper", "operator"]
