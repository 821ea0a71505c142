import gzip
import json
import os
import signal
import subprocess
import sys
from pathlib import Path

from chassis import log_files
from ops import container_init
from ops.cell import REPOSITORY
from ops.ports import pick_free


def start(code: str, log_file: Path) -> subprocess.Popen[bytes]:
    command = container_init.wrap((sys.executable, "-uc", code), log_file)
    return subprocess.Popen(command, cwd=REPOSITORY, stdout=subprocess.PIPE)


def run(code: str, log_file: Path) -> tuple[int, bytes]:
    with start(code, log_file) as process:
        shown = process.communicate(timeout=60)[0]
    return process.returncode, shown


def test_what_a_process_says_is_shown_and_kept_over_restarts(tmp_path: Path) -> None:
    said = "100% 桥头\ncrashed\n".encode()
    for _ in range(2):
        assert run("print('100% 桥头'); exit('crashed')", tmp_path / "intake.log") == (1, said)
    assert (tmp_path / "intake.log").read_bytes() == said * 2


def test_a_process_gets_the_signal_to_stop_and_its_last_words_are_kept(tmp_path: Path) -> None:
    code = "import signal, time; signal.signal(15, lambda *_: exit('stopped')); print(); time.sleep(60)"
    with start(code, tmp_path / "intake.log") as process:
        process.stdout.readline()
        process.terminate()
        process.wait(60)
    assert (tmp_path / "intake.log").read_text() == "\nstopped\n"


def test_a_killed_process_does_not_look_like_a_success(tmp_path: Path) -> None:
    assert run("import os; os.kill(os.getpid(), 9)", tmp_path / "intake.log")[0] == 128 + signal.SIGKILL


def test_a_log_that_cannot_be_written_does_not_stop_the_process(tmp_path: Path) -> None:
    assert run("print(1); print(2)", tmp_path / "gone" / "intake.log") == (0, b"1\n2\n")


def test_a_full_log_is_left_for_the_relay_to_compress(tmp_path: Path) -> None:
    run("for _ in range(11): print('x' * 2**20)", tmp_path / "registry.log")
    log_files.compress(tmp_path)
    (compressed,) = tmp_path.glob("registry-*.log.gz")
    kept = gzip.decompress(compressed.read_bytes()) + (tmp_path / "registry.log").read_bytes()
    assert kept.count(b"\n") == 11


def test_a_frozen_process_is_killed_so_that_the_engine_restarts_it(tmp_path: Path) -> None:
    impatient = (
        "import sys; from ops import container_init as init; from ops.runtime import hangs; "
        "hangs.MAX_IDLE_S, init.ROUND_S = 0.5, 0.2; "
        "init.exit_process(init.run(sys.argv[2:], init.Path(sys.argv[1])))"
    )
    command = [sys.executable, "-c", impatient, tmp_path / "intake.log", "sh", "-c", "kill -STOP $$"]
    environment = os.environ | {"QIAOTOU_METRICS_PORT": str(pick_free())}
    ran = subprocess.run(command, cwd=REPOSITORY, env=environment, check=False, timeout=60)
    assert ran.returncode == 128 + signal.SIGKILL
    assert json.loads((tmp_path / "intake.log").read_text())["event"] == "process.hung"
    assert [each.name for each in container_init.get_hangs_folder(tmp_path).iterdir()] == ["intake"]
