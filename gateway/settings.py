"""The settings of the gateway, from environment variables."""

from chassis.config import Settings
from contracts.registry.views.outlines import Coordinates
from contracts.retention import parse_media_period

MIB = 1024 * 1024


class GatewaySettings(Settings, frozen=True, kw_only=True):
    """The gateway's own settings, in addition to those of every process.

    `http_bind` is `address:port`. `media_dir` holds the uploads, originals included, and is backed up with
    the database. `file_key` signs links to them, and is the same for every gateway of a cell.
    `trusted_proxies` is the number of proxies that set `X-Forwarded-For`. `live_socket` is where the
    live-changes process accepts connections. `public_url` is the URL that users open, by default the one that
    an administrator has opened.

    `observed` lists the processes' metrics addresses, such as
    `intake=127.0.0.1:9101,rabbitmq=127.0.0.1:15692`. `backup_record` is the file with the time of the last
    backup, and `alerts_record` the file of alerts already e-mailed. `map_…` describe a map service's tiles.
    `verification_files` are those by which WeChat and WeCom check that the domain is the district's.
    `samples_journal` is a file that exists while a demo loads its sample data.
    `external_backup` says how a database server of the operator's own is backed up.
    `trial` is set in a trial copy, which sends nothing and says so on every page.
    `metrics_dir` is a local folder for the workers' metrics, by default `media_dir`. `hosts_file` lists the
    hosts of a cell that has several.
    Graphs and alerts come from `prometheus_url` if the operator has set it, otherwise from `own_prometheus`.
    `media_days` is how long the media of archived cases are kept; 0 keeps them permanently.
    For `oidc_…` see `gateway.identity.settings`, for `desk_…` `gateway.auth.desk_rules`, and for `speech_…`
    `gateway.speech.settings`.
    """

    http_bind: str = "127.0.0.1:8080"
    media_dir: str = "var/media"
    metrics_dir: str = ""
    hosts_file: str = ""
    media_days: int = 0
    file_key: str = ""
    # They encrypt pending commands: `1:<64 hex>,2:<64 hex>`, the same for every gateway of a cell.
    pending_keys: str = ""
    session_hours: int = 12
    desk_idle_minutes: int = 30
    desk_networks: str = ""
    desk_network_roles: str = ""
    login_rate: str = "300 per minute"
    trusted_proxies: int = 0
    workers: int = 2
    threads: int = 16
    live_socket: str = ""
    public_url: str = ""
    observed: str = ""
    # `off` where the operator does without it.
    prometheus: str = ""
    prometheus_url: str = ""
    own_prometheus: str = ""
    backup_record: str = ""
    external_backup: str = ""
    alerts_record: str = ""
    # The folder in which the watchdog records its restarts.
    hangs_folder: str = ""
    # `off` where this machine cannot reach `public_url`.
    public_check: str = "on"
    heartbeat_url: str = ""
    # The file with the certificate that the broker shows to departments.
    broker_certificate: str = ""
    samples_journal: str = ""
    trial: bool = False
    map_tiles: str = ""
    map_coordinates: Coordinates = Coordinates.WGS_84
    map_credit: str = ""
    map_key: str = ""
    map_subdomains: str = "a,b,c"
    map_last_zoom: int = 19
    verification_files: str = ""
    oidc_issuer: str = ""
    oidc_client_id: str = ""
    oidc_client_secret: str = ""
    oidc_name: str = ""
    speech_url: str = ""
    speech_model: str = ""
    speech_key: str = ""

    def __post_init__(self) -> None:
        """Check the period for media. Raises: ValueError."""
        parse_media_period(self.media_days)

    @property
    def secure_cookies(self) -> bool:
        """Return whether cookies are only sent over TLS, as they are in production."""
        return self.mode == "production"
