//! Tables of Redis keys that are hashed as typed.

use super::{Maker, SaidRow, SaidTable, or_nothing};
use crate::{
    report::Pick,
    say::{Text, Voice},
};

pub(super) fn keys(maker: &Maker) -> SaidTable {
    let redis = &maker.voice.report.redis;
    let columns = [
        maker.text("key", "table.key"),
        maker.text("hashed", "table.hashed"),
        maker.number("slot", "table.slot"),
        maker.number("master", "table.master"),
    ];
    maker.table(
        columns,
        redis.rows.iter().filter_map(|row| Some((row, row.keys.first()?))),
        |(row, key)| {
            let [slot, master] = [Some(key.slot), key.master].map(|number| or_nothing(number).into());
            SaidRow::new(Pick::Key { id: row.id }, "", [Text::key(&row.key), Text::key(&key.hashed), slot, master])
        },
        redis.more,
    )
}

pub(super) fn tags(maker: &Maker) -> SaidTable {
    let Voice { report, words, .. } = maker.voice;
    let columns = [
        maker.text("tag", "table.tag"),
        maker.number("slot", "table.slot"),
        maker.number("master", "table.master"),
        maker.number("keys", "table.keys"),
        maker.number("share", "table.share"),
    ];
    maker.table(
        columns,
        &report.redis.hot_tags,
        |tag| {
            let [slot, master] = [Some(tag.slot), tag.master].map(|number| or_nothing(number).into());
            SaidRow::new(
                None,
                "",
                [Text::key(&tag.tag), slot, master, words.count(tag.keys).into(), words.share(tag.share).into()],
            )
        },
        0,
    )
}
