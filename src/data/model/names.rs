//! What the name of a column says of it. Whole words decide: `country_code` is no count, and `account` is none either.

use alloc::{string::String, vec::Vec};

/// Names of columns that have the key of a record.
const KEYS: &[&str] = &["key", "keyname", "rowkey", "kunci", "clave", "chave", "clé", "schlüssel"];
/// Words that say that a column tells things apart.
const IDS: &[&str] = &["id", "ids", "uuid", "guid"];
/// Words for what was counted, which gives whole numbers, in the languages of many spreadsheets.
#[rustfmt::skip]
const COUNTS: &[&str] = &[
    "count", "counts", "counter", "cnt", "len", "freq", "freqs", "frequency", "records", "rows", "events", "messages",
    "msgs", "requests", "hits", "occurrences", "qty", "quantity", "orders", "transactions", "txns", "calls", "clicks",
    "views", "visits", "trades", "reqs", "writes", "pesan", "transaksi", "anzahl", "menge", "häufigkeit", "nombre",
    "effectif", "quantité", "fréquence", "jumlah", "banyak", "frekuensi", "cantidad", "conteo", "recuento",
    "frecuencia", "quantidade", "contagem", "conteggio", "quantità", "frequenza", "aantal", "antal", "liczba",
    "ilość", "sayı", "adet", "количество", "число", "件数", "数量", "计数", "數量", "개수",
];
/// Words for what was weighed.
const WEIGHTS: &[&str] =
    &["weight", "weights", "share", "anteil", "gewicht", "poids", "part", "bobot", "porsi", "peso"];
/// Words that say so where no other word stands beside them.
const SUMS: &[&str] = &[
    "n", "num", "total", "sum", "number", "volume", "traffic", "load", "size", "numero", "número", "gesamt", "summe",
    "totale",
];
/// Words for what a record has beside its key: where it stands, when it was written, what it costs. None of them is a weight.
#[rustfmt::skip]
const OTHERS: &[&str] = &[
    "partition", "partitions", "offset", "offsets", "timestamp", "ts", "tstype", "time", "date", "datetime", "day",
    "month", "year", "hour", "minute", "created", "updated", "epoch", "broker", "leader", "replica", "index", "idx",
    "seq", "sequence", "lsn", "code", "zip", "postal", "postcode", "phone", "lat", "lon", "latitude", "longitude",
    "port", "version", "schema", "encoding", "compression", "price", "cost", "amount", "fee", "balance", "score",
    "rating", "age", "lag", "latency", "duration", "ttl", "rank", "percentile", "min", "max", "avg", "mean", "median",
    "bytes", "length", "size", "topic", "slot", "node", "shard", "harga", "biaya", "umur", "usia", "tanggal", "waktu",
    "tahun", "bulan", "preis", "betrag", "datum", "alter", "prix", "montant", "âge", "precio", "importe", "fecha",
    "edad", "preço", "idade", "prezzo", "data",
];
/// Words for the rest of a record.
#[rustfmt::skip]
const VALUES: &[&str] = &[
    "value", "payload", "message", "body", "headers", "header", "val", "op", "operation", "type", "kind", "status",
    "state",
];
/// What people call the columns of files of keys, so that a first row of such words is a header.
#[rustfmt::skip]
const ENTITIES: &[&str] = &[
    "name", "customer", "client", "user", "username", "account", "order", "product", "item", "sku", "symbol",
    "ticker", "shop", "branch", "merchant", "seller", "buyer", "driver", "vehicle", "device", "sensor", "tenant",
    "org", "organization", "company", "session", "host", "service", "email", "pelanggan", "pengguna", "pesanan",
    "produk", "toko", "cabang", "nama", "kunde", "bestellung", "artikel", "produit", "commande", "cliente", "pedido",
    "producto",
];
/// Words for what many of those have in common.
#[rustfmt::skip]
const GROUPS: &[&str] = &[
    "region", "city", "country", "province", "state", "district", "area", "zone", "venue", "store", "department",
    "team", "category", "group", "wilayah", "kota", "negara", "provinsi", "stadt", "land", "ville", "pays", "ciudad",
    "país", "cidade", "região",
];

/// Words for a rate of records.
const RATES: &[&str] = &["rps", "qps", "tps", "eps", "mps", "rpm", "ops", "throughput", "traffic", "volume"];
/// The periods that a volume is measured over.
const PERIODS: &[&str] = &[
    "s", "sec", "second", "min", "minute", "h", "hr", "hour", "d", "day", "week", "month", "year", "hourly", "daily",
    "weekly", "monthly", "detik", "menit", "jam", "hari", "bulan",
];
/// Words that qualify a volume without changing what it measures.
const QUALIFIERS: &[&str] = &["avg", "mean", "max", "peak", "bytes"];

