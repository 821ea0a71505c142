"""The memory that the largest photos need, each measured in a process of its own."""

import subprocess
import sys
from pathlib import Path

import pytest
from PIL import Image

pytestmark = pytest.mark.extended

MOST_MEMORY_KB = 200 * 1024
# One thread for each request. `ru_maxrss` would begin with the memory of the parent.
RENDERING = """
import sys
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from gateway.media.inspection import JPEG
from gateway.media.rendering import MediaRenderer

photo, times = Path(sys.argv[1]), int(sys.argv[2])
folders = [photo.parent / str(number) for number in range(times)]
for folder in folders:
    folder.mkdir()
with ThreadPoolExecutor(times) as requests:
    shown = requests.map(lambda folder: MediaRenderer(None).render(photo, JPEG, folder=folder), folders)
made = list(shown)[0]
status = Path("/proc/self/status").read_text()
print(made.width, made.height, status.split("VmHWM:")[1].split()[0])
"""


@pytest.mark.parametrize(("progressive", "times"), [(False, 12), (True, 1)])
def test_photos_of_64_megapixels_are_shown_at_1600_pixels_with_little_memory(
    tmp_path: Path, *, progressive: bool, times: int
) -> None:
    photo = tmp_path / "photo.jpg"
    Image.new("RGB", (9248, 6936), (90, 120, 30)).save(photo, quality=50, progressive=progressive)
    printed = subprocess.run(
        [sys.executable, "-c", RENDERING, str(photo), str(times)], check=True, capture_output=True, text=True
    ).stdout
    width, height, peak_kb = map(int, printed.split())
    assert (width, height) == (1600, 1200)
    assert peak_kb < MOST_MEMORY_KB
