// Entry point of the single-file page. A figure downloaded from that page carries the same script.

if (document.documentElement.hasAttribute('data-standalone')) import('./embed.js');
else import('./main.js');