/// Whether a name is a volume over time, such as `msgs_per_day` or `peak_rps`, but not `price_per_day`.
fn is_rate(words: &[String]) -> bool {
    let any = |list: &[&str]| words.iter().any(|word| has(list, word));
    let is_unrelated =
        |word: &String| has(IDS, word) || has(OTHERS, word) && !has(PERIODS, word) && !has(QUALIFIERS, word);
    let is_volume = any(RATES)
        || any(PERIODS) && (any(COUNTS) || any(&["per", "bytes"]))
        || any(&["avg", "mean", "peak"]) && any(COUNTS)
        || any(&["rate", "sec", "s"]) && any(&["msg", "message", "event", "record", "request", "req"]);
    is_volume && !words.iter().any(is_unrelated)
}

/// Whether a text is a column name by its words alone: `customer` and `trip_id` are, `key-1` and `Key West` are not.
pub(crate) fn is_column_name(text: &str) -> bool {
    let words = words(text);
    let is_known = |word: &String| Meaning::of(word).is_known() || has(&["record", "kafka", "redis"], word);
    let is_identifier =
        !text.contains([' ', '-']) && words.last().is_some_and(|word| has(IDS, word) || has(KEYS, word));
    !is_value_like(text) && Meaning::of(text).is_known() && (is_identifier || words.iter().all(is_known))
}

/// Whether a text has characters that are common in keys and rare in column names.
pub(crate) fn is_value_like(text: &str) -> bool {
    text.bytes().any(|byte| byte.is_ascii_digit() || b"@:/{=|".contains(&byte))
}

/// Whether a name counts items, which need not be records.
pub(crate) fn is_quantity(name: &str) -> bool {
    words(name).iter().any(|word| has(&["qty", "quantity", "size", "number", "num"], word))
        && !words(name).iter().any(|word| has(COUNTS, word) && !has(&["qty", "quantity"], word))
}

/// Whether a name is that of a password, token or API key.
pub(crate) fn is_credential(name: &str) -> bool {
    let words = words(name);
    let is_last = |list: &[&str]| words.last().is_some_and(|word| has(list, word));
    is_last(&["password", "passwd", "secret", "token", "apikey"])
        || (is_last(&["key"]) && words.iter().any(|word| has(&["api", "secret", "access", "private"], word)))
}

/// Whether a JSON path leads into a record's value or headers.
pub(crate) fn is_in_payload(path: &str) -> bool {
    path.rsplit('.')
        .skip(1)
        .any(|outer| has(&["value", "payload", "content", "body", "headers"], &outer.to_ascii_lowercase()))
}

fn has(list: &[&str], word: &str) -> bool {
    list.contains(&word)
}

/// The words of a name, in small letters: `partitionID` is `partition` and `id`.
fn words(name: &str) -> Vec<String> {
    let mut words: Vec<String> = Vec::new();
    let (mut inside, mut after_small) = (false, false);
    for char in name.chars() {
        let is_part = char.is_ascii_alphanumeric() || (!char.is_ascii() && !matches!(char, '\u{a0}' | '\u{3000}'));
        let small = small(char);
        if is_part {
            if !inside || (after_small && small != char) {
                words.push(String::new());
            }
            words.last_mut().into_iter().for_each(|word| word.push(small));
        }
        (inside, after_small) = (is_part, char.is_ascii_lowercase());
    }
    words
}

/// The small letter in Latin and Cyrillic, whose words are known here; all of Unicode would be tables of 20 KB.
const fn small(char: char) -> char {
    match char {
        'À'..='Þ' | 'А'..='Я' => match char::from_u32(char as u32 + 32) {
            Some(small) => small,
            None => char,
        },
        _ => char.to_ascii_lowercase(),
    }
}

/// What a column is, by its name.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Meaning {
    /// The file has no name for it, or the engine has made one up.
    Unnamed,
    Key,
    Id,
    Count,
    /// A measure that may have decimals.
    Weight,
    /// Something that records are commonly keyed by, such as a customer.
    Entity,
    /// A group of those, such as a region.
    Group,
    /// Something else about a record, such as its partition.
    Other,
    /// The value of a record, or a part of it.
    Value,
    Unknown,
}

