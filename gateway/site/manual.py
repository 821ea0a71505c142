"""Serves the user manual. It asks no service, so it can be read while they are down."""

from http import HTTPStatus

from flask import Response, render_template, request, send_from_directory

from gateway.manual.pages import CHINESE_INDEX, ENGLISH_INDEX, FOLDER, load_page
from gateway.manual.screens import find_section
from gateway.site.pages import ADDRESS, add, as_page, choose_language
from gateway.site.words import Words

_PICTURE_AGE_S = 3600


def _redirect_to_section() -> Response:
    """Lead to the section for `screen` and `roles`, or without them to the index."""
    roles = request.args.get("roles", "").replace(",", " ").split()
    section = find_section(request.args.get("screen", ""), roles=roles, chinese=choose_language().is_chinese)
    return Response(status=HTTPStatus.FOUND, headers={"Location": f"{ADDRESS}/manual/{section}"})


def _show_page(name: str) -> Response:
    page = load_page(name)
    words = Words(chinese=page.is_chinese)
    index = CHINESE_INDEX if page.is_chinese else ENGLISH_INDEX
    return as_page(render_template("manual.html", page=page, index=index, t=words, ADDRESS=ADDRESS), words)


def _serve_picture(name: str) -> Response:
    return send_from_directory(FOLDER / "images", name, mimetype="image/webp", max_age=_PICTURE_AGE_S)


add("/manual", "manual_without_slash", _redirect_to_section)
add("/manual/", "manual", _redirect_to_section)
add("/manual/<name>", "manual_page", _show_page)
add("/manual/images/<name>", "manual_picture", _serve_picture)
