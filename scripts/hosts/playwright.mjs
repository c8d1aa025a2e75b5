// npm run tool -- playwright [ARGUMENT …]: builds the extension and the web app, and runs `playwright test` with the
// arguments. --built uses the build that exists, and --slice tries only a sample of the screen sizes and lessons.
// `npx playwright test -h` lists the other arguments.
import { ensureChromium } from '../lib/chromium.mjs';
import { mustRun, run } from '../lib/exec.mjs';
import { describeSeed, sampleSeed } from '../lib/sample-seed.mjs';

const BUILD = [
  ['scripts/build/build.mjs'],
  ['scripts/build/page.mjs', '--built'],
  ['scripts/release/package.mjs', '--built'],
];

if (!process.argv.includes('--built')) for (const words of BUILD) await mustRun(process.execPath, words);
await ensureChromium(console.log);
if (process.argv.includes('--slice')) process.env.KUBELAB_SLICE = 'yes';
console.log(describeSeed(sampleSeed()));
const words = process.argv.slice(2).filter((word) => !['--built', '--slice'].includes(word));
const { code } = await run(process.execPath, ['node_modules/@playwright/test/cli.js', 'test', ...words], {
  show: true,
});
process.exitCode = code;
