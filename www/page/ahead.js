// Loads what the page would else ask for when it is first wanted, so that all of it works once the network is gone.

import { sheetOf } from '../base/files.js';
import { loadWords } from '../base/words.js';
import { courses } from '../lesson/course.js';

/** What fails now is asked for once more when it is wanted. */
export const loadAhead = () => Promise.allSettled([
  import('../app/app.js'),
  import('../figure/frame.js'),
  import('../panels/client-picker.js'),
  import('../share/box.js'),
  import('../share/embed-dialog.js'),
  import('../share/gif.js'),
  import('../keys/read.js').then(({ start }) => start()),
  import('../keys/unpack.js'),
  import('../app/observed-bar.js'),
  import('../plan/planner.js'),
  import('../keys/import-status.js'),
  import('../keys/import-view.js'),
  import('../lesson/lesson.js'),
  import('../lesson/compose.js'),
  sheetOf('lesson/lesson.css'),
  ...['en', 'id'].flatMap((lang) => [loadWords(lang, true), courses(lang)]),
]);
