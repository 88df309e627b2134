//! Key patterns that only put a prefix before an id, such as `user:<key>`.

use crate::{
    report::Report,
    scenario::{PLACEHOLDER, Setting, TopicId},
};

impl Report {
    /// The two prefixes, if an own scenario sets them and no further pattern.
    pub(crate) fn redis_prefixes(&self) -> Option<[&str; 2]> {
        let settings = &self.settings;
        let are_set = TopicId::PAIR.iter().all(|topic| !self.is_unset(Setting::Pattern(*topic)));
        let prefixes = [settings.pattern_a.strip_suffix(PLACEHOLDER)?, settings.pattern_b.strip_suffix(PLACEHOLDER)?];
        (settings.is_own && are_set && settings.more_patterns.is_empty()).then_some(prefixes)
    }

    /// The prefixes of the ids, unless the user has changed them.
    #[cfg(any(test, feature = "chart"))]
    pub(crate) fn assumed_prefixes(&self) -> Option<[&str; 2]> {
        let in_settings = [&self.settings.pattern_a, &self.settings.pattern_b];
        let patterns = self.redis.ids().map_or(in_settings, |ids| ids.patterns.each_ref()).map(|pattern| &**pattern);
        (patterns == crate::scenario::literal::ASSUMED_PATTERNS)
            .then(|| patterns.map(|pattern| pattern.trim_end_matches(PLACEHOLDER)))
    }
}
