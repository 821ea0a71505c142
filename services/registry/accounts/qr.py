"""QR codes as images for web pages. Pure."""

import segno


def picture_of(text: str) -> str:
    """Return the QR code of a text as a data URL."""
    return segno.make_qr(text).svg_data_uri(border=2)
