// Puts screenshots side by side in one picture.

const STYLE = 'main{display:flex;gap:12px;width:max-content;padding:12px;background:#d5d9de}img{border-radius:8px}';

/** @param {import('@playwright/test').Browser} browser @param {Buffer[]} shots @param {string} path */
export async function saveSideBySide(browser, shots, path) {
  const images = shots.map((shot) => `<img src="data:image/png;base64,${shot.toString('base64')}">`);
  const sheet = await browser.newPage();
  await sheet.setContent(`<style>${STYLE}</style><main>${images.join('')}</main>`);
  await sheet.locator('main').screenshot({ path });
}
