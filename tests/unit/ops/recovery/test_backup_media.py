"""Which files of the media folder a backup holds."""

import tarfile
from pathlib import Path

from ops.recovery.backup import pack_media


def test_a_backup_leaves_out_the_gateways_metrics_and_unfinished_uploads(tmp_path: Path) -> None:
    media = tmp_path / "media"
    for name in ("originals", "incoming", ".metrics-8480", ".metrics-8480-2"):
        (media / name).mkdir(parents=True)
        (media / name / "file").touch()
    pack_media(media, tmp_path / "media.tar")
    with tarfile.open(tmp_path / "media.tar") as tar:
        assert tar.getnames() == ["originals/file"]
