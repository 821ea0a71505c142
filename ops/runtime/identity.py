"""The settings of the district's identity provider, which the gateway is given."""

from collections.abc import Mapping

from gateway.identity.settings import (
    VARIABLES,
    InvalidProviderSettingsError,
    ProviderSettings,
    read_provider_settings,
)
from gateway.settings import GatewaySettings
from ops.errors import OperatorError


def read_provider_variables(environ: Mapping[str, str], *, mode: str) -> dict[str, str]:
    """Return the variables of the provider. Raises: OperatorError if one is missing or invalid."""
    variables = {name: environ[name] for name in VARIABLES if environ.get(name)}
    read_provider(variables | {"QIAOTOU_MODE": mode})
    return variables


def read_provider(environ: Mapping[str, str]) -> ProviderSettings | None:
    """Return the provider that a gateway with this environment uses, if any. Raises: OperatorError."""
    try:
        return read_provider_settings(GatewaySettings.from_env(environ))
    except InvalidProviderSettingsError as error:
        raise OperatorError(f"{error}. See docs/operator/sign-in.md.") from error
