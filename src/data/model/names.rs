//! What the name of a column says of it. Whole words decide: `country_code` is no count, and `account` is none either.

use alloc::{string::String, vec::Vec};

/// Names of columns that have the key of a record.
const KEYS: &[&str] = &["key", "keyname", "rowkey", "kunci", "clave", "chave", "clé", "schlüssel"];
/// Words that say that a column tells things apart.
const IDS: &[&str] = &["id", "ids", "uuid", "guid"];
/// Words for the number of records, in the languages of many spreadsheets.
#[rustfmt::skip]
const RECORD_COUNTS: &[&str] = &[
    "count", "counts", "cnt", "freq", "freqs", "records", "rows", "events", "messages", "msgs", "occurrences",
    "pesan", "anzahl", "häufigkeit", "nombre", "effectif", "jumlah", "banyak", "frekuensi", "conteo", "recuento",
    "contagem", "conteggio", "aantal", "antal", "liczba", "sayı", "число", "件数", "计数", "개수",
];
/// Words for other things that were counted, each of which may be a record.
#[rustfmt::skip]
const ITEM_COUNTS: &[&str] = &[
    "counter", "len", "frequency", "requests", "hits", "qty", "quantity", "orders", "transactions", "txns", "calls",
    "clicks", "views", "visits", "trades", "reqs", "writes", "transaksi", "menge", "quantité", "fréquence",
    "cantidad", "frecuencia", "quantidade", "quantità", "frequenza", "ilość", "adet", "количество", "数量", "數量",
];
const COUNTS: &[&[&str]] = &[RECORD_COUNTS, ITEM_COUNTS];
/// Words for what was weighed.
const WEIGHTS: &[&str] =
    &["weight", "weights", "share", "anteil", "gewicht", "poids", "part", "bobot", "porsi", "peso"];
/// Words that say so where no other word stands beside them.
const SUMS: &[&str] = &[
    "n", "num", "total", "sum", "number", "volume", "traffic", "load", "size", "numero", "número", "gesamt", "summe",
    "totale",
];
#[rustfmt::skip]
const TIMES: &[&str] = &[
    "timestamp", "ts", "time", "date", "datetime", "day", "month", "year", "hour", "minute", "created", "updated",
    "epoch", "tanggal", "waktu", "tahun", "bulan", "datum", "fecha",
];
/// Words for the position of a row.
#[rustfmt::skip]
const INDEXES: &[&str] = &[
    "partition", "partitions", "offset", "offsets", "index", "idx", "seq", "sequence", "lsn", "rank",
];
/// Words for values that need not be quantities even if they are numbers.
#[rustfmt::skip]
const CODES: &[&str] = &[
    "tstype", "broker", "leader", "replica", "code", "zip", "postal", "postcode", "phone", "port", "version",
    "schema", "encoding", "compression", "topic", "slot", "node", "shard", "data",
];
#[rustfmt::skip]
const MEASURES: &[&str] = &[
    "lat", "lon", "latitude", "longitude", "price", "cost", "amount", "fee", "balance", "score", "rating", "age",
    "lag", "latency", "duration", "ttl", "percentile", "min", "max", "avg", "mean", "median", "bytes", "length",
    "size", "harga", "biaya", "umur", "usia", "preis", "betrag", "alter", "prix", "montant", "âge", "precio",
    "importe", "edad", "preço", "idade", "prezzo",
];
/// Words for what a record has beside its key. None of them is a weight.
const OTHERS: &[&[&str]] = &[TIMES, INDEXES, CODES, MEASURES];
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
    let is_count = COUNTS.iter().any(|list| any(list));
    let is_unrelated =
        |word: &String| has(IDS, word) || has_any(OTHERS, word) && !has(PERIODS, word) && !has(QUALIFIERS, word);
    let is_volume = any(RATES)
        || any(PERIODS) && (is_count || any(&["per", "bytes"]))
        || any(&["avg", "mean", "peak"]) && is_count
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
        && !words(name).iter().any(|word| has_any(COUNTS, word) && !has(&["qty", "quantity"], word))
}

/// Whether a name says only that its values are sums, as that of an order's price does.
pub(crate) fn is_sum(name: &str) -> bool {
    matches!(&words(name)[..], [word] if has(&["total", "totale", "sum", "summe", "gesamt"], word))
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

/// Whether a field of a change event is not part of the changed row: its old values, or its source.
pub(crate) fn is_beside_change<'a>(path: &str, mut all: impl Iterator<Item = &'a str>) -> bool {
    let is_in = |path: &str, outers: &[&str]| path.rsplit('.').skip(1).any(|outer| has(outers, outer));
    is_in(path, &["before", "old", "source"]) && all.any(|other| is_in(other, &["after", "data"]))
}

