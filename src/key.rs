//! Key serialization: converts a key given as text into the bytes that a producer sends and its partitioner hashes.
//!
//! Select a [`Format`] and call [`Format::bytes`]. For `ByteArraySerializer`, `BytesSerializer` and `ByteBufferSerializer`, give the bytes
//! as [`Format::Hex`] or [`Format::Base64`]. `ListSerializer` keys have no text form; [`list()`] builds their bytes.
//!
//! A null key has no bytes with any serializer, and `VoidSerializer` accepts only null. Such a record has no key.
//!
//! Source: `apache/kafka` 4.0, `clients/…/common/serialization/*Serializer.java`; `tests/vectors/kafka-java/serializers.json`.

use alloc::{borrow::Cow, format, string::String};

pub mod charset;
pub mod encoded;
pub mod float;
pub mod framed;
pub mod list;
pub mod number;
pub mod uuid;

pub(crate) use charset::without_lone_surrogates;
pub use charset::{Charset, has_lone_surrogate, text};
use framed::Payload;
pub use list::list;

/// A key format: the serializer or encoding that converts a key's text into bytes.
///
/// Schema Registry formats hold the schema id. They start with the magic byte 0 and that id in four big-endian bytes.
///
/// The default is [`Format::Text`]. Serialize a key with [`Format::bytes`].
///
/// ```
/// use copartition::key::Format;
///
/// assert_eq!(Format::Text.bytes(b"42").as_deref(), Ok(&b"42"[..]));
/// assert_eq!(Format::Integer.bytes(b"42").as_deref(), Ok(&[0, 0, 0, 42][..]));
/// ```
#[doc(alias = "serializer", alias = "key.serializer")]
#[derive(Clone, Copy, Debug, PartialEq, Eq, Default)]
pub enum Format {
    /// A UTF-8 string: `StringSerializer` with its default encoding. Id: `text`.
    #[default]
    Text,
    /// A UTF-8 string with a trailing line feed, as `echo` writes it. Id: `text-newline`.
    TextNewline,
    /// A UTF-8 string with a trailing space. Id: `text-space`.
    TextSpace,
    /// A JSON string, quoted and escaped as by `JSON.stringify`. Id: `json`.
    Json,
    /// The Schema Registry header, followed by the UTF-8 string without further encoding. The value is the schema id. Id:
    /// `schema-registry`.
    SchemaRegistry(u32),
    /// A 16-bit big-endian integer: `ShortSerializer`. Id: `short`.
    Short,
    /// A 32-bit big-endian integer: `IntegerSerializer`. Id: `integer`.
    Integer,
    /// A 64-bit big-endian integer: `LongSerializer`. Id: `long`.
    Long,
    /// A 32-bit big-endian floating-point number: `FloatSerializer`. Id: `float`.
    Float,
    /// A 64-bit big-endian floating-point number: `DoubleSerializer`. Id: `double`.
    Double,
    /// `true` or `false` as one byte: `BooleanSerializer`. Id: `boolean`.
    Boolean,
    /// A UUID as a lower-case string: `UUIDSerializer`. Id: `uuid`.
    Uuid,
    /// Raw bytes, given as hex digits. Id: `hex`.
    Hex,
    /// Raw bytes, given as base64. Id: `base64`.
    Base64,
    /// A big-endian UTF-16 string with a byte order mark: `StringSerializer` with `serializer.encoding=UTF-16`. Id: `utf-16`.
    Utf16,
    /// A big-endian UTF-16 string without a byte order mark. Id: `utf-16be`.
    Utf16Be,
    /// A little-endian UTF-16 string without a byte order mark. Id: `utf-16le`.
    Utf16Le,
    /// An ISO-8859-1 string. Other characters become `?`. Id: `iso-8859-1`.
    Latin1,
    /// An ASCII string. Other characters become `?`. Id: `us-ascii`.
    Ascii,
    /// An Avro `string` with the Schema Registry header. A record with a single string field has the same bytes. The value is the schema
    /// id. Id: `avro-string`.
    AvroString(u32),
    /// An Avro string in the union `["null", "string"]`, with the Schema Registry header. The value is the schema id. Id: `avro-nullable`.
    AvroNullable(u32),
    /// An Avro `int` or `long` with the Schema Registry header. A record with a single such field has the same bytes. The value is the
    /// schema id. Id: `avro-long`.
    AvroLong(u32),
    /// An Avro record of string fields, with the Schema Registry header. Separate the fields with [`framed::BETWEEN`]. The value is the
    /// schema id. Id: `avro-record`.
    AvroRecord(u32),
    /// A JSON string with the Schema Registry header, as a JSON Schema serializer writes it. The value is the schema id. Id: `json-schema`.
    JsonSchema(u32),
    /// A Protobuf message with the string in field 1, with the Schema Registry header. The message is the first in its schema. The value is
    /// the schema id. Id: `protobuf`.
    Protobuf(u32),
    /// A JSON array of one string, such as `["BBCA"]`: the key of a `CockroachDB` changefeed. Id: `json-array`.
    JsonArray,
    /// A JSON array of one 64-bit integer, such as `[42]`. Id: `json-array-number`.
    JsonArrayNumber,
    /// A JSON object with the string field `id`, such as `{"id":"BBCA"}`: what Debezium writes with schemas disabled. Id: `json-id`.
    JsonId,
    /// A JSON object with the 64-bit integer field `id`, such as `{"id":42}`. Id: `json-id-number`.
    JsonIdNumber,
    /// A JSON string as Jackson writes it: characters above U+FFFF are escaped. Id: `json-java`.
    JsonJava,
    /// A string inserted into a template, such as Debezium's JSON envelope with a schema. Id: `pattern`.
    ///
    /// The template is a per-topic setting of a scenario (`scenario::Topic::pattern`, feature `report`). [`Format::bytes`] has no template
    /// and treats this format as [`Format::Text`].
    #[doc(alias = "template")]
    Pattern,
    /// A 32-bit little-endian integer. Id: `integer-le`.
    IntegerLe,
    /// A 64-bit little-endian integer. Id: `long-le`.
    LongLe,
    /// A UUID as 16 bytes, in the order of its text form. Id: `uuid-bytes`.
    UuidBytes,
    /// A UUID as the 16 bytes of .NET's `Guid`, in which the first three groups are little-endian. Id: `uuid-dotnet`.
    UuidDotnet,
}

