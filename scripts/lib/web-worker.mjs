// Runs a bundled script as a web worker in Chromium.
import { readFileSync } from 'node:fs';
import { findChromium } from './chromium.mjs';

/** Starts a worker for each message, and returns their first answers. The browser's requests are answered here, without a network. */
export async function inWebWorker(script, messages) {
  const { chromium } = await import('playwright-core');
  const executablePath = await findChromium();
  const browser = await chromium.launch({ executablePath, headless: true, timeout: 180_000, args: ['--no-sandbox', '--disable-gpu'] });
  try {
    const page = await browser.newPage();
    page.setDefaultTimeout(180_000);
    await page.route('http://lab.test/', (route) => route.fulfill({ contentType: 'text/html', body: '<!doctype html>' }));
    await page.route('http://lab.test/worker.js', (route) =>
      route.fulfill({ contentType: 'text/javascript; charset=utf-8', body: readFileSync(script) }),
    );
    await page.goto('http://lab.test/');
    const answers = [];
    for (const message of messages) answers.push(await page.evaluate(askWorker, message));
    return answers;
  } finally {
    await browser.close();
  }
}

/** It runs in the page. */
function askWorker(message) {
  return new Promise((resolve, reject) => {
    const worker = new Worker('/worker.js');
    worker.onmessage = (event) => resolve(event.data);
    worker.onerror = (event) => reject(new Error(event.message));
    worker.postMessage(message);
  });
}
