// How the npm package holds the room's site. All other files of the site are in its `workshop/site`.

/** What the element needs too: each path in the package, with that in the site. @type {import('./site.mjs').Sources} */
export const SHARED = [
  ['pkg', 'pkg'],
  ['assignor', 'assignor'],
  ['copartition.htm', 'copartition.html'],
  ['NOTICES.txt', 'NOTICES.txt'],
  ['www/picture.png', 'picture.png'],
  ['www/hash-tags.png', 'hash-tags.png'],
];

/** What a room does without. The previews of links to presets and lessons are added to a site later. */
export const OMITTED = ['copartition.zip', 'embed.html', 'essay/card.en.png', 'essay/card.id.png'];
