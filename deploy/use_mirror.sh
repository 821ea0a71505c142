#!/bin/sh -e
# Points apt and pip in the image at a mirror site, such as https://mirrors.example.cn, if one is named.

case $1 in
    *@*) echo "QIAOTOU_PACKAGE_MIRROR has a login, which would stay in the image. Name a mirror that needs none." >&2; exit 1 ;;
esac
# PostgreSQL's own repository is not needed, and is often out of reach where Debian's is.
rm -f /etc/apt/sources.list.d/pgdg.list
site=${1%/}
case $site in
    '') exit 0 ;;
    http://?* | https://?*) ;;
    *) echo "QIAOTOU_PACKAGE_MIRROR has to begin with https:// or http://, but is $site." >&2; exit 1 ;;
esac
place=${site#*://}

# The base image has no certificates yet. Debian's signatures protect its packages, and hashes those of pip.
rm -f /etc/apt/sources.list.d/debian.sources
cat >/etc/apt/sources.list <<END
deb http://$place/debian bookworm main
deb http://$place/debian bookworm-updates main
deb http://$place/debian-security bookworm-security main
END
# Sites use one of these two paths.
cat >/etc/pip.conf <<END
[global]
index-url = $site/pypi/simple
extra-index-url = $site/pypi/web/simple
END
[ "$site" != "http://$place" ] || echo "trusted-host = ${place%%/*}" >>/etc/pip.conf
