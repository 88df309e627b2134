// What an export contains. Images, tables and Markdown all take it from here, so each is what the screen shows, also in a preview.

import { drawnIn } from '../base/drawn.js';
import { importedIn } from '../base/imported.js';
import { plain } from '../ui/said.js';

/** Legend entries about what a reader does on the page, or whose symbol is their own style. */
const ONLY_ON_SCREEN = ['selectable', 'underline'];

/** @param {import('./share.js').Shown} now @param {import('./share.js').Sharing} stage */
export function exported(now, stage) {
  const { preview, state } = now;
  const { report, said, table } = drawnIn(now);
  const fix = preview && !preview.isBefore ? preview : null;
  const lead = fix ? plain(fix.sentence.lead) : now.lead;
  // The explanation may name pasted client ids, and imported keys that an image does not show.
  const isPrivate = Boolean(state.scenario.transient.clientIds) || importedIn(report.link).length > 0;
  const whole = () => stage.whole(fix && state.overlay?.kind === 'preview' ? state.overlay.fields : []);
  return {
    lead,
    description: isPrivate ? lead : fix ? `${lead} ${plain(fix.sentence.rest)}` : now.text,
    subject: now.subject(),
    preset: fix ? null : now.preset,
    /** That of the first chart. */
    legend() {
      const marks = now.charts.slice(0, 1).flatMap(({ id, width, height }) => stage.entries(id, width, height));
      return [...marks, ...said.legend].filter(({ swatch }) => !ONLY_ON_SCREEN.includes(swatch));
    },
    charts: now.charts,
    tables: said.tables.map((id) => ({ id, title: plain(table(id)?.caption ?? []) })),
    whole,
    markdown() {
      const all = whole();
      const text = fix ? all?.previewMarkdown(fix.fix) : all?.markdown(now.fix?.id ?? '');
      all?.free();
      return text ?? '';
    },
  };
}
