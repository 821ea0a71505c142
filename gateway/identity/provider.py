"""The OpenID Connect client: authorization code flow with PKCE, state and nonce.

The provider's metadata and keys are cached for an hour; the keys are also reloaded if it signs with a new
one.
"""

import ssl
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from threading import BoundedSemaphore
from typing import Any

import structlog
from authlib.integrations.base_client import (
    BaseApp,
    FrameworkIntegration,
    OAuth2Mixin,
    OAuthError,
    OpenIDMixin,
)
from authlib.integrations.requests_client import OAuth2Session
from authlib.oauth2.claims import ClaimsOption
from joserfc.errors import JoseError
from joserfc.jwk import KeySetSerialization
from requests import RequestException
from requests.adapters import HTTPAdapter

from gateway.http.refusals import IdentityNotVerified, NoFreshSignIn, ProviderUnavailable
from gateway.identity.factors import has_two_factors
from gateway.identity.settings import ProviderSettings
from gateway.identity.ticket import Identity, Ticket

log = structlog.get_logger()

# For connecting and for each answer.
_TIMEOUTS_S = (2.0, 4.0)
# How long others wait for a thread of those that may wait for the provider.
_SLOT_WAIT_S = 0.5
_CLOCKS_DIFFER_S = 60
_KEPT_S = 3600.0
# Signatures that only the provider can make; with the others, whoever knows the client's secret could.
_ALGORITHMS = ("RS256", "RS384", "RS512", "PS256", "PS384", "PS512", "ES256", "ES384", "ES512", "EdDSA")
_ENDPOINTS = ("authorization_endpoint", "token_endpoint", "jwks_uri")
_USERINFO = "userinfo_endpoint"
# RFC 6749, 5.2; Keycloak answers the second to a wrong secret.
_WRONG_CLIENT = ("invalid_client", "unauthorized_client")
_BASIC, _IN_BODY = "client_secret_basic", "client_secret_post"


class InvalidMetadataError(ValueError):
    """The provider's discovery metadata is unusable; the message says why."""


class IdentityProvider:
    """Redirects users to the provider, and verifies its responses.

    At most `slots` threads wait for the provider, so that password sign-ins still work when it is slow.
    """

    def __init__(
        self,
        settings: ProviderSettings,
        *,
        slots: int = 1,
        monotonic: Callable[[], float] = time.monotonic,
    ) -> None:
        self.name = settings.name
        self._client = _OidcClient(settings, monotonic)
        self._slots = BoundedSemaphore(slots)

    def begin(self, redirect_uri: str, *, reauthenticate: bool = False) -> tuple[str, Ticket]:
        """Return the provider's sign-in URL, and the ticket that its response must match.

        With `reauthenticate`, the user's session at the provider is not enough. Raises: ProviderUnavailable.
        """
        options = {"prompt": "login", "max_age": "0"} if reauthenticate else {}
        with self._reserve_slot():
            begun = self._client.create_authorization_url(redirect_uri, **options)
        ticket = Ticket(
            state=begun["state"],
            nonce=begun["nonce"],
            verifier=begun["code_verifier"],
            redirect_uri=redirect_uri,
            authenticated_after=time.time() - _CLOCKS_DIFFER_S if reauthenticate else 0,
        )
        return begun["url"], ticket

    def identify(self, ticket: Ticket, code: str) -> Identity:
        """Exchange a code for the verified identity.

        Raises: ProviderUnavailable, IdentityNotVerified, NoFreshSignIn.
        """
        with self._reserve_slot():
            token = self._client.fetch_access_token(
                ticket.redirect_uri, code=code, code_verifier=ticket.verifier
            )
            claims = self._client.verify_claims(token, nonce=ticket.nonce)
            if (claims.get("auth_time") or 0) < ticket.authenticated_after:
                raise NoFreshSignIn
            name = _find_name(claims) or self._client.fetch_name(token, subject=claims["sub"])
        return Identity(
            issuer=claims["iss"],
            subject=claims["sub"],
            name=name or claims["sub"],
            second_factor=has_two_factors(claims),
        )

    def problem(self) -> str:
        """Return why the provider cannot be used, or an empty string.

        The check sends the provider a code that it never issued. The kind of refusal shows whether the
        provider accepts our client id and secret.
        """
        try:
            self._client.fetch_jwk_set()
            self._client.fetch_access_token("https://localhost/", code="none", code_verifier="0" * 43)
        except OAuthError as error:
            if error.error in _WRONG_CLIENT:
                return f"it refuses the client's id or secret ({error.error})"
        except InvalidMetadataError as error:
            return str(error)
        except (RequestException, ValueError) as error:
            return f"it answers {type(error).__name__}"
        return ""

    @contextmanager
    def _reserve_slot(self) -> Iterator[None]:
        """Limit concurrent requests to the provider, and convert their errors to refusals."""
        if not self._slots.acquire(timeout=_SLOT_WAIT_S):
            raise ProviderUnavailable
        try:
            yield
        except (OAuthError, JoseError) as error:
            # The code, such as invalid_client, is for the administrator; the description may name a person.
            log.warning("identity_provider.not_verified", error=type(error).__name__, code=error.error)
            raise IdentityNotVerified from error
        except (RequestException, ValueError) as error:
            reason = str(error) if isinstance(error, InvalidMetadataError) else ""
            log.warning("identity_provider.unavailable", error=type(error).__name__, reason=reason)
            raise ProviderUnavailable from error
        finally:
            self._slots.release()


