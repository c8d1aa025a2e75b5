// Runs a bundled script as a web worker in a browser.
import { readFileSync } from 'node:fs';
import { launchChromium } from './chromium.mjs';
import { findFirefox, launchFirefox } from './firefox.mjs';
import { serveSite } from './local-site.mjs';

/** Chromium, and Firefox if it is installed. */
export function webEngines() {
  const chromium = { name: 'web worker in Chromium', launch: launchChromium };
  if (findFirefox()) return [chromium, { name: 'web worker in Firefox', launch: launchFirefox }];
  console.log('Firefox was not found, and is left out');
  return [chromium];
}

/** Starts a worker for each message, and returns their first answers. */
export async function inWebWorker(script, messages, launch = launchChromium) {
  const browser = await launch();
  const site = await serveSite((url) => (url === '/worker.js' ? readFileSync(script) : '<!doctype html>'));
  try {
    const page = await browser.newPage();
    page.setDefaultTimeout(180_000);
    await page.goto(site.url);
    const answers = [];
    for (const message of messages) answers.push(await page.evaluate(askWorker, message));
    return answers;
  } finally {
    site.close();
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
