//! Two reports whose charts are compared, such as those before and after a fix, and so share their scales.

use super::Report;

impl Report {
    /// The larger of a chart's peak value in this report and in its counterpart.
    pub(crate) fn shared_peak(&self, peak: impl Fn(&Self) -> f64) -> f64 {
        self.facts.counterpart.as_deref().map_or(0.0, &peak).max(peak(self))
    }

    /// Makes each report the other's counterpart.
    #[cfg(all(feature = "wasm", target_arch = "wasm32"))]
    pub(crate) fn share_scales(&mut self, other: &mut Self) {
        (self.facts.counterpart, other.facts.counterpart) = (None, None);
        let [own, others] = [&*self, &*other].map(|report| Some(alloc::boxed::Box::new(report.clone())));
        (self.facts.counterpart, other.facts.counterpart) = (others, own);
    }
}
