// Installs VS Code for the browser and Chromium in advance. `npm start` and `npm run test:all` also install them if
// they are missing.
import { ensureChromium } from '../lib/chromium.mjs';
import { codeServerObstacle, installCodeServer } from '../lib/code-server-install.mjs';

const say = (line) => console.log(line);
if (codeServerObstacle() === '') await installCodeServer(say);
else say(codeServerObstacle());
say(`browser: ${await ensureChromium(say)}`);