/// Whether a whole name means the number of records, as `count`, `COUNT(*)` and `msgs_per_day` do, but not `passenger_count`.
pub(crate) fn counts_records(name: &str) -> bool {
    let words = words(name);
    let is_filler = |word: &String| {
        let nouns = ["record", "row", "event", "message", "msg", "doc", "of", "per", "star"];
        has_any(&[SUMS, PERIODS, &nouns], word) || word.bytes().all(|byte| byte.is_ascii_digit())
    };
    let is_count = |word: &String| has(RECORD_COUNTS, word);
    let is_whole = words.iter().any(is_count) && words.iter().all(|word| is_count(word) || is_filler(word));
    is_count_function(name) || words == ["n"] || !name.contains('.') && is_whole
}

fn is_count_function(name: &str) -> bool {
    name.trim_start().get(..6).is_some_and(|start| start.eq_ignore_ascii_case("count("))
}

/// What a name says about the kind of its column, in the order of their worth as a key.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Hint {
    Id,
    Entity,
    Group,
    Code,
    None,
    Category,
    Measure,
    Index,
    Time,
}

impl Hint {
    /// The last known word of a path's last field decides: `order_date` is a time, and `price_list_id` an id.
    pub(crate) fn of(path: &str) -> Self {
        let words = words(path.rsplit('.').next().unwrap_or(path));
        let of_word = |word: &String| {
            // Few long words end in "id", as `paid` and `valid` do.
            let is_joined_id =
                word.strip_suffix("id").is_some_and(|noun| noun.len() > 5 || has_any(&[ENTITIES, GROUPS], noun));
            let lists: [(&[&[&str]], Self); 8] = [
                (&[IDS, KEYS], Self::Id),
                (&[TIMES], Self::Time),
                (&[INDEXES], Self::Index),
                (&[MEASURES, RECORD_COUNTS, ITEM_COUNTS, WEIGHTS, SUMS, RATES], Self::Measure),
                (&[VALUES], Self::Category),
                (&[ENTITIES], Self::Entity),
                (&[GROUPS], Self::Group),
                (&[CODES], Self::Code),
            ];
            lists
                .into_iter()
                .find(|(lists, _)| has_any(lists, word))
                .map(|(_, hint)| hint)
                .or(is_joined_id.then_some(Self::Id))
        };
        let mut hints = words.iter().rev().map(of_word);
        match (hints.next().flatten(), hints.find_map(|hint| hint)) {
            _ if is_made_up(path) => Self::None,
            _ if Metadata::of(path) == Some(Metadata::Partition) => Self::Index,
            _ if words.iter().any(|word| word == "per") => Self::Measure,
            // `month_id` numbers a period.
            _ if matches!(&words[..], [.., noun, last] if has(IDS, last) && noun.len() > 2 && has_any(&[TIMES, PERIODS], noun)) => {
                Self::Time
            }
            // Anything has a name.
            _ if words == ["name"] => Self::None,
            _ if words.len() > 1 && has(IDS, &words[0]) => Self::Id,
            // `order_number`, `country_code` and `city_name` stand for their noun.
            (_, Some(noun @ (Self::Entity | Self::Group)))
                if words.last().is_some_and(|last| has(&["number", "num", "code", "name"], last)) =>
            {
                noun
            }
            (Some(last), _) => last,
            // `created_at` and `price_usd`, but not `user_agent`.
            (None, earlier) => {
                earlier.filter(|hint| matches!(hint, Self::Time | Self::Measure)).map_or(Self::None, |_| Self::Measure)
            }
        }
    }
}

fn has_any(lists: &[&[&str]], word: &str) -> bool {
    lists.iter().any(|list| has(list, word))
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
        let [is_count, is_other] = [COUNTS, OTHERS].map(|lists| lists.iter().any(|list| any(list)));
        if is_made_up(name) || words.is_empty() {
            Self::Unnamed
        } else if is_count_function(name) {
            Self::Count
        } else if words.last().is_some_and(|word| has(KEYS, word))
            || (words.first().is_some_and(|word| has(KEYS, word))
                && !is_other
                && !is_count
                && ![IDS, WEIGHTS, SUMS].into_iter().any(any))
        {
            Self::Key
        } else if all(SUMS) {
            Self::Weight
        } else if is_rate(&words) {
            if is_count && !any(&["avg", "mean", "s", "sec", "second"]) { Self::Count } else { Self::Weight }
        } else if is_other {
            Self::Other
        } else if any(IDS) {
            Self::Id
        } else if is_count {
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
