// Fetches the browsers, VS Code and Wine, so that CI can do that while the quick tests run. A failure is only printed:
// the phase that needs the program tries again, and reports it.
import { ensureChromium } from './lib/chromium.mjs';
import { codeServerObstacle, installCodeServer } from './lib/code-server-install.mjs';
import { ensureWebkit } from './lib/webkit.mjs';
import { prepareWine } from './lib/wine.mjs';

const say = (line) => console.log(line);
const steps = [ensureChromium, ...(codeServerObstacle() === '' ? [installCodeServer] : []), prepareWine, ensureWebkit];
for (const step of steps) await step(say).catch((error) => say(error.message));
