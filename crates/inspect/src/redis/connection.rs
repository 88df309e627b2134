//! A connection to one node. Unlike that of the `redis` crate, its TLS handshake has a timeout, takes client certificates with OpenSSL,
//! and can verify another name than the address.

use std::env;
use std::io::{self, Read, Write};
use std::net::{TcpStream, ToSocketAddrs};
use std::path::{Path, PathBuf};
use std::time::Duration;

use openssl::ssl::{HandshakeError, SslConnector, SslFiletype, SslMethod, SslVerifyMode};
use redis::{Cmd, ConnectionAddr, ConnectionInfo, FromRedisValue, IntoConnectionInfo, Parser, RedisResult, Value, cmd};

use crate::Error;

/// Where macOS and Alpine, Debian, Red Hat and SUSE keep their certificate authorities.
const SYSTEM_BUNDLES: [&str; 4] = [
    "/etc/ssl/cert.pem",
    "/etc/ssl/certs/ca-certificates.crt",
    "/etc/pki/tls/certs/ca-bundle.crt",
    "/etc/ssl/ca-bundle.pem",
];

/// PEM files, as for `redis-cli`.
#[derive(Clone, Default)]
#[non_exhaustive]
pub struct Certificates {
    /// Trusted besides the system's authorities.
    pub authority: Option<PathBuf>,
    /// The client's certificate and private key.
    pub client: Option<(PathBuf, PathBuf)>,
}

trait Stream: Read + Write {}
impl<T: Read + Write> Stream for T {}

pub struct Connection {
    stream: Box<dyn Stream>,
    parser: Parser,
}

/// The seed's address, and the credentials for every node.
pub struct Connector {
    seed: ConnectionInfo,
    password: Option<String>,
    tls: Option<SslConnector>,
    timeout: Duration,
}

impl Connector {
    pub fn new(
        url: &str,
        password: Option<&str>,
        certificates: &Certificates,
        timeout: Duration,
    ) -> Result<Self, Error> {
        let secure = url.strip_prefix("rediss://").or_else(|| url.strip_prefix("valkeys://"));
        let is_insecure = url.ends_with("#insecure");
        // What follows an unescaped `#` or `?` in a password would be dropped, and its start taken for a port.
        if url.rsplit_once('@').is_some_and(|(login, _)| login.contains(['#', '?'])) && !url.contains("unix://") {
            return Err(Error::InvalidUrl);
        }
        let plain = secure.map_or_else(|| url.into(), |rest| format!("redis://{rest}"));
        let seed = plain.into_connection_info().map_err(|_| Error::InvalidUrl)?;
        if seed.redis_settings().db() < 0 {
            return Err(Error::InvalidUrl);
        }
        let password = seed.redis_settings().password().or(password).map(String::from);
        Ok(Self { seed, password, tls: secure.map(|_| tls(certificates, is_insecure)).transpose()?, timeout })
    }

    pub fn database(&self) -> u64 {
        self.seed.redis_settings().db().unsigned_abs()
    }

    pub fn seed(&self) -> RedisResult<Connection> {
        match self.seed.addr() {
            ConnectionAddr::Tcp(host, port) => self.open(host, *port, host),
            #[cfg(unix)]
            ConnectionAddr::Unix(path) => {
                let stream = std::os::unix::net::UnixStream::connect(path)?;
                stream.set_read_timeout(Some(self.timeout))?;
                self.log_in(Box::new(stream))
            }
            _ => Err(io::Error::from(io::ErrorKind::Unsupported).into()),
        }
    }

    /// The certificate must name the announced hostname or, without one, the seed's. The node's IP address also passes.
    pub fn node(&self, address: &str, announced: Option<&str>) -> RedisResult<Connection> {
        let (host, port) = address.rsplit_once(':').unwrap_or_default();
        let port = port.parse().unwrap_or(0);
        let seed = if let ConnectionAddr::Tcp(seed, _) = self.seed.addr() { seed } else { host };
        match self.open(host, port, announced.unwrap_or(seed)) {
            Err(error) if self.tls.is_some() && !error.is_timeout() => self.open(host, port, host).or(Err(error)),
            result => result,
        }
    }

    fn open(&self, host: &str, port: u16, name: &str) -> RedisResult<Connection> {
        let none = Err(io::ErrorKind::AddrNotAvailable.into());
        let connect =
            |stream: io::Result<_>, address| stream.or_else(|_| TcpStream::connect_timeout(&address, self.timeout));
        let stream = (host, port).to_socket_addrs()?.fold(none, connect)?;
        stream.set_read_timeout(Some(self.timeout))?;
        stream.set_write_timeout(Some(self.timeout))?;
        stream.set_nodelay(true)?;
        let Some(tls) = &self.tls else { return self.log_in(Box::new(stream)) };
        let stream = tls.connect(name, stream).map_err(|error| match error {
            HandshakeError::WouldBlock(_) => io::Error::new(io::ErrorKind::TimedOut, "TLS handshake timed out"),
            HandshakeError::Failure(stream) if stream.ssl().verify_result().as_raw() != 0 => {
                io::Error::other(format!("TLS certificate for {name}: {}", stream.ssl().verify_result()))
            }
            other => io::Error::other(other.to_string()),
        })?;
        self.log_in(Box::new(stream))
    }

