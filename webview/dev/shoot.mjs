// Takes screenshots of the development page in states, themes and sizes. --audit also finds texts that overlap.
// --all checks all states and widths, also with a wide font and an open explanation. It saves faulty pictures; with
// --keep, all.
//   node webview/dev/shoot.mjs OUT [--audit | --all [--keep]] [state:theme:WIDTHxHEIGHT[:extra] …]
import path from 'node:path';
import { overlapsOnPage } from './audit.mjs';
import { servePage } from './serve-page.mjs';

const [out = 'out/webview', ...rest] = process.argv.slice(2);
const all = rest.includes('--all');
const keep = !all || rest.includes('--keep');
const audit = all || rest.includes('--audit');
const wishes = rest.filter((word) => !word.startsWith('--'));
const site = await servePage(out);

const standard = [
  'ordinary:dark:1400x900',
  'follow:dark:1000x850',
  'past:dark:1400x900',
  'failure:light:1400x900:select=pods/shop/api-6c5f8d9bb-h9t2x',
  'failure:hc:1000x850:select=pods/shop/api-6c5f8d9bb-h9t2x',
  'many:dark:1000x850:select=nodes/node-17',
  'follow:light:760x900',
  'empty:dark:1000x850',
  'loading:light:1000x850',
  'text:light:1000x850',
  'middle:dark:1000x850',
  'ordinary:hclight:1400x900',
  'quorum:dark:760x900',
  'follow:light:430x590:step=6',
  'failure:light:510x640',
  'ordinary:dark:510x400',
];
const states = [
  'ordinary',
  'follow',
  'past',
  'failure',
  'quorum',
  'middle',
  'many',
  'empty',
  'loading',
  'failed',
  'text',
];
const panels = ['430x590', '510x400', '510x640', '690x670', '900x700', '1000x850', '1400x900'];
const themes = ['dark', 'light', 'hc', 'hclight'];
const opened = ['follow', 'failure'];
const matrix = states.flatMap((state) =>
  panels.flatMap((panel, column) =>
    ['', 'font=1.15', ...(opened.includes(state) ? ['open=1'] : [])].map(
      (extra, row) => `${state}:${themes[(column + row) % themes.length]}:${panel}:${extra}`,
    ),
  ),
);
let problems = 0;
for (const wish of wishes.length > 0 ? wishes : all ? matrix : standard) {
  const [state, theme, size = '1000x850', extra = ''] = wish.split(':');
  const [width, height] = size.split('x').map(Number);
  const { page, errors } = await site.open(`state=${state}&theme=${theme}&${extra}`, { width, height });
  await page.waitForTimeout(all ? 600 : 1700);
  const name = `${state}-${theme}-${size}${extra === '' ? '' : `-${extra.replace(/[^a-z0-9]+/gi, '_').slice(0, 24)}`}`;
  const found = audit ? await page.evaluate(overlapsOnPage) : [];
  if (keep || found.length > 0) await page.screenshot({ path: path.join(out, `${name}.png`) });
  problems += errors.length + found.length;
  console.log(`${name}: ${errors.length} errors, ${found.length} overlaps`);
  for (const line of [...errors, ...found]) console.log(`   ${line}`);
  await page.close();
}
await site.close();
process.exitCode = problems > 0 && audit ? 1 : 0;
