// The moves of the random walk through the playground, and what must hold after each of them.
import { expect } from '@playwright/test';
import { chooseAction } from '../drive/cluster-page.ts';
import { type PageTab, paste } from './driver.ts';
import { ready, runCommand } from './file-steps.ts';

export interface Walk {
  readonly tab: PageTab;
  /** A whole number from 0 to below `sides`. */
  readonly roll: (sides: number) => number;
  /** The text of first-app.yaml. */
  readonly sample: string;
  /** How many commands were typed. Each one ends by printing its number. */
  commands: number;
  /** How often a picture of the present was compared with kubectl. */
  comparisons: number;
}

type Move = (walk: Walk) => Promise<unknown>;

/** The view follows the cluster within a second. This leaves room for a busy computer. */
const soon = { timeout: 30_000 };

export const moves: Readonly<Record<string, Move>> = {
  Apply: apply,
  'What if': whatIf,
  'What if, then Apply': async (walk) => (await whatIf(walk)) && apply(walk),
  'What if, then a command': async (walk) => (await whatIf(walk)) && change(walk),
  'a command': change,
  'a request': request,
  'What if, then a request': async (walk) => (await whatIf(walk)) && request(walk),
  'a fault or its repair': toggleNode,
  Undo: undo,
  'a drag along the timeline': drag,
  'a tab': chooseTab,
  'the legend': ({ tab }) => chooseAction(tab.cluster, 'Legend'),
  Back: back,
  'a reload': reload,
  'What if, then a reload': async (walk) => (await whatIf(walk)) && reload(walk),
};

function pick<Item>({ roll }: Walk, items: readonly Item[]): Item {
  return items[roll(items.length)] as Item;
}

/** Returns what the command has printed, without its white space. */
async function run(walk: Walk, command: string): Promise<string> {
  const { terminal } = walk.tab;
  const number = ++walk.commands;
  const keys = terminal.locator('textarea');
  await paste(keys, `out=$(${command}); clear; echo "[${number}:" $out "]"`);
  await keys.press('Enter');
  const printed = new RegExp(`\\[${number}:([^$]*)\\]`);
  const read = async () => printed.exec((await terminal.locator('.xterm-rows').innerText()).replace(/\s/g, ''))?.[1];
  await expect.poll(read, soon).toBeDefined();
  return (await read()) ?? '';
}

const chip = ({ tab }: Walk) => tab.cluster.locator('.header .clock-chip');

async function edit(walk: Walk): Promise<void> {
  const image = pick(walk, ['nginx:1.26', 'nginx:1.27', 'nginx:1.28', 'nginx:1.277']);
  // The label makes it a change, whatever the cluster has.
  const labelled = walk.sample.replace('  name: web\n', `  name: web\n  labels:\n    edit: e${walk.roll(1e6)}\n`);
  await walk.tab.openFile('first-app.yaml');
  await walk.tab.replaceText(
    labelled.replace('nginx:1.27', image).replace('replicas: 3', `replicas: ${1 + walk.roll(3)}`),
  );
}

async function apply(walk: Walk): Promise<void> {
  await edit(walk);
  await walk.tab.apply();
  await expect(chip(walk), 'an Apply shows the present').toHaveText(/^\s*Now/, soon);
}

async function whatIf(walk: Walk): Promise<true> {
  await edit(walk);
  await runCommand(walk.tab, 'What if?');
  await expect(chip(walk)).toHaveText(/A copy/, soon);
  // Half of the time, the next move interrupts the run.
  if (walk.roll(2) === 0) await walk.tab.cluster.getByRole('progressbar').waitFor({ state: 'detached' });
  return true;
}

async function change(walk: Walk): Promise<void> {
  const command = pick(walk, [
    `kubectl scale deployment web --replicas=${1 + walk.roll(3)}; kubectl annotate ns default at=${walk.commands} --overwrite`,
    'kubectl rollout restart deployment web; kubectl annotate ns default restarted=$RANDOM --overwrite',
    `kubectl delete pod -l app=web --wait=false; kubectl create configmap c${walk.commands}`,
  ]);
  await run(walk, command);
  await expect(chip(walk), 'a trial gives way to a command').not.toHaveText(/A copy/, soon);
}

async function request(walk: Walk): Promise<void> {
  await run(walk, "curl -sm2 -o /dev/null $(kubectl get svc web -o jsonpath='{..ip}')");
  await expect(chip(walk), 'a trial gives way to a request').not.toHaveText(/A copy/, soon);
}

