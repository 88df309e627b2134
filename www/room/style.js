// The room's additions to lesson/lesson.css.

export const ROOM_STYLE = `
.lesson .room-notice { flex: none; display: flex; align-items: center; justify-content: center; gap: 12px; padding: 4px 16px; background: var(--cp-sunken); font-size: var(--text-body); line-height: 16px; }
.lesson .room-notice:empty { position: absolute; padding: 0; }
.lesson .room-notice button { flex: none; }
.lesson[data-presents] .room-notice { z-index: 1; font-size: var(--text-input); }
.lesson .room-count { margin-top: auto; }
.lesson .room-count:empty { display: none; }
.lesson .room-count .quiet { margin-top: 4px; gap: 6px; font-size: var(--text-body); }
.lesson.frame .room-count:not(:empty) + .choices { margin-top: 0; }
.lesson .room-count:has(.quiet) .room-dots { display: none; }
.lesson .choices button:has(.room-votes) { background: linear-gradient(to right, color-mix(in srgb, currentColor 20%, transparent) var(--share), transparent 0) border-box; }
.lesson .room-votes { flex: none; margin-inline-start: auto; padding-inline-start: 10px; color: var(--cp-ink); font-size: 16px; font-weight: 400; }
.lesson .end .room-count:not(:empty) { display: flex; flex-direction: column; gap: 2px; width: 10em; margin: 0 0 0 16px; color: var(--cp-ink2); font-size: 0.8em; }
.lesson .end [data-long] .room-count:not(:empty) { width: 6.5em; margin-inline-start: 8px; }
.lesson .end .room-bar { flex: none; height: 0.9em; border-radius: 3px; background: var(--cp-sunken); }
.lesson[data-presents] .queues [data-device] { pointer-events: auto; cursor: pointer; }
.lesson .room-missing { color: var(--cp-ink2); font-size: var(--text-body); }
`;
