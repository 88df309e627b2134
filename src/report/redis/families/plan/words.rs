//! In a small list, a chosen word stands for the names at its position, even where the profile took them for constants.

use alloc::{collections::BTreeSet, string::String, sync::Arc, vec::Vec};
use core::ops::Range;

use super::{Basis, Plan, Reason};
use crate::{
    judge::keys::SMALL_LIST,
    report::redis::families::{
        ID,
        choice::{self, Choice, Wish},
        entities::{Family, Profile},
        parts::{self, Role},
    },
};

type Words<'a> = BTreeSet<&'a [u8]>;

impl Profile {
    /// What a family's keys have in one part of its template; empty unless that is a word.
    fn words_at(&self, family: usize, part: &Range<usize>) -> Words<'_> {
        let position = parts::split(&self.families[family].template).iter().position(|one| one.range == *part);
        let words =
            self.shapes_of(family).filter_map(|shape| shape.get(parts::split(shape).get(position?)?.range.clone()));
        words.filter(|word| !word.contains(&ID)).collect()
    }

    /// The families that a choice would tag, and the words in those tags. `None` if it would change a typed tag.
    fn reach(&self, text: &str) -> Option<(Vec<usize>, Words<'_>)> {
        let (choice, mut families, mut words) = (Choice::parse(text), Vec::new(), Words::new());
        for (index, family) in self.families.iter().enumerate() {
            let Some(Wish::Tag(tag)) = choice.wish(family) else { continue };
            if family.has_tags && !self.has_tag_at(family, &tag) {
                return None;
            }
            families.push(index);
            words.extend(self.words_at(index, &tag));
        }
        Some((families, words))
    }

    fn has_tag_at(&self, family: &Family, tag: &Range<usize>) -> bool {
        self.locate(&family.example).is_some_and(|key| key.bare.tag == Some(key.range(family, tag)))
    }
}

impl Plan {
    fn is_small_guess(&self) -> bool {
        self.basis == Basis::Names && self.profile.keys <= SMALL_LIST
    }

    /// The entries of `redis.families` for a chosen part: its position in all keys of that shape, and the same names in other keys.
    pub(super) fn entries_for(&self, chosen: usize, tag: &Range<usize>) -> Vec<String> {
        let (profile, family) = (&*self.profile, &self.profile.families[chosen]);
        let role = parts::role(&family.template, tag);
        if !self.is_small_guess() || family.has_tags || !matches!(role, Role::Word | Role::BeforeId) {
            return Vec::from([choice::write(family, Some(tag))]);
        }
        let mut names = profile.words_at(chosen, tag);
        let shape = Choice::parse(&choice::write_any_name(family, tag));
        for (index, other) in profile.families.iter().enumerate() {
            if let Some(Wish::Tag(part)) = shape.wish(other) {
                names.extend(profile.words_at(index, &part));
            }
        }
        let named_part = |(index, family): (usize, &Family)| {
            let mut parts = parts::split(&family.template).into_iter().map(|part| part.range);
            Some((index, parts.find(|part| !profile.words_at(index, part).is_disjoint(&names))?))
        };
        let others = profile.families.iter().enumerate().filter(|(_, family)| !family.has_tags).filter_map(named_part);
        let (mut entries, mut reached) = (Vec::new(), BTreeSet::new());
        for (index, part) in [(chosen, tag.clone())].into_iter().chain(others) {
            // A choice already applies to the families that start alike.
            let starts_alike =
                index != chosen && profile.families[index].template.starts_with(&family.template[..tag.end]);
            if starts_alike && names.len() == 1 && part == *tag || !reached.insert(index) {
                continue;
            }
            let family = &profile.families[index];
            let (general, exact) = (choice::write_any_name(family, &part), choice::write(family, Some(&part)));
            match profile.reach(&general).filter(|(_, words)| names.len() > 1 && words.is_subset(&names)) {
                Some((families, _)) => {
                    reached.extend(families);
                    entries.push(general);
                }
                None if index == chosen || profile.reach(&exact).is_some() => entries.push(exact),
                None => {}
            }
        }
        entries
    }

    /// Gives the choices that tag the same words one subject, so that their keys form groups.
    pub(super) fn link_chosen_words(&mut self) {
        if !self.is_small_guess() {
            return;
        }
        let profile = Arc::clone(&self.profile);
        let chosen = self.decisions.iter().enumerate().filter(|(_, decision)| decision.reason == Reason::Chosen);
        let chosen: Vec<_> = chosen
            .filter_map(|(index, decision)| Some((index, profile.words_at(index, decision.tag.as_ref()?))))
            .collect();
        for (position, (family, words)) in chosen.iter().enumerate() {
            for (earlier, _) in chosen[..position].iter().filter(|(_, others)| !words.is_disjoint(others)) {
                let [one, other] = [family, earlier].map(|index| self.decisions[*index].subject);
                for decision in self.decisions.iter_mut().filter(|decision| decision.subject == one.max(other)) {
                    decision.subject = one.min(other);
                }
            }
        }
    }
}
