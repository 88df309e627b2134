// A post as an author gets it from the embed dialog: a playground, three figures that take a key, and a snippet.

const PROSE = '\n<p>Both services key their records by stock symbol, so a join should find each price.</p>\n\n';

/** The five pieces of code, copied in a Playwright page from the site at `address`. */
export async function copyFigures(page, address, { folder = '/', link = '' } = {}) {
  await page.goto(`${address}#${link}`);
  await page.locator('[data-menu="share"]').click();
  await page.locator('[data-act="embed"]').click();
  const [dialog, codes] = [page.getByRole('dialog'), []];
  const choose = (name) => dialog.locator('.embed-options').getByRole('button', { name, exact: true }).click();
  const copy = async () => {
    await dialog.locator('[data-act="copy-element"]').click();
    await dialog.locator('footer > textarea').waitFor();
    codes.push(await dialog.locator('footer > textarea').inputValue());
  };
  await choose('Playground');
  await dialog.getByLabel('Files are at').fill(folder);
  await copy();
  await choose('One idea');
  await dialog.getByLabel('Readers can type a key').check();
  for (const panel of ['Mapping', 'Load', 'Redis']) await choose(panel).then(copy);
  await dialog.getByLabel('Readers can type a key').uncheck();
  await choose('Mapping').then(copy);
  return codes;
}

/** The markup of an article with these figures. */
export const postOf = (codes) =>
  '<meta charset="utf-8"><meta name="viewport" content="width=device-width, initial-scale=1">' +
  `<style>body{max-width:1000px;margin:16px auto;padding:0 16px}</style><main><h1>Keys</h1>${codes.join(PROSE)}</main>`;
