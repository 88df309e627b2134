//! Reads `MONITOR` output, as written against 75685204. The tags that it suggests are not held.

use copartition::redis::recording::{Recorder, Recording};

#[test]
fn a_recording_is_read_in_pieces_and_lists_its_keys_in_order() {
    for (from, to, spans_slots) in [("post:7", "draft:7", true), ("post:{7}", "draft:{7}", false)] {
        let text = format!("OK\n1700000000.000001 [0 10.0.0.1:5000] \"RENAME\" \"{from}\" \"{to}\"\n");
        assert!(Recording::starts(text.as_bytes()) && !Recording::starts(from.as_bytes()));
        let mut recorder = Recorder::default();
        text.as_bytes().chunks(7).for_each(|piece| recorder.feed(piece));
        let recording = recorder.finish();
        assert!(recording.keys().eq([to, from].map(str::as_bytes)));
        assert_eq!(recording.spans_slots(), spans_slots);
    }
}
