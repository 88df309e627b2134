// Puts a static figure's key field where styles/caption.css and styles/entry.css have the live one. The colours are the card's.
// The row is inside the card's border, so its breakpoints are two pixels lower.

export const ROW_STYLE = `
* { box-sizing: border-box; }
:host { flex: none; position: relative; container-type: inline-size; }
div { --cp-segment: 30px; display: flex; flex-wrap: wrap; justify-content: space-between; align-items: start; gap: 6px 12px; padding: 0 var(--cp-padding, 16px) 6px; font-size: 13px; line-height: 20px; }
::slotted(p) { width: 100% !important; padding: 0 !important; border: 0 !important; }
::slotted(form) { flex: 1 1 min-content !important; gap: 0 8px !important; padding: 0 !important; font: inherit !important; }
.beside + slot::slotted(form) { justify-content: end !important; }
label { display: flex; align-items: center; }
b { flex: none; font-weight: 600; }
b::first-letter { text-transform: uppercase; }
input, button { height: 30px; margin: 0; padding: 0 6px; border: 1px solid var(--cp-edge); border-radius: 6px; background: var(--cp-surface); color: inherit; font: inherit; }
input { width: 100%; min-width: 0; }
.beside input { font-size: 16px; }
input::placeholder { color: var(--cp-ink2); }
button { margin-left: auto; padding: 0 10px; cursor: pointer; }
:focus-visible, .add:focus-within { outline: 2px solid; outline-offset: -1px; }
.beside { flex: 0 0 min(320px, 42%); gap: 8px; min-width: 0; }
slot:not([name]) + .beside { margin-left: auto; }
.only { flex: 1; height: 36px; }
.only b { width: 112px; padding-right: 6px; font-size: 13px; line-height: 16px; }
.only input { height: 38px; padding: 0 10px; border: 2px solid; font: 18px ui-monospace, monospace; }
.add { align-items: start; height: 100%; padding: 5px 10px; border: 1px solid var(--cp-edge); border-radius: 8px; background: var(--cp-surface); }
.add input { height: 32px; padding: 0; border: 0; outline: 0; }
span:not(:empty) { position: absolute; z-index: 1; top: 100%; left: 10px; width: max-content; max-width: 290px; padding: 4px 8px; border-radius: 6px; background: var(--cp-sunken); }
@container (width < 598px) {
  div { column-gap: 4px; font-size: 12px; }
  .beside { flex-direction: column; align-items: start; gap: 0; }
}
@container (width < 510px) {
  div { padding-inline: var(--cp-padding, 10px); }
  .only b { width: 64px; }
}
@media (pointer: coarse) { .add input { font-size: 16px; } }
@media print { button, span { display: none; } }
`;
