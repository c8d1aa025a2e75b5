// Installs VS Code for the browser and Chromium in advance. `npm start` and `npm run test:all` also install them if they are missing.
import { ensureChromium } from './lib/chromium.mjs';
import { installCodeServer } from './lib/code-server-install.mjs';

const say = (line) => console.log(line);
await installCodeServer(say);
say(`browser: ${await ensureChromium(say)}`);
