//! The public API that 86e51403 added.

use copartition::say::choices::clients_of_language;

const _: fn(&str) -> Vec<&'static str> = clients_of_language;

#[test]
fn a_language_names_its_clients() {
    assert!(clients_of_language("Go").contains(&"sarama"));
    assert!(clients_of_language("typescript").contains(&"kafkajs"));
    assert!(clients_of_language("no language").is_empty());
}
