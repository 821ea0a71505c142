"""Serves the user manual. It asks no service, so it can be read while they are down."""

from http import HTTPStatus

from flask import Response, render_template, request, send_from_directory

from gateway.manual.pages import CHINESE_INDEX, ENGLISH_INDEX, FOLDER, load_page
from gateway.manual.screens import section_for
from gateway.site.pages import ADDRESS, add, as_page, request_words
from gateway.site.words import Words

_PICTURE_AGE_S = 3600


def _entrance() -> Response:
    """Lead to the section for `screen` and `roles`, or without them to the index."""
    roles = request.args.get("roles", "").replace(",", " ").split()
    section = section_for(request.args.get("screen", ""), roles=roles, chinese=request_words().is_chinese)
    return Response(status=HTTPStatus.FOUND, headers={"Location": f"{ADDRESS}/manual/{section}"})


def _page(name: str) -> Response:
    page = load_page(name)
    words = Words(chinese=page.is_chinese)
    index = CHINESE_INDEX if page.is_chinese else ENGLISH_INDEX
    return as_page(render_template("manual.html", page=page, index=index, t=words, ADDRESS=ADDRESS), words)


def _picture(name: str) -> Response:
    return send_from_directory(FOLDER / "images", name, mimetype="image/webp", max_age=_PICTURE_AGE_S)


add("/manual", "manual_without_slash", _entrance)
add("/manual/", "manual", _entrance)
add("/manual/<name>", "manual_page", _page)
add("/manual/images/<name>", "manual_picture", _picture)
