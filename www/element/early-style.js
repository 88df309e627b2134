// Puts the early input and the fallback's chart where the live view will have them. It applies before any style sheet has loaded.

export const EARLY_STYLE = `
.early, .early * { all: revert; box-sizing: border-box; }
.early {
  position: absolute; z-index: 1; inset: calc(var(--top) + var(--heading, 0px)) var(--right) auto var(--left);
  display: flex; align-items: center; gap: 0 8px; height: 44px; padding-inline: 10px;
  border: 1px solid #878f98; border-radius: 8px; background: Canvas; color: CanvasText;
  font: 12px/16px system-ui, sans-serif; white-space: pre;
  &:focus-within { outline: 2px solid; outline-offset: -1px; }
  input { flex: 1; width: 0; height: 28px; padding: 0; border: 0; outline: 0; background: none; color: inherit; font: 16px system-ui, sans-serif; }
  input::placeholder { color: inherit; opacity: 0.75; font-size: 14px; }
}
.room:has(> .early:not([data-form='app'])) { overflow: clip; }
.early:not([data-form='app']) ~ slot { position: relative; top: 88px; display: flow-root; }

.early[data-form='app'] { --top: 0px; --right: 154px; --left: 16px; }
.early[data-form='playground'] { --top: 11px; --right: 115px; --left: 17px; }
.room:has(> .early[data-form='playground']) { border-radius: 10px; box-shadow: inset 0 0 0 1px #878f9870; }
.early[data-form='playground'] ~ slot { top: calc(var(--chart) - var(--above-chart, 0px)); --chart: 292px; margin-inline: 17px; }
.early[data-form='playground'] ~ slot::slotted(.cp-card) { border: 0 !important; }

.early[data-form='figure'] { --top: 118px; --right: 16px; --left: 16px; max-width: 250px; height: 30px; }
.early[data-form='figure'] ~ slot { top: 160px; }
.early:is([data-form='compact'], [data-form='captioned']) { --top: 31px; --right: 11px; --left: 11px; max-width: 184px; height: 30px; }
.early[data-later] { margin-inline-start: auto; }
.early[data-form='captioned'][data-only] { --top: 10px; --left: 75px; max-width: none; height: 38px; }
.early[data-heading] { --heading: 26px; }

@container copartition (width >= 512px) {
  .early[data-form='captioned'][data-only] { --right: 17px; --left: 129px; }
}
@container copartition (width >= 600px) {
  .early[data-form='playground'] ~ slot { --chart: 266px; }
  .early[data-form='figure'] { --top: 86px; --left: 91px; }
  .early:is([data-form='compact'], [data-form='captioned']) { --top: 11px; --left: 86px; max-width: 250px; }
}
@container copartition (width >= 900px) {
  .early:is([data-form='app'], [data-form='playground']) {
    --top: 16px; flex-wrap: wrap; white-space: nowrap; width: 271px; height: 66px;
    input { flex-basis: 100%; }
  }
  .early[data-form='app'] { width: clamp(271px, 28cqw - 132px, 407px); }
  .early[data-form='playground'] ~ slot { --chart: 189px; margin-inline-start: 321px; }
}
@media print { .early { display: none; } }
`;
