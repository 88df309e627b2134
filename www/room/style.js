// The room's additions to lesson/lesson.css.

export const ROOM_STYLE = `
.lesson .room-notice { flex: none; display: flex; align-items: center; justify-content: center; gap: 12px; padding: 4px 16px; background: var(--cp-sunken); font-size: var(--text-body); line-height: 16px; }
.lesson .room-notice:empty { position: absolute; padding: 0; }
.lesson .room-notice button { flex: none; }
.lesson[data-presents] .room-notice { z-index: 1; font-size: var(--text-input); }
.lesson .room-count { margin-top: auto; }
.lesson .room-count:empty { display: none; }
.lesson .prompt:has(.room-tally) { gap: 10px; }
.lesson .prompt:has(.room-tally) .lead, .lesson .room-count .room-option { display: none; }
.lesson .room-count .quiet { margin-top: 4px; gap: 6px; font-size: var(--text-body); }
.lesson .room-count:has(.room-tally) .room-dots { display: none; }
.lesson .room-tally + p { margin-top: 8px; }
.lesson .end .room-count { color: var(--cp-ink2); font-size: var(--text-label); }
.lesson[data-presents] .queues [data-device] { pointer-events: auto; cursor: pointer; }
.lesson .room-missing { color: var(--cp-ink2); font-size: var(--text-body); }
`;
