// One key step by step. People select and compare its bytes and hashes, so it is drawn with elements and not on a canvas.

import { el } from '../ui/dom.js';
import { forkedBoxes, slotBoxes } from './trace/fork.js';
import { hashFigure, sharesDividend } from './trace/hash.js';
import { routeFigure } from './trace/route.js';
import { slotFigure } from './trace/slot.js';

/** The figure for the selected view, and for the room that there is. @param {import('../element/now.js').Now} now */
export function steps(now) {
  const { trace, settings } = now.report;
  if (!trace) return el('div');
  // The documented heights of other embeds have room only for boxes.
  if (!now.captioned && !now.can.tools) return trace.slot ? slotBoxes(trace.slot, now) : forkedBoxes(trace, now);
  if (trace.slot) return slotFigure(trace.slot, now);
  if (trace.view === 'route') return routeFigure(trace, now);
  const hash = hashFigure(trace, now);
  // If the topics diverge before the modulo, that matters more than one topic's states.
  if (now.captioned) return (sharesDividend(trace) && hash) || routeFigure(trace, now);
  if (hash && settings.topics === 1) return hash;
  const boxes = forkedBoxes(trace, now);
  return hash ? el('div', {}, ...(sharesDividend(trace) ? [hash, boxes] : [boxes, hash])) : boxes;
}