class _Session(OAuth2Session):
    """An HTTP session that trusts the system's CAs and SSL_CERT_FILE, and follows no redirects."""

    def __init__(self, *arguments: Any, **options: Any) -> None:
        super().__init__(*arguments, **options)
        self.default_timeout = _TIMEOUTS_S
        self.max_redirects = 0
        self.mount("https://", _TlsAdapter())


class _TlsAdapter(HTTPAdapter):
    def init_poolmanager(self, *arguments: Any, **options: Any) -> None:
        super().init_poolmanager(*arguments, **options, ssl_context=ssl.create_default_context())


class _OidcClient(OAuth2Mixin, OpenIDMixin, BaseApp):
    """Authlib's OpenID Connect client, with validated and cached provider metadata."""

    client_cls = _Session

    def __init__(self, settings: ProviderSettings, monotonic: Callable[[], float]) -> None:
        self._settings = settings
        self._monotonic = monotonic
        self._until = 0.0
        self._metadata_url = f"{settings.issuer.rstrip('/')}/.well-known/openid-configuration"
        super().__init__(
            framework=FrameworkIntegration("provider"),
            client_id=settings.client_id,
            client_secret=settings.client_secret,
            # Without leeway, tokens that last a minute can be used too.
            client_kwargs={"scope": "openid profile", "code_challenge_method": "S256", "leeway": 0},
        )
        self.server_metadata: dict[str, Any] = {}

    def load_server_metadata(self) -> dict[str, Any]:
        """Return the metadata of the provider. Raises: RequestException, ValueError."""
        if not self.server_metadata or self._until < self._monotonic():
            with self.client_cls(**self.client_kwargs) as session:
                answer = session.request("GET", self._metadata_url, withhold_token=True)
            answer.raise_for_status()
            self.server_metadata = self._validate_metadata(answer.json())
            self._until = self._monotonic() + _KEPT_S
        return self.server_metadata

    def fetch_jwk_set(self, force: bool = False) -> KeySetSerialization:  # noqa: FBT001, FBT002 - Authlib's
        """Return the provider's keys. Raises: RequestException, ValueError."""
        found: Any = super().fetch_jwk_set(force)
        if not isinstance(found, dict) or not isinstance(found.get("keys"), list) or not found["keys"]:
            self.server_metadata.pop("jwks", None)
            raise InvalidMetadataError("it has no keys")
        return KeySetSerialization(keys=found["keys"])

    def verify_claims(self, token: dict[str, Any], *, nonce: str) -> dict[str, Any]:
        """Verify a token and return the provider's claims about the user.

        Raises: OAuthError, JoseError, RequestException, ValueError.
        """
        metadata = self.load_server_metadata()
        expected: dict[str, ClaimsOption] = {
            "iss": {"essential": True, "value": metadata["issuer"]},
            "aud": {"essential": True, "value": self._settings.client_id},
        }
        claims = self.parse_id_token(token, nonce, claims_options=expected, leeway=_CLOCKS_DIFFER_S)
        if claims is None:
            raise OAuthError("no_id_token")
        return dict(claims)

    def fetch_name(self, token: dict[str, Any], *, subject: str) -> str:
        """Ask for a user's name, which a provider may leave out of its token (OpenID Connect Core, 5.4)."""
        claims = self.userinfo(token=token) if _USERINFO in self.load_server_metadata() else {}
        # An answer about anybody but the token's `subject` must not be used.
        return _find_name(claims) if claims.get("sub") == subject else ""

    def _validate_metadata(self, metadata: Any) -> dict[str, Any]:
        if not isinstance(metadata, dict) or not _is_same_issuer(
            metadata.get("issuer"), self._settings.issuer
        ):
            raise InvalidMetadataError("its metadata is that of another issuer")
        # Authlib takes everything else for settings of its own.
        endpoints = {name: metadata.get(name) for name in (*_ENDPOINTS, *({_USERINFO} & metadata.keys()))}
        if unsafe := [name for name, url in endpoints.items() if not self._settings.accepts(url)]:
            raise InvalidMetadataError(f"{', '.join(unsafe)}: missing, or not over TLS")
        offered = metadata.get("id_token_signing_alg_values_supported") or ["RS256"]
        methods = metadata.get("token_endpoint_auth_methods_supported") or [_BASIC]
        return endpoints | {
            "issuer": metadata["issuer"],
            "id_token_signing_alg_values_supported": [each for each in offered if each in _ALGORITHMS],
            "token_endpoint_auth_method": _BASIC if _BASIC in methods else _IN_BODY,
        }


def _find_name(claims: dict[str, Any]) -> str:
    return str(claims.get("name") or claims.get("preferred_username") or "")


def _is_same_issuer(issuer: object, configured: str) -> bool:
    return isinstance(issuer, str) and issuer.rstrip("/") == configured.rstrip("/")
