# One image for every role: docker build -t ringkv -f docker/Dockerfile . in the unpacked archive for Linux.
FROM eclipse-temurin:17-jre
RUN useradd --system --home /var/lib/ringkv --create-home ringkv && install -d -o ringkv -m 750 /data /var/lib/ringkv-shared
COPY bin /opt/ringkv/bin
COPY lib /opt/ringkv/lib
RUN RINGKV_DUMP_CLASSES=yes /opt/ringkv/bin/kv
ENV PATH=/opt/ringkv/bin:$PATH RINGKV_REDIS_DIR=/data
USER ringkv
WORKDIR /var/lib/ringkv
VOLUME /var/lib/ringkv /data
# For a server with --redis-port 6379.
EXPOSE 6379
ENTRYPOINT ["/opt/ringkv/bin/kv"]
CMD ["--help"]
