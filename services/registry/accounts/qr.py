"""QR codes as images for web pages. Pure."""

import segno


def render_qr_code(text: str) -> str:
    """Return the QR code of a text as a data URL."""
    return segno.make_qr(text).svg_data_uri(border=2)
