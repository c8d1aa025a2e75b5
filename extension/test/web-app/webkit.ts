// Drives WebKitGTK over WebDriver, on a display of its own. Playwright can drive only its own build of WebKit.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect } from '@playwright/test';
import { freePort } from '../../../scripts/lib/local-site.mjs';
import { findProgram } from '../../../scripts/lib/programs.mjs';
import { TIMEOUT_MS } from './driver.ts';
import { onTestFinished, test } from './page-tests.ts';

/** WebDriver's codes for these keys. */
export const F1 = '\uE031';
export const ENTER = '\uE007';

export function skipWithoutWebKit(): void {
  test.skip(!findProgram('WebKitWebDriver') || !findProgram('Xvfb'), 'need webkit2gtk-driver and xvfb');
}

interface Target {
  readonly css: string;
  /** A part of the element's text. */
  readonly text?: string;
  /** The selector of the frame that has the element. */
  readonly frame?: string;
}

/** Opens a browser with empty storage. The end of the test writes a picture to `screenshot`, and closes the browser. */
export async function openWebKit(url: string, screenshot: string) {
  const driver = await startDriver();
  const { sessionId } = await send<{ sessionId: string }>('POST', `${driver}/session`, { capabilities: {} });
  const session = `${driver}/session/${sessionId}`;
  const post = <T>(command: string, body: object = {}): Promise<T> => send<T>('POST', `${session}/${command}`, body);
  onTestFinished(() => send<undefined>('DELETE', session));
  onTestFinished(async () => {
    mkdirSync(path.dirname(screenshot), { recursive: true });
    await post('frame', { id: null });
    writeFileSync(screenshot, await send<string>('GET', `${session}/screenshot`), 'base64');
  });
  await post('window/rect', { width: 1366, height: 800 });
  await post('url', { url });

  const find = async ({ css, text = '', frame }: Target): Promise<Record<string, string>> => {
    await post('frame', { id: frame === undefined ? null : await find({ css: frame }) });
    const script = `return (${String(findInPage)})(...arguments)`;
    const found = await post<Record<string, string> | null>('execute/sync', { script, args: [css, text] });
    if (found === null) throw new Error(`the page shows no ${css} with the text "${text}"`);
    return found;
  };
  const until = async (target: Target): Promise<string> => {
    let element = '';
    await expect(async () => (element = Object.values(await find(target)).join())).toPass({ timeout: TIMEOUT_MS });
    return element;
  };
  return {
    until,
    run: (inPage: () => void) => post<null>('execute/sync', { script: `(${String(inPage)})()`, args: [] }),
    click: async (target: Target) => post<null>(`element/${await until(target)}/click`),
    type: async (target: Target, text: string) => post<null>(`element/${await until(target)}/value`, { text }),
  };
}

/** It runs in the page, and also looks into shadow roots. */
function findInPage(css: string, text: string): Element | undefined {
  const elements = [...document.querySelectorAll('*')];
  for (const { shadowRoot } of elements) elements.push(...(shadowRoot?.querySelectorAll('*') ?? []));
  return elements.find((element) => element.matches(css) && element.textContent?.replace(/\s+/g, ' ').includes(text));
}

/** Returns the driver's address. */
export async function startDriver(): Promise<string> {
  const display = spawn('Xvfb', ['-displayfd', '1', '-nolisten', 'tcp', '-screen', '0', '1366x800x24'], {
    stdio: ['ignore', 'pipe', 'ignore'],
  });
  onTestFinished(() => void display.kill());
  const number = String(await once(display.stdout, 'data', { signal: AbortSignal.timeout(TIMEOUT_MS) })).trim();
  const port = await freePort();
  // Without a graphics card, compositing only costs time.
  const env = { ...process.env, DISPLAY: `:${number}`, GDK_BACKEND: 'x11', WEBKIT_DISABLE_COMPOSITING_MODE: '1' };
  const driver = spawn('WebKitWebDriver', ['--host=127.0.0.1', `--port=${port}`], { env, stdio: 'ignore' });
  onTestFinished(() => void driver.kill());
  const url = `http://127.0.0.1:${port}`;
  await expect(() => send('GET', `${url}/status`)).toPass({ timeout: TIMEOUT_MS });
  return url;
}

export async function send<T>(method: string, url: string, body?: object): Promise<T> {
  const response = await fetch(url, {
    method,
    signal: AbortSignal.timeout(TIMEOUT_MS),
    ...(body && { body: JSON.stringify(body) }),
  });
  const { value } = (await response.json()) as { value: T };
  if (!response.ok) throw new Error(`${method} ${url}: ${JSON.stringify(value)}`);
  return value;
}
