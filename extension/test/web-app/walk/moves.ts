// The moves of the random walk through the playground.
import { expect } from '@playwright/test';
import { chooseAction } from '../../drive/cluster-page.ts';
import { message, runCommand } from '../file-steps.ts';
import { expectSameAfterReload } from './same-screen.ts';
import { expectTrueScreen } from './true-screen.ts';
import { chip, run, soon, type Walk } from './walk.ts';

type Move = (walk: Walk) => Promise<unknown>;

/** The view gets at most four paths a second, so a request's path opens a moment after its answer. */
const curl = "curl -sm2 -o /dev/null $(kubectl get svc web -o jsonpath='{..ip}'); sleep 1";

export const moves: Readonly<Record<string, Move>> = {
  Apply: apply,
  'What if': whatIf,
  'What if, then something newer': async (walk) => {
    await whatIf(walk);
    await pick(walk, [apply, change, request, toggleNode])(walk);
  },
  'a command': change,
  'a request': request,
  'a fault or its repair': toggleNode,
  Undo: undo,
  'a drag along the timeline': drag,
  'a replay': replay,
  'a selection': select,
  'a What if in a box': whatIfInBox,
  'a film': film,
  'a tab': chooseTab,
  'the legend': ({ tab }) => chooseAction(tab.cluster, 'Legend'),
  Back: back,
  'a reload of the window': async (walk) => {
    await pick(walk, [whatIf, request, drag, replay, whatIfInBox, film, select, apply])(walk);
    await expectTrueScreen(walk);
    await expectSameAfterReload(walk);
  },
};

function pick<Item>({ roll }: Walk, items: readonly Item[]): Item {
  return items[roll(items.length)] as Item;
}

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

async function whatIf(walk: Walk): Promise<void> {
  await edit(walk);
  await runCommand(walk.tab, 'What if?');
  await expect(chip(walk)).toHaveText(/A copy/, soon);
  // Half of the time, the next move interrupts the run.
  if (walk.roll(2) === 0) await walk.tab.cluster.getByRole('progressbar').waitFor({ state: 'detached' });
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
  await run(walk, curl);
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
  const done = message(walk.tab, 'Undone:');
  await done.getByRole('button', { name: /^(?:Close|Dismiss)/ }).click();
}

async function drag(walk: Walk): Promise<void> {
  await toTop(walk);
  const { page, cluster } = walk.tab;
  const rail = await cluster.getByRole('slider', { name: 'Time' }).boundingBox();
  // Deadlines stand to the right of the handle, and a drag to there stays in the present.
  const now = await cluster.locator('.history .handle').boundingBox();
  if (rail === null || now === null) throw new Error('The timeline is not on screen.');
  const y = rail.y + rail.height / 2;
  await page.mouse.move(now.x + now.width / 2, y);
  await page.mouse.down();
  await page.mouse.move(rail.x + ((now.x - rail.x) * walk.roll(60)) / 100, y, { steps: 8 });
  await page.mouse.up();
  await expect(chip(walk)).toHaveText(/Replay|Repeated/, soon);
}

async function replay(walk: Walk): Promise<void> {
  const { cluster } = walk.tab;
  await change(walk);
  await toTop(walk);
  // A selection outlasts a command, and its card offers no replay.
  await clearSelection(walk);
  await chooseAction(cluster, 'Replay your');
  await cluster.getByRole('button', { name: 'Pause replay' }).click();
  await cluster.getByRole('button', { name: 'Play replay' }).waitFor();
}

async function select(walk: Walk): Promise<void> {
  const { cluster } = walk.tab;
  await chooseTab(walk, 'Application');
  // On a selected workload, Enter goes on to its pods.
  await clearSelection(walk);
  await cluster.locator('kl-application [data-part="card deployments/default/web"]').press('Enter');
  await cluster.getByRole('button', { name: 'Clear selection' }).waitFor();
}

async function clearSelection({ tab }: Walk): Promise<void> {
  const clear = tab.cluster.getByRole('button', { name: 'Clear selection' });
  if (await clear.isVisible()) await clear.click();
  await clear.waitFor({ state: 'detached' });
}

async function whatIfInBox(walk: Walk): Promise<void> {
  const { cluster } = walk.tab;
  await select(walk);
  await cluster.getByRole('button', { name: 'Look Inside web', exact: true }).first().click();
  await chooseAction(cluster, 'What if…');
  const runAgain = cluster.getByRole('button', { name: 'Run again' });
  await runAgain.waitFor();
  if (walk.roll(2) === 0) return;
  await runAgain.click();
  await runAgain.waitFor({ state: 'detached' });
  await cluster.getByRole('progressbar').waitFor({ state: 'detached' });
}

async function film(walk: Walk): Promise<void> {
  await run(walk, `${curl}; ${curl}`);
  await chooseTab(walk, 'Application');
  await chooseAction(walk.tab.cluster, 'Watch the traffic');
  await walk.tab.cluster.locator('kl-film').waitFor();
}

async function chooseTab(walk: Walk, name = pick(walk, ['Application', 'Architecture'])): Promise<void> {
  await toTop(walk);
  await walk.tab.cluster.getByRole('tab', { name }).click();
  await expect(walk.tab.cluster.getByRole('tab', { name, selected: true })).toBeVisible(soon);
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
