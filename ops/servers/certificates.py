"""The cell's own certificate authority, and the check of a server's certificate. All are PEM text."""

import ipaddress
import ssl
import tempfile
from contextlib import suppress
from datetime import UTC, datetime, timedelta
from hashlib import sha256

from cryptography import x509
from cryptography.exceptions import UnsupportedAlgorithm
from cryptography.hazmat.primitives import hashes
from cryptography.hazmat.primitives.asymmetric import ec
from cryptography.hazmat.primitives.serialization import (
    Encoding,
    NoEncryption,
    PrivateFormat,
    load_pem_private_key,
)
from cryptography.x509.oid import ExtendedKeyUsageOID, NameOID

from ops.errors import OperatorError

LIFETIME = timedelta(days=5 * 365)
_BEGINNING = datetime(2020, 1, 1, tzinfo=UTC)
# RFC 5280, 4.1.2.5: no expiry.
_NEVER = datetime(9999, 12, 31, 23, 59, 59, tzinfo=UTC)
_SIGNS_CERTIFICATES = x509.KeyUsage(
    digital_signature=False,
    content_commitment=False,
    key_encipherment=False,
    data_encipherment=False,
    key_agreement=False,
    key_cert_sign=True,
    crl_sign=True,
    encipher_only=False,
    decipher_only=False,
)


class Authority:
    """A certificate authority that is derived from a secret, so that a restored cell has the same one."""

    def __init__(self, secret: str) -> None:
        # 31 bytes are always below the order of the curve.
        number = int.from_bytes(sha256(secret.encode()).digest()[:31])
        self._key = ec.derive_private_key(number, ec.SECP256R1())
        self._id = x509.SubjectKeyIdentifier.from_public_key(self._key.public_key())
        self._name = _build_name(f"Qiaotou broker authority {self._id.digest[:4].hex()}")

    def build_certificate(self) -> str:
        """Return the authority's own certificate, which clients have to trust. It never changes."""
        return self._sign(
            x509.CertificateBuilder(self._name, self._name, self._key.public_key(), 1)
            .not_valid_after(_NEVER)
            .add_extension(x509.BasicConstraints(ca=True, path_length=0), critical=True)
            .add_extension(_SIGNS_CERTIFICATES, critical=True)
            .add_extension(self._id, critical=False)
        )

    def issue(self, host: str, *, now: datetime) -> str:
        """Return a new key, followed by its certificate for a host name or an IP address."""
        key = ec.generate_private_key(ec.SECP256R1())
        issuer = x509.AuthorityKeyIdentifier.from_issuer_subject_key_identifier(self._id)
        certificate = self._sign(
            x509.CertificateBuilder(self._name, _build_name("Qiaotou broker"), key.public_key())
            .serial_number(x509.random_serial_number())
            .not_valid_after(now + LIFETIME)
            .add_extension(x509.SubjectAlternativeName([_build_alternative_name(host)]), critical=False)
            .add_extension(x509.ExtendedKeyUsage([ExtendedKeyUsageOID.SERVER_AUTH]), critical=False)
            .add_extension(issuer, critical=False)
        )
        return key.private_bytes(Encoding.PEM, PrivateFormat.PKCS8, NoEncryption()).decode() + certificate

    def _sign(self, builder: x509.CertificateBuilder) -> str:
        signed = builder.not_valid_before(_BEGINNING).sign(
            self._key, hashes.SHA256(), ecdsa_deterministic=True
        )
        return signed.public_bytes(Encoding.PEM).decode()


def _build_name(text: str) -> x509.Name:
    return x509.Name([x509.NameAttribute(NameOID.COMMON_NAME, text)])


def _build_alternative_name(host: str) -> x509.GeneralName:
    try:
        return x509.IPAddress(ipaddress.ip_address(host))
    except ValueError:
        return x509.DNSName(host)


def read(pem: str) -> list[x509.Certificate]:
    """Return the certificates in a text. Raises: ValueError if it has none."""
    return x509.load_pem_x509_certificates(pem.encode())


def extract_certificates(pem: str) -> str:
    """Return only the certificates of a text. Raises: ValueError if it has none."""
    return "".join(each.public_bytes(Encoding.PEM).decode() for each in read(pem))


def extract_key(file: bytes) -> str:
    """Return only the key of a file. Raises: OperatorError."""
    try:
        key = load_pem_private_key(file, password=None)
    except (ValueError, TypeError, UnsupportedAlgorithm) as error:
        raise OperatorError("Give an RSA or ECDSA key with --key, as PEM without a passphrase.") from error
    return key.private_bytes(Encoding.PEM, PrivateFormat.PKCS8, NoEncryption()).decode()


def check(key_and_chain: str, *, host: str, authorities: str) -> None:
    """Check a certificate by a handshake in memory; without `authorities`, the system's are trusted.

    Raises: OperatorError.
    """
    to_server, to_client = ssl.MemoryBIO(), ssl.MemoryBIO()
    server = _build_server_context(key_and_chain).wrap_bio(to_server, to_client, server_side=True)
    trusting = ssl.create_default_context(cadata=authorities or None)
    client = trusting.wrap_bio(to_client, to_server, server_hostname=host)
    try:
        for side in (client, server, client, server):
            with suppress(ssl.SSLWantReadError):
                side.do_handshake()
        client.do_handshake()
    except ssl.SSLError as error:
        reason = str(getattr(error, "verify_message", error.reason)).rstrip(".")
        raise OperatorError(
            f"Departments would refuse the certificate: {reason}. Give a current one for {host} with its "
            "intermediate certificates, and --authority FILE if its issuer is not a public one."
        ) from error


def _build_server_context(key_and_chain: str) -> ssl.SSLContext:
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    # The ssl module reads keys from files only.
    with tempfile.NamedTemporaryFile(buffering=0) as file:
        file.write(key_and_chain.encode())
        try:
            context.load_cert_chain(file.name, password="")
        except ssl.SSLError as error:
            raise OperatorError(
                "The key does not fit the certificate. Give its own key with --key."
            ) from error
    return context