    fn log_in(&self, stream: Box<dyn Stream>) -> RedisResult<Connection> {
        let mut connection = Connection { stream, parser: Parser::new() };
        if let Some(password) = &self.password {
            let login = connection.query::<()>(cmd("AUTH").arg(self.seed.redis_settings().username()).arg(password));
            // A server's reply can quote the arguments.
            login.map_err(|error| if error.is_io_error() { error } else { io::Error::other("AUTH failed").into() })?;
        }
        if self.database() != 0 {
            let selected = connection.query::<()>(cmd("SELECT").arg(self.database()));
            selected.map_err(|error| io::Error::other(format!("SELECT {}: {error}", self.database())))?;
        }
        Ok(connection)
    }
}

fn tls(certificates: &Certificates, is_insecure: bool) -> Result<SslConnector, Error> {
    let failed = |path: &PathBuf, error: openssl::error::ErrorStack| {
        let reason = error.errors().iter().find_map(openssl::error::Error::reason).unwrap_or_default();
        Error::Connection(format!("{}: {reason}", path.display()))
    };
    let mut builder =
        SslConnector::builder(SslMethod::tls_client()).map_err(|error| Error::Connection(error.to_string()))?;
    let is_configured = ["SSL_CERT_FILE", "SSL_CERT_DIR"].iter().any(|name| env::var_os(name).is_some());
    if let Some(path) = system_bundle(openssl::version::dir(), &SYSTEM_BUNDLES).filter(|_| !is_configured) {
        // An unreadable bundle only matters if `--cacert` does not verify the server, which then is the error.
        builder.set_ca_file(path).ok();
    }
    if let Some(path) = &certificates.authority {
        builder.set_ca_file(path).map_err(|error| failed(path, error))?;
    }
    if let Some((certificate, key)) = &certificates.client {
        builder.set_certificate_chain_file(certificate).map_err(|error| failed(certificate, error))?;
        builder.set_private_key_file(key, SslFiletype::PEM).map_err(|error| failed(key, error))?;
    }
    if is_insecure {
        builder.set_verify(SslVerifyMode::NONE);
    }
    Ok(builder.build())
}

/// The first bundle that exists, unless OpenSSL has its own. A statically linked OpenSSL looks in a directory of the machine that built
/// it, which `build_setting` names as `OPENSSLDIR: "…"`.
fn system_bundle<'a>(build_setting: &str, bundles: &[&'a str]) -> Option<&'a str> {
    let has_own = build_setting.split('"').nth(1).is_some_and(|folder| Path::new(folder).join("cert.pem").is_file());
    bundles.iter().copied().find(|path| !has_own && Path::new(path).is_file())
}

impl Connection {
    pub fn query<T: FromRedisValue>(&mut self, command: &Cmd) -> RedisResult<T> {
        Ok(self.pipeline(std::slice::from_ref(command))?.remove(0))
    }

    /// All replies, or the first error.
    pub fn pipeline<T: FromRedisValue>(&mut self, commands: &[Cmd]) -> RedisResult<Vec<T>> {
        self.stream.write_all(&commands.iter().flat_map(Cmd::get_packed_command).collect::<Vec<_>>())?;
        let replies: Vec<Value> =
            commands.iter().map(|_| self.parser.parse_value(&mut self.stream)).collect::<Result<_, _>>()?;
        replies.into_iter().map(|reply| Ok(redis::from_redis_value(reply.extract_error()?)?)).collect()
    }
}

#[cfg(test)]
mod tests {
    use std::{env, fs, process};

    use super::system_bundle;

    #[test]
    fn the_system_is_probed_only_if_openssl_has_no_authorities() {
        let folder = env::temp_dir().join(format!("copartition-bundle-{}", process::id()));
        let file = folder.join("cert.pem");
        fs::create_dir_all(&folder).and_then(|()| fs::write(&file, "")).unwrap();
        let bundles = ["/missing/cert.pem", file.to_str().unwrap()];
        assert_eq!(system_bundle("OPENSSLDIR: \"/missing\"", &bundles), Some(bundles[1]));
        assert_eq!(system_bundle(&format!("OPENSSLDIR: \"{}\"", folder.display()), &bundles), None);
        fs::remove_dir_all(folder).unwrap();
    }
}
