// Fetches the browsers, VS Code and Wine, so that CI can do that while the quick tests run. A failure is only printed:
// the phase that needs the program reports it.
import { installWithApt } from './lib/apt.mjs';
import { ensureChromium } from './lib/chromium.mjs';
import { codeServerObstacle, installCodeServer } from './lib/code-server-install.mjs';
import { ensurePackages } from './lib/packages.mjs';
import { findProgram } from './lib/programs.mjs';
import { prepareWine } from './lib/wine.mjs';

const say = (line) => console.log(line);
const steps = [ensurePackages, ensureChromium, ...(codeServerObstacle() === '' ? [installCodeServer] : []), prepareWine, ensureWebkit];
for (const step of steps) await step(say).catch((error) => say(error.message));

async function ensureWebkit() {
  if (findProgram('WebKitWebDriver') && findProgram('Xvfb')) return;
  const problem = await installWithApt(['webkit2gtk-driver', 'xvfb'], say);
  if (problem !== '') throw new Error(problem);
}