impl Format {
    /// Every format, in display order. Schema Registry formats have the schema id 1.
    ///
    /// ```
    /// use copartition::key::Format;
    ///
    /// assert_eq!(Format::ALL.first(), Some(&Format::Text));
    /// assert!(Format::ALL.contains(&Format::SchemaRegistry(1)));
    /// ```
    pub const ALL: &[Self] = &[
        Self::Text,
        Self::TextNewline,
        Self::TextSpace,
        Self::Json,
        Self::JsonJava,
        Self::AvroString(1),
        Self::AvroNullable(1),
        Self::AvroLong(1),
        Self::AvroRecord(1),
        Self::JsonSchema(1),
        Self::Protobuf(1),
        Self::SchemaRegistry(1),
        Self::JsonArray,
        Self::JsonArrayNumber,
        Self::JsonId,
        Self::JsonIdNumber,
        Self::Pattern,
        Self::Short,
        Self::Integer,
        Self::Long,
        Self::IntegerLe,
        Self::LongLe,
        Self::Float,
        Self::Double,
        Self::Boolean,
        Self::Uuid,
        Self::UuidBytes,
        Self::UuidDotnet,
        Self::Hex,
        Self::Base64,
        Self::Utf16,
        Self::Utf16Be,
        Self::Utf16Le,
        Self::Latin1,
        Self::Ascii,
    ];

