// Shoots the Architecture tab of a live cluster: its typical states (cluster-stories.mjs), or each step of the replay
// of shell commands.
//   node webview/dev/shoot-cluster.mjs OUT [--themes dark,light] [--sizes 510x660,1400x850] [--scale 2]
//     [STATE[:THEME:SIZE] …]
//   node webview/dev/shoot-cluster.mjs OUT [--preset NAME] [--workers N] [--setup COMMANDS] [--seconds 60]
//     --replay COMMAND [--replay …]
//   node webview/dev/shoot-cluster.mjs OUT [--kubernetes MINOR] [--file MANIFESTS …] [--setup COMMANDS] [--no-card]
//     --request COMMAND [--request …]
//   node webview/dev/shoot-cluster.mjs OUT [--file MANIFESTS …] [--setup COMMANDS] [--seconds 60] [--no-card]
//     --workload PLURAL/NAMESPACE/NAME …
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { parseArgs } from 'node:util';
import { ensureChromium } from '../../scripts/lib/chromium.mjs';
import { inBoxes } from './box-cases.mjs';
import { hashOf, reach, setLook, shell, stories as mapStories } from './cluster-stories.mjs';
import { requestStory } from './request-cases.mjs';
import { resultStory } from './result-cases.mjs';
import { servePage } from './serve-page.mjs';
import { subjectStories } from './subject-stories.mjs';
import { allWorkloadStates } from './workload-cases.mjs';
import { whatIfStory } from './what-if-cases.mjs';

const withoutUses = (story) => ({ ...story, states: story.states.filter(({ use }) => use === undefined) });
const boxStory = { cluster: 'workers=2', states: inBoxes };
const stories = [
  ...mapStories,
  ...subjectStories,
  allWorkloadStates,
  ...[requestStory, resultStory, whatIfStory, boxStory].map(withoutUses),
];

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    themes: { type: 'string', default: 'dark' },
    sizes: { type: 'string', default: '510x660' },
    scale: { type: 'string', default: '1' },
    preset: { type: 'string', default: 'managed' },
    workers: { type: 'string', default: '3' },
    kubernetes: { type: 'string', default: 'latest' },
    setup: { type: 'string' },
    seconds: { type: 'string', default: '60' },
    file: { type: 'string', multiple: true, default: [] },
    request: { type: 'string', multiple: true },
    workload: { type: 'string', multiple: true },
    'no-card': { type: 'boolean' },
    replay: { type: 'string', multiple: true },
  },
});
const [out = 'out/cluster', ...words] = positionals;
const wishes = words.map((word) => word.split(':'));
const unknown = wishes.find(([wish]) => !stories.some(({ states }) => states.some(({ name }) => name === wish)));
if (unknown !== undefined) throw new Error(`No state is named ${unknown[0]}.`);
const site = await servePage(out, await ensureChromium(console.log));
try {
  await ((values.replay ?? values.request ?? values.workload) === undefined
    ? shootStates()
    : inCluster(`preset=${values.preset}&workers=${values.workers}&kubernetes=${values.kubernetes}`, shootReplays));
} finally {
  await site.close();
}

async function shootStates() {
  const wishesFor = ({ name }) => (wishes.length === 0 ? [[name]] : wishes.filter(([wish]) => wish === name));
  for (const story of stories) {
    const { cluster, states } = story;
    const needed = states.slice(0, states.findLastIndex((state) => wishesFor(state).length > 0) + 1);
    if (needed.length === 0) continue;
    await inCluster(cluster, async (page) => {
      for (const state of needed.filter(
        (each) => (each.do !== undefined && story !== allWorkloadStates) || wishesFor(each).length > 0,
      )) {
        await reach(page, state);
        for (const [name, themes, sizes] of wishesFor(state)) await shoot(page, name, themes, sizes);
      }
    });
  }
}

/** The commands run one after the other in the same cluster. */
async function shootReplays(page) {
  const run = (commands) => reach(page, { do: [shell(commands), `skip~${Number(values.seconds) * 1000}`] });
  const two = (number) => String(number).padStart(2, '0');
  for (const [index, file] of values.file.entries()) {
    site.addFile(`given-${index}.yaml`, readFileSync(file, 'utf8'));
    await reach(page, { do: [`file~given-${index}.yaml`, `skip~${Number(values.seconds) * 1000}`] });
  }
  if (values.setup !== undefined) await run(values.setup);
  for (const name of values.workload ?? []) {
    await reach(page, { box: { kind: 'workload', name } });
    await shoot(page, name.replaceAll('/', '-'));
  }
  for (const [index, command] of (values.request ?? []).entries()) {
    await reach(page, { do: [shell(command), 'skip~1000'], packet: true });
    await shoot(page, `request-${two(index + 1)}`);
  }
  for (const [index, command] of (values.replay ?? []).entries()) {
    const steps = await run(command);
    for (let step = 1; step <= steps; step++) {
      await reach(page, { step });
      await shoot(page, `replay-${two(index + 1)}-step-${two(step)}`);
    }
  }
}

async function inCluster(cluster, use) {
  const { page, errors } = await site.open(hashOf(cluster), { width: 510, height: 660 }, Number(values.scale));
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await use(page).catch((error) => errors.push(error.message));
  for (const line of errors) console.log(`   ${line}`);
  if (errors.length > 0) process.exitCode = 1;
  await page.close();
}

async function shoot(page, name, themes = values.themes, sizes = values.sizes) {
  for (const size of sizes.split(',')) {
    const [width, height] = size.split('x').map(Number);
    for (const theme of themes.split(',')) {
      await setLook(page, theme, { width, height });
      await page.evaluate(() => /** @type {HTMLElement} */ (document.activeElement).blur());
      const file = path.join(out, `${name}-${theme}-${size}.png`);
      await page.screenshot({ path: file, mask: values['no-card'] ? [page.locator('.card')] : [], maskColor: '#888' });
      console.log(file);
    }
  }
}
