//! Finds the words that vary like ids, such as a queue's name, and merges the shapes that differ only in those.
//!
//! A part's *context* is the rest of its shape. `mail` and `video` are names if they share two contexts, as in `queue:…:wait` and
//! `queue:…:active`.

use alloc::{rc::Rc, vec, vec::Vec};
use core::{cmp::Reverse, mem::replace, ops::Range};

use hashbrown::HashTable;

use super::{
    COST_PER_KEY, ID, NAME,
    parts::{self, PartSet},
    shapes::{Shapes, text_and_tag},
    with_placeholders,
};
use crate::{
    cache::{Budget, Job, Resumable},
    judge::keys::SMALL_LIST,
    report::counter::Counter,
    scenario::Table,
};

/// This many words in one context are names: an entity rarely has as many fields.
const MANY_WORDS: u32 = 20;
/// This many words are names if a time follows each, and are a queue's lists if they are beside its numbered jobs.
const SEVERAL_WORDS: u32 = 4;

/// The shapes by family.
#[derive(Default)]
pub(super) struct Templates {
    /// Empty once the templates are known.
    search: Search,
    /// Each group's weight is its number of keys.
    pub counter: Counter,
    /// For each template, the parts that could be a time in all its keys.
    pub times: Vec<PartSet>,
    /// For each shape, its template and the parts that are names.
    pub of_shape: Vec<(u32, PartSet)>,
}

/// A part of a shape.
#[derive(Clone, Copy)]
struct Site {
    context: u32,
    prefix: u32,
    kind: Kind,
}

/// The start of some shapes, up to the end of a part.
#[derive(Default)]
struct Prefix {
    /// The last part's index in [`Search::words`].
    word: u32,
    length: u32,
    /// Whether the last part is only an id.
    is_id: bool,
    /// The number of prefixes that are one part longer.
    children: u32,
    is_name: bool,
}

#[derive(Clone, Copy, PartialEq)]
enum Kind {
    Id,
    Time,
    /// The first word names the type of a key, and a word after an id its field.
    Fixed,
    /// A word that usually names the type of the id after it.
    BeforeId,
    Free,
}

#[derive(Clone, Copy, Default)]
struct Context {
    words: u32,
    /// The number of its words that other contexts have too.
    recurring: u32,
    is_name: bool,
}

#[derive(Default)]
struct Search {
    sites: Vec<Site>,
    of_shape: Vec<Range<usize>>,
    prefix_ids: HashTable<(u64, u32)>,
    context_ids: HashTable<(u64, u32)>,
    /// The first is the empty one.
    prefixes: Vec<Prefix>,
    /// The first stands for all in which no other word can occur, since their prefix has one child. Most contexts are like that.
    contexts: Vec<Context>,
    /// Each group's weight is the number of contexts in which the word varies.
    words: Counter,
}

impl Templates {
    pub fn of(rows: &Table, shapes: &Shapes, budget: &Budget) -> Resumable<Rc<Self>> {
        const PASSES: [fn(&mut Search, &Shapes, usize); 6] = [
            Search::add_prefixes,
            Search::add_contexts,
            Search::count_uses,
            Search::count_recurring,
            Search::choose,
            Search::mark_prefixes,
        ];
        static NAMES: Job<(), Templates> = Job::with_cache_size(1);
        let start = || {
            let (prefixes, contexts) = (vec![Prefix::default()], vec![Context { words: 1, ..Context::default() }]);
            Ok(Self { search: Search { prefixes, contexts, ..Search::default() }, ..Self::default() })
        };
        NAMES.scan((rows.cache(), ()), budget, start, |templates, passes| {
            for pass in PASSES {
                passes.each(shapes.times.len(), COST_PER_KEY, |shape| pass(&mut templates.search, shapes, shape))?;
            }
            passes.each(shapes.times.len(), COST_PER_KEY, |shape| templates.add(shapes, shape))?;
            templates.search = Search::default();
            Ok(())
        })
    }

    fn add(&mut self, shapes: &Shapes, shape: usize) {
        let search = &self.search;
        let is_name = |site: &Site| search.prefixes[site.prefix as usize].is_name;
        let names = search.sites(shape).iter().rev().fold(0, |names, site| names << 1 | PartSet::from(is_name(site)));
        let whole = shapes.counter.name(shape as u32);
        let holes = search.sites(shape).iter().filter(|site| is_name(site)).map(|site| (search.range(site), NAME));
        let template = self.counter.add(&with_placeholders(whole, holes), shapes.counter.groups[shape].keys.into());
        self.times.resize(self.counter.groups.len(), PartSet::MAX);
        self.times[template as usize] &= shapes.times[shape] & !names;
        self.of_shape.push((template, names));
    }
}