    /// The format's id, such as `text`, `long` or `avro-string`; each variant of [`Format`] states its own.
    ///
    /// Scenarios and reports name a format by this id, and [`Format::from_id`] parses it. It does not include the schema id. Ids are ASCII,
    /// and stable across releases.
    ///
    /// ```
    /// use copartition::key::Format;
    ///
    /// assert_eq!(Format::SchemaRegistry(7).id(), "schema-registry");
    /// ```
    pub const fn id(self) -> &'static str {
        match self {
            Self::Text => "text",
            Self::TextNewline => "text-newline",
            Self::TextSpace => "text-space",
            Self::Json => "json",
            Self::SchemaRegistry(_) => "schema-registry",
            Self::Short => "short",
            Self::Integer => "integer",
            Self::Long => "long",
            Self::Float => "float",
            Self::Double => "double",
            Self::Boolean => "boolean",
            Self::Uuid => "uuid",
            Self::Hex => "hex",
            Self::Base64 => "base64",
            Self::Utf16 => "utf-16",
            Self::Utf16Be => "utf-16be",
            Self::Utf16Le => "utf-16le",
            Self::Latin1 => "iso-8859-1",
            Self::Ascii => "us-ascii",
            Self::AvroString(_) => "avro-string",
            Self::AvroNullable(_) => "avro-nullable",
            Self::AvroLong(_) => "avro-long",
            Self::AvroRecord(_) => "avro-record",
            Self::JsonSchema(_) => "json-schema",
            Self::Protobuf(_) => "protobuf",
            Self::JsonArray => "json-array",
            Self::JsonArrayNumber => "json-array-number",
            Self::JsonJava => "json-java",
            Self::JsonId => "json-id",
            Self::JsonIdNumber => "json-id-number",
            Self::Pattern => "pattern",
            Self::IntegerLe => "integer-le",
            Self::LongLe => "long-le",
            Self::UuidBytes => "uuid-bytes",
            Self::UuidDotnet => "uuid-dotnet",
        }
    }

    /// This format with another schema id. Formats without a schema id are returned unchanged.
    ///
    /// ```
    /// use copartition::key::Format;
    ///
    /// assert_eq!(Format::AvroString(1).with_schema(7), Format::AvroString(7));
    /// assert_eq!(Format::Long.with_schema(7), Format::Long);
    /// ```
    #[must_use]
    pub const fn with_schema(self, schema: u32) -> Self {
        match self {
            Self::SchemaRegistry(_) => Self::SchemaRegistry(schema),
            Self::AvroString(_) => Self::AvroString(schema),
            Self::AvroNullable(_) => Self::AvroNullable(schema),
            Self::AvroLong(_) => Self::AvroLong(schema),
            Self::AvroRecord(_) => Self::AvroRecord(schema),
            Self::JsonSchema(_) => Self::JsonSchema(schema),
            Self::Protobuf(_) => Self::Protobuf(schema),
            format => format,
        }
    }

    /// Whether the serialized key contains a Schema Registry schema id.
    ///
    /// ```
    /// use copartition::key::Format;
    ///
    /// assert!(Format::Protobuf(1).has_schema() && !Format::Json.has_schema());
    /// ```
    pub fn has_schema(self) -> bool {
        self.with_schema(1) != self.with_schema(2)
    }

    /// The format with this [id](Self::id), or `None` if there is none. Ids are case-sensitive. Only Schema Registry formats use `schema`.
    ///
    /// ```
    /// use copartition::key::Format;
    ///
    /// assert_eq!(Format::from_id("long", 7), Some(Format::Long));
    /// assert_eq!(Format::from_id("schema-registry", 7), Some(Format::SchemaRegistry(7)));
    /// assert_eq!(Format::from_id("Long", 7), None);
    /// ```
    pub fn from_id(id: &str, schema: u32) -> Option<Self> {
        Self::ALL.iter().find(|format| format.id() == id).map(|format| format.with_schema(schema))
    }

    /// The Java producer settings that select this format, one per line; `None` if no built-in Kafka serializer writes it.
    ///
    /// Source: `apache/kafka` 4.0, `ProducerConfig.java` and `StringSerializer.java`.
    ///
    /// ```
    /// use copartition::key::Format;
    ///
    /// let long = Format::Long.line();
    /// assert_eq!(long.as_deref(), Some("key.serializer=org.apache.kafka.common.serialization.LongSerializer"));
    /// assert_eq!(Format::Json.line(), None);
    /// ```
    #[doc(alias = "config")]
    pub fn line(self) -> Option<String> {
        let (class, charset) = match self {
            Self::Text => ("String", ""),
            Self::Utf16 => ("String", "UTF-16"),
            Self::Utf16Be => ("String", "UTF-16BE"),
            Self::Utf16Le => ("String", "UTF-16LE"),
            Self::Latin1 => ("String", "ISO-8859-1"),
            Self::Ascii => ("String", "US-ASCII"),
            Self::Short => ("Short", ""),
            Self::Integer => ("Integer", ""),
            Self::Long => ("Long", ""),
            Self::Float => ("Float", ""),
            Self::Double => ("Double", ""),
            Self::Boolean => ("Boolean", ""),
            Self::Uuid => ("UUID", ""),
            Self::Hex | Self::Base64 => ("ByteArray", ""),
            _ => return None,
        };
        let encoding = if charset.is_empty() { "" } else { "\nkey.serializer.encoding=" };
        Some(format!("key.serializer=org.apache.kafka.common.serialization.{class}Serializer{encoding}{charset}"))
    }

    /// Serializes a key given as text, or returns why the text is invalid in this format.
    ///
    /// `key` is UTF-8 that may contain lone surrogates, as for [`text`]. Whitespace is not trimmed, and the format is never guessed.
    ///
    /// ```
    /// use copartition::key::{Format, KeyError};
    ///
    /// assert_eq!(Format::Json.bytes(b"BBCA").as_deref(), Ok(&b"\"BBCA\""[..]));
    /// assert_eq!(Format::SchemaRegistry(7).bytes(b"a").as_deref(), Ok(&[0, 0, 0, 0, 7, b'a'][..]));
    /// assert_eq!(Format::Long.bytes(b"abc"), Err(KeyError::NotANumber));
    /// assert_eq!(Format::Short.bytes(b"32768"), Err(KeyError::OutOfRange));
    /// ```
    #[doc(alias = "serialize")]
    pub fn bytes(self, key: &[u8]) -> Result<Cow<'_, [u8]>, KeyError> {
        let with = |after: &[u8]| Cow::Owned([&text(key), after].concat());
        let number = |bits: u64, width: usize| {
            let bytes = (bits << (64 - 8 * width)).to_be_bytes();
            Cow::Owned(bytes.get(..width).unwrap_or_default().to_vec())
        };
        Ok(match self {
            Self::Text | Self::Pattern => text(key),
            Self::TextNewline => with(b"\n"),
            Self::TextSpace => with(b" "),
            Self::SchemaRegistry(id) => framed::key(id, Payload::Bare, key)?.into(),
            Self::AvroString(id) => framed::key(id, Payload::AvroString, key)?.into(),
            Self::AvroNullable(id) => framed::key(id, Payload::AvroNullable, key)?.into(),
            Self::AvroLong(id) => framed::key(id, Payload::AvroLong, key)?.into(),
            Self::AvroRecord(id) => framed::key(id, Payload::AvroRecord, key)?.into(),
            Self::JsonSchema(id) => framed::key(id, Payload::Json, key)?.into(),
            Self::Protobuf(id) => framed::key(id, Payload::Protobuf, key)?.into(),
            Self::Json => encoded::json(key).into(),
            Self::JsonArray => encoded::json_array(key).into(),
            Self::JsonArrayNumber => format!("[{}]", number::long(key)?).into_bytes().into(),
            Self::JsonJava => encoded::json_java(key).into(),
            Self::JsonId => encoded::json_id(key).into(),
            Self::JsonIdNumber => format!("{{\"id\":{}}}", number::long(key)?).into_bytes().into(),
            Self::Short => number(number::whole(key, 16)?.cast_unsigned(), 2),
            Self::Integer => number(number::whole(key, 32)?.cast_unsigned(), 4),
            Self::Long => number(number::whole(key, 64)?.cast_unsigned(), 8),
            Self::IntegerLe => number::integer(key)?.to_le_bytes().to_vec().into(),
            Self::LongLe => number::long(key)?.to_le_bytes().to_vec().into(),
            Self::Float => number(float::float_bits(key)?.into(), 4),
            Self::Double => number(float::double_bits(key)?, 8),
            Self::Boolean => number(boolean(key)?, 1),
            Self::Uuid => uuid::text(key)?.to_vec().into(),
            Self::UuidBytes => uuid::bytes(key)?.to_vec().into(),
            Self::UuidDotnet => uuid::dotnet(key)?.to_vec().into(),
            Self::Hex => encoded::hex(key)?.into(),
            Self::Base64 => encoded::base64(key)?.into(),
            Self::Utf16 => Charset::Utf16.encode(key),
            Self::Utf16Be => Charset::Utf16Be.encode(key),
            Self::Utf16Le => Charset::Utf16Le.encode(key),
            Self::Latin1 => Charset::Latin1.encode(key),
            Self::Ascii => Charset::Ascii.encode(key),
        })
    }
}