async function toggleNode(walk: Walk): Promise<void> {
  await runCommand(walk.tab, 'Switch a Node Off or On', 'node-1');
  await expect(chip(walk), 'a trial gives way to a fault').not.toHaveText(/A copy/, soon);
}

async function undo(walk: Walk): Promise<void> {
  await toTop(walk);
  await change(walk);
  await chooseAction(walk.tab.cluster, 'Undo');
}

async function drag(walk: Walk): Promise<void> {
  await toTop(walk);
  const { page, cluster } = walk.tab;
  const rail = await cluster.getByRole('slider', { name: 'Time' }).boundingBox();
  if (rail === null) throw new Error('The timeline is not on screen.');
  const y = rail.y + rail.height / 2;
  await page.mouse.move(rail.x + rail.width - 2, y);
  await page.mouse.down();
  await page.mouse.move(rail.x + (rail.width * walk.roll(80)) / 100, y, { steps: 8 });
  await page.mouse.up();
  await expect(chip(walk)).toHaveText(/Replay|Repeated/, soon);
}

async function chooseTab(walk: Walk): Promise<void> {
  await toTop(walk);
  await walk.tab.cluster.getByRole('tab', { name: pick(walk, ['Application', 'Architecture']) }).click();
}

/** Back leaves exactly one level. */
async function back(walk: Walk): Promise<void> {
  const crumbs = walk.tab.cluster.locator('.trail .crumb');
  const depth = await crumbs.count();
  if (depth === 0) return;
  await walk.tab.cluster.locator('.back').click();
  await expect(crumbs).toHaveCount(depth - 1, soon);
}

async function toTop(walk: Walk): Promise<void> {
  while ((await walk.tab.cluster.locator('.back').count()) > 0) await back(walk);
  if (!/Now/.test(await chip(walk).innerText())) await walk.tab.cluster.getByRole('button', { name: 'To now' }).click();
  await expect(chip(walk)).toHaveText(/^\s*Now/, soon);
}

/** The trail, or else the selected tab. */
function placeOf({ tab }: Walk): Promise<string[]> {
  return tab.cluster.locator('.trail :is(.crumb, .crumb-here b), [role=tab][aria-selected=true]').allInnerTexts();
}

/**
 * A reload starts the cluster again from its stored state, so the steps of replays and requests are gone. The page then
 * shows the present, with the levels that were open.
 */
async function reload(walk: Walk): Promise<void> {
  const { tab } = walk;
  const isLasting = (crumb: string) => /^(?:Application|Architecture|Legend|What if)/.test(crumb);
  const before = (await placeOf(walk)).filter(isLasting);
  const wasCopy = /A copy/.test(await chip(walk).innerText());
  // The view saves its place 0.3 s after a change at the latest, and a command takes longer than that.
  await run(walk, 'sleep 1');
  await tab.page.reload();
  await ready(tab);
  await expect.poll(() => placeOf(walk), { ...soon, message: 'the place after a reload' }).toEqual(before);
  await expect(chip(walk)).toHaveText(wasCopy ? /A copy/ : /^\s*Now/, soon);
}

/** The pods that the picture draws, by the end of their names. Undefined unless it claims to show the present. */
async function podsOfPicture(walk: Walk): Promise<readonly string[] | undefined> {
  const picture = walk.tab.cluster.locator('kl-application, kl-architecture');
  if (!/^\s*Now/.test(await chip(walk).innerText()) || (await picture.count()) === 0) return undefined;
  const names = await picture
    .locator('[data-object^="pods/default/"]')
    .evaluateAll((pods) => pods.map((pod) => pod.getAttribute('data-object')?.slice(-5) ?? ''));
  return [...new Set(names)].sort();
}

async function podsOfKubectl(walk: Walk): Promise<readonly string[]> {
  const names = await run(walk, 'kubectl get pods -o name');
  return names
    .split('pod/')
    .slice(1)
    .map((name) => name.slice(-5))
    .sort();
}

/** The cluster keeps running, so the two may differ for a moment, but not for long. */
export async function expectTrueScreen(walk: Walk): Promise<void> {
  await expect(async () => {
    if ((await podsOfPicture(walk)) === undefined) return;
    const real = await podsOfKubectl(walk);
    expect((await podsOfPicture(walk)) ?? real).toEqual(real);
    walk.comparisons += 1;
  }).toPass(soon);
  await expect(walk.tab.cluster.locator('.error-message')).toHaveCount(0);
}