/// The index of the item with this hash, which is added if it is new. With 64 bits, millions of hashes do not collide.
fn index_of<T>(ids: &mut HashTable<(u64, u32)>, items: &mut Vec<T>, hash: u64, new: impl FnOnce() -> T) -> u32 {
    let add = || {
        items.push(new());
        (hash, items.len() as u32 - 1)
    };
    ids.entry(hash, |known| known.0 == hash, |known| known.0).or_insert_with(add).get().1
}

impl Search {
    fn sites(&self, shape: usize) -> &[Site] {
        &self.sites[self.of_shape[shape].clone()]
    }

    fn words_in(&self, site: &Site) -> u32 {
        self.contexts[site.context as usize].words
    }

    /// Where a part is in its shape.
    fn range(&self, site: &Site) -> Range<usize> {
        let Prefix { word, length, .. } = self.prefixes[site.prefix as usize];
        length as usize - self.words.name(word).len()..length as usize
    }

    fn recurs(&self, site: &Site) -> bool {
        self.words.groups[self.prefixes[site.prefix as usize].word as usize].weight >= 2
    }

    fn add_prefixes(&mut self, shapes: &Shapes, shape: usize) {
        let text = text_and_tag(shapes.counter.name(shape as u32)).0;
        let parts = parts::split(text);
        let is_time = |position: usize| shapes.times[shape] >> position & 1 == 1;
        // A leading number that does not vary is a version or a database, as in `:1:user:alice`.
        let has_version =
            shapes.counter.groups[shape].keys == 1 && parts.first().is_some_and(|part| part.range.len() == 1);
        let is_id = |position: usize| {
            parts.get(position).is_some_and(|part| part.id.is_some())
                && !is_time(position)
                && !(position == 0 && has_version)
        };
        let (start, mut parent, mut end, mut hash) = (self.sites.len(), 0, 0, 0_u64);
        for (position, part) in parts.iter().enumerate() {
            let kind = match part.id {
                Some(_) if is_time(position) => Kind::Time,
                _ if is_id(position) => Kind::Id,
                _ if position == 0 || (0..position).any(is_id) => Kind::Fixed,
                _ if is_id(position + 1) => Kind::BeforeId,
                _ => Kind::Free,
            };
            hash = hash.rotate_left(1) ^ seahash::hash(&text[end..part.range.end]) ^ part.range.start as u64;
            let known = self.prefixes.len();
            let (length, is_id) = (part.range.end as u32, part.id.as_ref() == Some(&part.range));
            let new =
                || Prefix { word: self.words.add(&text[part.range.clone()], 0), length, is_id, ..Prefix::default() };
            let prefix = index_of(&mut self.prefix_ids, &mut self.prefixes, hash, new);
            self.prefixes[parent].children += (self.prefixes.len() - known) as u32;
            self.sites.push(Site { context: 0, prefix, kind });
            (parent, end) = (prefix as usize, part.range.end);
        }
        self.of_shape.push(start..self.sites.len());
    }

    fn add_contexts(&mut self, shapes: &Shapes, shape: usize) {
        let (whole, mut parent) = (shapes.counter.name(shape as u32), 0);
        for site in self.of_shape[shape].clone() {
            let prefix = self.sites[site].prefix as usize;
            if self.prefixes[replace(&mut parent, prefix)].children > 1 {
                let Range { start, end } = self.range(&self.sites[site]);
                let hash = seahash::hash(&whole[..start]).rotate_left(1) ^ seahash::hash(&whole[end..]);
                let context = index_of(&mut self.context_ids, &mut self.contexts, hash, Context::default);
                self.contexts[context as usize].words += u32::from(!self.prefixes[prefix].is_id);
                self.sites[site].context = context;
            }
        }
    }

    fn count_uses(&mut self, shapes: &Shapes, shape: usize) {
        // A total beside its series, as in `stat:failed` and `stat:failed:<time>`, is no evidence.
        if shapes.times[shape] != 0 {
            return;
        }
        for site in &self.sites[self.of_shape[shape].clone()] {
            let varies = site.kind == Kind::Free && (self.words_in(site) > 1 || shapes.keys <= SMALL_LIST);
            self.words.groups[self.prefixes[site.prefix as usize].word as usize].weight += u64::from(varies);
        }
    }

