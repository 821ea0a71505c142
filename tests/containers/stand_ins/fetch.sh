#!/bin/bash -e
# Puts what the Containerfile copies into the current folder, and a minimal Debian 12 into the image `debian`.
suite=$(. /etc/os-release && echo "$VERSION_CODENAME")
mirror=$(apt-get indextargets --format '$(REPO_URI)' "Release: $suite" 'Label: Debian' | head -n 1)
debootstrap --variant=minbase --include=wget bookworm debian "$mirror"
rm debian/var/cache/apt/archives/*.deb
# pip has to trust what this machine trusts.
cp /etc/ssl/certs/ca-certificates.crt debian/etc/machine.pem
tar -C debian -c . | podman import --change 'ENV PIP_CERT=/etc/machine.pem' --change 'ENV LANG=C.UTF-8' \
    --change 'ENV PATH=/usr/local/bin:/usr/local/sbin:/usr/sbin:/usr/bin:/sbin:/bin' - localhost/debian
rm -r --one-file-system debian

micromamba create -qy -p "$PWD/postgres" --relocate-prefix /opt/postgres -c conda-forge postgresql=18
micromamba create -qy -p "$PWD/rabbitmq" --relocate-prefix /opt/rabbitmq -c conda-forge rabbitmq-server=4.2
micromamba create -qy -p "$PWD/python" --relocate-prefix /usr/local -c conda-forge python=3.14
apt-get download prometheus
dpkg-deb -x prometheus_*.deb prometheus
