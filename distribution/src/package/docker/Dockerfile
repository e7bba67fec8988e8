# One image for every role: docker build -t ringkv -f docker/Dockerfile . in the unpacked archive for Linux.
FROM eclipse-temurin:17-jre
RUN useradd --system --home /var/lib/ringkv --create-home ringkv
COPY bin /opt/ringkv/bin
COPY lib /opt/ringkv/lib
ENV PATH=/opt/ringkv/bin:$PATH
USER ringkv
WORKDIR /var/lib/ringkv
VOLUME /var/lib/ringkv
# For a server with --redis-port 6379 --hide-cluster.
EXPOSE 6379
ENTRYPOINT ["/opt/ringkv/bin/kv"]
CMD ["--help"]
