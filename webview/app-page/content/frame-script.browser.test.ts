// Tests the Cmd keys in the frame of an application's page. Chromium on Linux ignores them, as VS Code on macOS does in
// such a frame.
import { expect, type Page, test } from '@playwright/test';
import { type FrameHost, frameScript, type FromPageFrame, type ToPageFrame } from './frame-script.ts';

/** The window around the frame answers a paste with "milk", and counts these requests in its title. */
async function openField(page: Page, host: FrameHost) {
  await page.setContent('<title>0</title><textarea></textarea><iframe sandbox="allow-scripts"></iframe>');
  await page.locator('iframe').evaluate((frame: HTMLIFrameElement, script) => {
    const { port1: port, port2 } = new MessageChannel();
    const post = (message: ToPageFrame): void => port.postMessage(message);
    port.onmessage = ({ data }: MessageEvent<FromPageFrame>) => {
      if (data.type !== 'paste') return;
      document.title = String(Number(document.title) + 1);
      post({ type: 'paste', text: 'milk' });
    };
    frame.onload = () => frame.contentWindow?.postMessage('', '*', [port2]);
    frame.srcdoc = `<script>${script}</script>`;
    const element = { namespace: 'http://www.w3.org/1999/xhtml', attributes: [], children: [] };
    post({ type: 'show', fragment: '', root: { ...element, name: 'html', children: [{ ...element, name: 'input' }] } });
  }, frameScript(host));
  const field = page.frameLocator('iframe').locator('input');
  await field.pressSequentially('tea');
  const copiedText = async (): Promise<string> => {
    await page.locator('textarea').fill('');
    await page.keyboard.press('ControlOrMeta+v');
    return page.locator('textarea').inputValue();
  };
  return { field, copiedText };
}

test('in desktop VS Code, Cmd with A, C, V, Z and X edits a field', async ({ page }) => {
  const { field, copiedText } = await openField(page, 'desktop VS Code');
  const presses = async (keys: readonly string[], value: string): Promise<void> => {
    for (const key of keys) await field.press(`Meta+${key}`);
    await expect.poll(() => field.inputValue()).toBe(value);
  };
  await presses(['a', 'c', 'v'], 'milk');
  await presses(['z'], 'tea');
  await presses(['Shift+z'], 'milk');
  expect(await copiedText()).toBe('tea');
  await presses(['a', 'x'], '');
  expect(await copiedText()).toBe('milk');
});

test('a browser handles those keys itself, so the frame never asks for the clipboard', async ({ page }) => {
  const { field } = await openField(page, 'browser');
  await field.press('Meta+v');
  await field.press('s');
  expect([await field.inputValue(), await page.title()]).toEqual(['teas', '0']);
});
