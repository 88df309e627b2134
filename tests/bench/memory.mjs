// The memory of a browser.

import { readFile } from 'node:fs/promises';

/** The peak resident memory of the largest renderer, which includes its workers, in bytes. Linux only. */
export async function peakMemory(chrome) {
  const { processInfo } = await (await chrome.newBrowserCDPSession()).send('SystemInfo.getProcessInfo');
  const renderers = processInfo.filter(({ type }) => type === 'renderer');
  const statuses = await Promise.all(renderers.map(({ id }) => readFile(`/proc/${id}/status`, 'utf8').catch(() => '')));
  return Math.max(...statuses.map((status) => 1024 * Number(/VmHWM:\s*(\d+)/.exec(status)?.[1] ?? 0)));
}