fn boolean(key: &[u8]) -> Result<u64, KeyError> {
    match key {
        b"true" => Ok(1),
        b"false" => Ok(0),
        _ => Err(KeyError::NotABoolean),
    }
}

/// The reason that a key's text cannot be serialized in a [`Format`].
///
/// ```
/// use copartition::key::{Format, KeyError};
///
/// assert_eq!(Format::Hex.bytes(b"abc"), Err(KeyError::NotHex));
/// assert_eq!(KeyError::NotHex.to_string(), "no pairs of hex digits");
/// ```
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum KeyError {
    /// The text is not a number of the required type.
    NotANumber,
    /// The number is outside the format's range.
    OutOfRange,
    /// The text is neither `true` nor `false`.
    NotABoolean,
    /// The text is not a UUID: five groups of hex digits separated by hyphens.
    NotAUuid,
    /// The text is not an even number of hex digits.
    NotHex,
    /// The text is not valid base64.
    NotBase64,
}

impl KeyError {
    /// The error's code in reports: `key-not-a-number`, `key-out-of-range`, `key-not-a-boolean`, `key-not-a-uuid`, `key-not-hex` or
    /// `key-not-base64`, in the order of the variants. Codes are ASCII, and stable across releases.
    ///
    /// ```
    /// assert_eq!(copartition::key::KeyError::NotANumber.code(), "key-not-a-number");
    /// ```
    pub const fn code(self) -> &'static str {
        match self {
            Self::NotANumber => "key-not-a-number",
            Self::OutOfRange => "key-out-of-range",
            Self::NotABoolean => "key-not-a-boolean",
            Self::NotAUuid => "key-not-a-uuid",
            Self::NotHex => "key-not-hex",
            Self::NotBase64 => "key-not-base64",
        }
    }
}

impl core::fmt::Display for KeyError {
    fn fmt(&self, formatter: &mut core::fmt::Formatter<'_>) -> core::fmt::Result {
        formatter.write_str(match self {
            Self::NotANumber => "no number of this kind",
            Self::OutOfRange => "a number that the format cannot hold",
            Self::NotABoolean => "neither true nor false",
            Self::NotAUuid => "no five groups of hex digits with dashes between",
            Self::NotHex => "no pairs of hex digits",
            Self::NotBase64 => "no base64",
        })
    }
}

impl core::error::Error for KeyError {}
