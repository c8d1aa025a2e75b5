// npm run tool -- page: builds dist/page/, the course and the playground as static files and as the single file
// kubelab.html.
// --quick builds only the page's own code again, and compresses less. --built bundles nothing. --dev keeps the names in
// the code.
import { statSync } from 'node:fs';
import path from 'node:path';
import { mustRun } from '../lib/exec.mjs';
import { pageFolder, QUICK_QUALITY, writePage } from '../lib/page-build.mjs';

const has = (flag) => process.argv.includes(flag);
const flags = [has('--quick') ? '--page-code' : '--page', ...(has('--dev') ? ['--dev'] : [])];
if (!has('--built')) await mustRun(process.execPath, ['scripts/build/build.mjs', ...flags], { show: true });
await writePage(has('--quick') ? QUICK_QUALITY : undefined);
const megabytes = (statSync(path.join(pageFolder, 'kubelab.html')).size / 1e6).toFixed(2);
console.log(`Open dist/page/kubelab.html (${megabytes} MB) in a browser, or copy dist/page/ to a web server.`);
