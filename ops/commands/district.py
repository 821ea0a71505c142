"""`./qiaotou district`: names the district of a cell."""

from pathlib import Path

import click

from chassis.refusal import Invalid
from contracts.envelope import uuid7
from contracts.registry.commands.district import NameDistrict
from ops.admin.district import DistrictAdmin
from ops.commands.common import cell_option, require_cell
from ops.errors import OperatorError
from ops.runtime.mode import PRODUCTION
from ops.servers.servers import Servers
from services.registry.places.district.district import build_district_place


def build_name_command(code: str, name_zh: str, name_en: str = "") -> NameDistrict:
    """Return the command that names the district. Raises: OperatorError."""
    try:
        place = build_district_place(
            NameDistrict(command_id=uuid7(), code=code, name_zh=name_zh, name_en=name_en)
        )
    except Invalid as error:
        raise OperatorError(f"The district cannot be named so: {error.detail}.") from error
    return NameDistrict(command_id=uuid7(), code=place.code, name_zh=place.name_zh, name_en=place.name_en)


@click.command("district")
@cell_option
@click.option("--code", required=True, help="The six digits of the district's 行政区划代码.")
@click.option("--name", required=True, help="The district's name in Chinese.")
@click.option("--name-en", default="", help="Its name in English, by default the Chinese one.")
def district(folder: Path, code: str, name: str, name_en: str) -> None:
    """Name the district of a running production cell."""
    command = build_name_command(code, name, name_en)
    cell = require_cell(folder)
    if cell.mode != PRODUCTION:
        raise OperatorError("A demo consists of invented places. Prepare a district with ./qiaotou init.")
    named = DistrictAdmin(Servers(cell).databases).name(command)
    click.echo(f"The district is {named.name_zh}; new case numbers and signatures carry {named.code}.")
