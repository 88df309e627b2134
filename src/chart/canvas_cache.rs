//! Skips rendering a chart whose marks are already on its canvas. Composing the marks costs a fraction of rendering them.

use alloc::vec::Vec;
use core::cell::RefCell;

use super::{
    Drawing, Look, Meanings,
    canvas::Canvas,
    compose,
    hit::Hits,
    scene::{self, Scene},
};
use crate::report::Report;

/// More than one view has.
const MAX_CANVASES: usize = 12;

std::thread_local! {
    /// The scene on each bitmap, the most recently drawn last.
    static SCENES: RefCell<Vec<(u32, Scene)>> = const { RefCell::new(Vec::new()) };
}

pub struct Drawn {
    pub hits: Hits,
    pub meanings: Meanings,
    pub has_ghosts: bool,
}

/// Like [`draw_with`](super::draw_with), or `None` if the canvas fails. `bitmap` identifies the canvas until it is cleared or resized.
pub fn draw(drawing: Drawing, canvas: &mut Canvas, bitmap: Option<u32>, report: &Report, look: &Look) -> Option<Drawn> {
    let pen = compose(drawing, report, look);
    SCENES.with_borrow_mut(|scenes| {
        let shown = scenes.iter().position(|(id, _)| Some(*id) == bitmap).map(|at| scenes.remove(at));
        if shown.is_none_or(|(_, scene)| scene.marks != pen.scene.marks) {
            scene::render(&pen.scene, canvas).ok()?;
        }
        scenes.extend(bitmap.map(|id| (id, pen.scene)));
        if scenes.len() > MAX_CANVASES {
            scenes.remove(0);
        }
        Some(Drawn { hits: pen.hits, meanings: pen.meanings.get(), has_ghosts: pen.has_ghosts })
    })
}
