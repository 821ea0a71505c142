# The one image of docker-compose.yml: the wheel, on PostgreSQL's image, whose programs back up and restore.
# Its major version is that of the service `postgres`. Python comes from its own image for the same Debian.
ARG QIAOTOU_IMAGE_MIRROR=docker.io
FROM ${QIAOTOU_IMAGE_MIRROR}/library/python:3.14-slim-bookworm AS python
FROM ${QIAOTOU_IMAGE_MIRROR}/library/postgres:18-bookworm AS dependencies

COPY --from=python /usr/local /usr/local
ARG QIAOTOU_PACKAGE_MIRROR=
COPY deploy/use_mirror.sh /opt/use_mirror.sh
RUN sh -e /opt/use_mirror.sh "$QIAOTOU_PACKAGE_MIRROR" \
    && apt-get update \
    && apt-get install -y --no-install-recommends ca-certificates curl libmagic1 ffmpeg restic openssh-client \
        libffi8 libsqlite3-0 netbase tzdata \
    && rm -rf /var/lib/apt/lists/* \
    && useradd --system --uid 10001 --no-create-home qiaotou \
    && install -d -o qiaotou /cell /cell/run /cell/log /cell/media /cell/postgres /cell/vote-keys \
        /cell/backups /cell/backup-keys /definitions \
        /settings /settings/registry /settings/intake /settings/dispatch /settings/governance /settings/notify \
        /settings/relay /settings/live /settings/gateway /settings/grafana \
    && /usr/local/bin/python3 -m venv /opt/qiaotou
ENV PATH=/opt/qiaotou/bin:$PATH
COPY requirements/runtime.txt /opt/qiaotou/runtime.txt
RUN pip install --no-cache-dir --require-hashes -r /opt/qiaotou/runtime.txt

FROM dependencies AS wheel
COPY . /source
RUN pip wheel --no-cache-dir --no-deps --no-build-isolation --wheel-dir /wheel /source

FROM dependencies
COPY --from=wheel /wheel /wheel
RUN pip install --no-cache-dir --no-deps /wheel/*.whl \
    && ln -s /opt/qiaotou/lib/python3.*/site-packages/qiaotou /app
WORKDIR /app
ENV PYTHONUNBUFFERED=1
USER qiaotou
STOPSIGNAL SIGTERM
ENTRYPOINT []
CMD ["qiaotou", "--help"]
