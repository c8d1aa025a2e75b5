// npm run tool -- links [COUNT]: shares 100 random sessions in Node, and opens their links in the page in Chromium.
// `npm run tool -- page` must have run.
import { run } from '../lib/exec.mjs';

const count = process.argv[2] ?? '100';
if (!/^[1-9]\d{0,3}$/.test(count)) {
  console.error('npm run tool -- links [COUNT], with a count from 1 to 9999');
  process.exit(2);
}
const env = { ...process.env, KUBELAB_LINKS: count };
process.exit(
  (
    await run(process.execPath, ['scripts/hosts/playwright.mjs', '--built', 'share/random-links'], {
      env,
      show: true,
    })
  ).code,
);
