"""Small test videos, created by ffmpeg."""

import subprocess
from pathlib import Path

from ops.servers import debian

LOCATION = "+37.8702+112.5503/"
_PICTURE = "testsrc=size={width}x{height}:rate={rate}:duration={seconds}"


def a_video(
    folder: Path,
    name: str = "video.mp4",
    *,
    picture: tuple[str, ...] | None = ("libx264", "-preset", "ultrafast", "-pix_fmt", "yuv420p"),
    sound: str | None = "aac",
    size: tuple[int, int] = (320, 240),
    seconds: float = 2,
    rate: int = 10,
    more: tuple[str, ...] = (),
    metadata: dict[str, str] | None = None,
) -> Path:
    """Create a video of a test picture and a tone; `more` are arguments of ffmpeg."""
    debian.install_for_tests()
    width, height = size
    command = ["ffmpeg", "-nostdin", "-v", "error", "-y"]
    if picture is not None:
        pattern = _PICTURE.format(width=width, height=height, rate=rate, seconds=seconds)
        command += ["-f", "lavfi", "-i", pattern]
    if sound is not None:
        command += ["-f", "lavfi", "-i", f"sine=duration={seconds}"]
    if picture is not None:
        command += ["-c:v", *picture]
    if sound is not None:
        command += ["-c:a", sound]
    for key, value in (metadata or {}).items():
        command += ["-metadata", f"{key}={value}"]
    video = folder / name
    subprocess.run([*command, *more, str(video)], check=True, capture_output=True, timeout=120)
    return video


def a_video_with_location(folder: Path, name: str = "where.mp4") -> Path:
    """Create a video with location, time and title, as phones do.

    An MP4 has its location in `loci`, a MOV in the atom that begins with the copyright sign.
    """
    metadata = {"location": LOCATION, "creation_time": "2026-03-02T11:30:00Z", "title": "canary-title"}
    return a_video(folder, name, metadata=metadata)


def an_iphone_video(folder: Path, name: str = "iphone.mov") -> Path:
    """Create a video with its location under Apple's own key."""
    metadata = {
        "com.apple.quicktime.location.ISO6709": LOCATION,
        "com.apple.quicktime.make": "canary-camera",
        "creation_time": "2026-03-02T11:30:00Z",
    }
    return a_video(folder, name, metadata=metadata, more=("-movflags", "use_metadata_tags"))
