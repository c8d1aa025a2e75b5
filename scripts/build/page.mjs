// npm run tool -- page: builds dist/page/, the course and the playground as static files and as the single file
// kubelab.html.
// --quick builds only the page's own code again, and compresses less. --built bundles nothing. --dev keeps the names in
// the code. --public-url URL names the address at which the page will be served, so that links to it get a picture.
import { statSync } from 'node:fs';
import path from 'node:path';
import { parseArgs } from 'node:util';
import { mustRun } from '../lib/exec.mjs';
import { pageFolder, QUICK_QUALITY, writePage } from '../lib/page-build.mjs';

const { values: given } = parseArgs({
  options: {
    quick: { type: 'boolean' },
    built: { type: 'boolean' },
    dev: { type: 'boolean' },
    'public-url': { type: 'string' },
  },
});
const flags = [given.quick ? '--page-code' : '--page', ...(given.dev ? ['--dev'] : [])];
if (!given.built) await mustRun(process.execPath, ['scripts/build/build.mjs', ...flags], { show: true });
await writePage(given.quick ? QUICK_QUALITY : undefined, given['public-url']);
const megabytes = (statSync(path.join(pageFolder, 'kubelab.html')).size / 1e6).toFixed(2);
console.log(`Open dist/page/kubelab.html (${megabytes} MB) in a browser, or copy dist/page/ to a web server.`);