    fn count_recurring(&mut self, _: &Shapes, shape: usize) {
        for site in &self.sites[self.of_shape[shape].clone()] {
            let recurs = self.recurs(site);
            self.contexts[site.context as usize].recurring += u32::from(recurs);
        }
    }

    /// Marks the contexts in which this shape has a name.
    fn choose(&mut self, shapes: &Shapes, shape: usize) {
        let sites = self.sites(shape);
        let recurring = |site: &Site| self.contexts[site.context as usize].recurring;
        let is_series = shapes.times[shape] != 0 && sites.iter().all(|site| site.kind != Kind::Id);
        let min_recurring = if shapes.keys <= SMALL_LIST { 1 } else { 2 };
        let first = sites.iter().filter(|site| matches!(site.kind, Kind::Free | Kind::BeforeId)).find(|site| {
            self.words_in(site) > 1 && self.recurs(site) && recurring(site) >= min_recurring
                || is_series && self.words_in(site) >= SEVERAL_WORDS
        });
        // However many types of id there are, they are not names.
        let has_type = sites.get(1).is_some_and(|site| site.kind == Kind::Id);
        let many = sites.iter().skip(has_type.into()).min_by_key(|site| Reverse(self.words_in(site)));
        let many = many.filter(|site| self.words_in(site) >= MANY_WORDS);
        // In `cache:cart:alice` and `cache:user:alice`, for many users, the first word to vary is a type.
        let first = first.filter(|first| {
            many.is_none_or(|many| {
                2 * recurring(many) < self.words_in(many) || self.words_in(first) >= self.words_in(many)
            })
        });
        // In `signup/tokens` and `checkout/tokens`, for many more first words than last ones, the last is a field.
        let is_field = |last: &Site| matches!(sites, [owner, _] if self.words_in(owner) > SEVERAL_WORDS && self.words_in(owner) >= 2 * self.words_in(last));
        let first = first.filter(|first| !is_field(first));
        let single = if first.is_none() { self.single_name(shapes, shape) } else { None };
        let contexts = [first, many].map(|site| site.map(|site| site.context));
        if let Some(prefix) = single {
            self.prefixes[prefix as usize].is_name = true;
        }
        for context in contexts.into_iter().flatten() {
            self.contexts[context as usize].is_name = true;
        }
    }

    /// The prefix that ends in the name of the only group of its kind, which does not vary.
    fn single_name(&self, shapes: &Shapes, shape: usize) -> Option<u32> {
        let sites = self.sites(shape);
        if shapes.keys <= SMALL_LIST && sites.iter().all(|site| matches!(site.kind, Kind::Fixed | Kind::Free)) {
            let shared = sites.iter().skip(1).take_while(|site| self.words_in(site) == 1);
            return shared.filter(|site| self.recurs(site)).last().map(|site| site.prefix);
        }
        let [.., owner, last] = sites else { return None };
        let is_name = match (owner.kind, last.kind) {
            // `queue:mail:7` beside `queue:mail:wait` and other lists.
            (Kind::BeforeId, Kind::Id) => (SEVERAL_WORDS..MANY_WORDS).contains(&self.words_in(last)),
            // `queue:mail` beside `queue:mail:delayed` and `queue:mail:reserved`.
            (Kind::Free, Kind::Free) if (2..MANY_WORDS).contains(&self.words_in(last)) => {
                let (text, has_tag) = text_and_tag(shapes.counter.name(shape as u32));
                shapes.counter.find(&[&text[..self.range(owner).end], &[has_tag.into()]].concat()).is_some()
            }
            _ => false,
        };
        is_name.then_some(owner.prefix)
    }

    /// A word that is a name in one shape is a name in all shapes that start alike.
    fn mark_prefixes(&mut self, _: &Shapes, shape: usize) {
        for site in &self.sites[self.of_shape[shape].clone()] {
            let prefix = &mut self.prefixes[site.prefix as usize];
            let is_only_time = site.kind == Kind::Time && self.words.name(prefix.word) == [ID];
            prefix.is_name |= !is_only_time && self.contexts[site.context as usize].is_name;
        }
    }
}
