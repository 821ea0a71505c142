"""Entry point of `python -m ops`, which `./qiaotou` runs."""

from ops.cli import main
from ops.installation import COMMAND

main(prog_name=COMMAND)