impl Meaning {
    pub(crate) fn of(name: &str) -> Self {
        let words = words(name);
        let any = |list: &[&str]| words.iter().any(|word| has(list, word));
        let all = |list: &[&str]| words.iter().all(|word| has(list, word));
        let function = || name.trim_start().get(..6).is_some_and(|start| start.eq_ignore_ascii_case("count("));
        if is_made_up(name) || words.is_empty() {
            Self::Unnamed
        } else if function() {
            Self::Count
        } else if words.last().is_some_and(|word| has(KEYS, word))
            || (words.first().is_some_and(|word| has(KEYS, word))
                && ![OTHERS, IDS, COUNTS, WEIGHTS, SUMS].into_iter().any(any))
        {
            Self::Key
        } else if all(SUMS) {
            Self::Weight
        } else if is_rate(&words) {
            if any(COUNTS) && !any(&["avg", "mean", "s", "sec", "second"]) { Self::Count } else { Self::Weight }
        } else if any(OTHERS) {
            Self::Other
        } else if any(IDS) {
            Self::Id
        } else if any(COUNTS) {
            Self::Count
        } else if any(WEIGHTS) {
            Self::Weight
        } else if any(VALUES) {
            Self::Value
        } else if any(ENTITIES) {
            Self::Entity
        } else if any(GROUPS) {
            Self::Group
        } else {
            Self::Unknown
        }
    }

    /// Whether a first row with such a word is a header, whatever stands under it.
    pub(crate) const fn is_known(self) -> bool {
        !matches!(self, Self::Unnamed | Self::Unknown)
    }
}

/// What engines call a column that a query gives no name: `_col1`, `_c1`, `EXPR$1`, `f0_`, `KSQL_COL_0`, `?column?`.
fn is_made_up(name: &str) -> bool {
    let digits = |rest: &str| !rest.is_empty() && rest.bytes().all(|byte| byte.is_ascii_digit());
    name == "?column?"
        || name == "(No column name)"
        || ["_col", "_c", "EXPR$", "KSQL_COL_", "Unnamed: "]
            .iter()
            .any(|start| name.strip_prefix(start).is_some_and(digits))
        || name.strip_prefix('f').and_then(|name| name.strip_suffix('_')).is_some_and(digits)
}

/// A column of record metadata.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Metadata {
    Partition,
    Offset,
    Time,
}

impl Metadata {
    /// By the name of the column, in which no word may be about anything else: `partition_count` is none of them.
    pub(crate) fn of(name: &str) -> Option<Self> {
        const BESIDE: &[&str] =
            &["id", "number", "no", "num", "nr", "kafka", "record", "message", "msg", "create", "log", "append", "ms"];
        let words = words(name);
        let is = |list: &[&str]| {
            words.iter().any(|word| has(list, word)) && words.iter().all(|word| has(list, word) || has(BESIDE, word))
        };
        match () {
            () if is(&["partition", "partitions", "partitionid"]) => Some(Self::Partition),
            () if is(&["offset", "offsets"]) => Some(Self::Offset),
            () if is(&["time", "timestamp", "ts"]) => Some(Self::Time),
            () => None,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::{Meaning, Metadata};

    #[test]
    fn a_name_identifies_record_metadata() {
        for (metadata, names) in [
            (Some(Metadata::Partition), "partition Partition partitionID kafka_partition"),
            (Some(Metadata::Offset), "offset Offset record-offset"),
            (Some(Metadata::Time), "CreateTime LogAppendTime ts timestamp"),
            (None, "partition_count partition_key tstype key time_zone id"),
        ] {
            for name in names.split(' ') {
                assert_eq!(Metadata::of(name), metadata, "{name}");
            }
        }
    }

    #[test]
    fn whole_words_say_what_a_column_is() {
        for (meaning, names) in [
            (Meaning::Key, "key KEY message_key recordKey key.payload rowkey record-key partition_key"),
            (Meaning::Id, "id user_id customerId UUID account_id"),
            (
                Meaning::Count,
                "count COUNT(*) count(distinct(user_id)) record_count cnt Anzahl jumlah doc_count 件数 num_records count_1",
            ),
            (Meaning::Weight, "n total weight Gewicht load_share"),
            (
                Meaning::Other,
                "partition partitionID offset ts createdAt.timestamp country_code price key_size partition_count unit-price",
            ),
            (Meaning::Unknown, "discount accounts amountless countryside miscounted total_sales"),
            (Meaning::Entity, "Customer product_name"),
            (Meaning::Group, "region home-city"),
            (Meaning::Unnamed, "_col1 EXPR$0 f0_ ?column? 　"),
        ] {
            for name in names.split(' ') {
                assert_eq!(Meaning::of(name), meaning, "{name}");
            }
        }
    }
}
