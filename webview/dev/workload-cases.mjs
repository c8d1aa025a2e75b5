// The states of a workload's box that view.browser.test.ts checks, and what it does in them as a user.
import { readFileSync } from 'node:fs';
import { parse } from 'yaml';
import { shell } from './cluster-stories.mjs';
import { back, choose } from './frame-actions.mjs';

const file = new URL('../../lab-cluster/explain/boxes/testdata/workload-states.yaml', import.meta.url);
const written = parse(readFileSync(file, 'utf8'), { merge: true, maxAliasCount: -1 });
const crumb = (page, text) => page.locator('.crumb-here').filter({ hasText: text }).waitFor();

/** Each state removes the namespace of the one before it. */
function stateOf(key, name = key) {
  const { open, steps } = written[key];
  const object = open.replace('/', `/${name}/`);
  const inNamespace = (script) => shell(script.replace('kubectl', `kubectl -n ${name}`));
  const actionOf = (step) => {
    if (typeof step === 'number') return `skip~${step * 1000}`;
    if (typeof step === 'string') return inNamespace(step);
    return 'cardAction' in step
      ? `cardAction~${object}@${step.cardAction}`
      : inNamespace(`kubectl apply -f - <<'END'\n${JSON.stringify(step)}\nEND`);
  };
  const prepare = `kubectl delete namespace -l state --wait=false; kubectl create namespace ${name}; kubectl label namespace ${name} state=shown`;
  return {
    name: `workload-${name}`,
    do: ['no-traffic', shell(prepare), ...steps.map(actionOf)],
    box: { kind: 'workload', name: object },
  };
}

const recreate = stateOf('recreate');
const uses = [
  { name: 'workload-text', box: recreate.box, text: true },
  {
    name: 'workload: the keyboard opens a pod, returns, and opens the path of a failed request',
    box: recreate.box,
    async use(page) {
      await page.locator('.box-part').first().focus();
      for (let step = 0; step < 3; step++) await page.keyboard.press('ArrowDown');
      await page.keyboard.press('Enter');
      await crumb(page, 'Pod web-');
      await page.getByRole('navigation').getByRole('button', { name: 'Deployment web' }).press('Enter');
      await page.getByRole('button', { name: /requests failed/ }).press('Enter');
      await page.locator('.step-track.packet').waitFor();
    },
  },
  {
    name: 'workload: the replay of a scaling steps through its box, and Back returns to the tab',
    do: ['no-traffic', 'skip~20000', shell('kubectl -n recreate scale deployment web --replicas 5'), 'skip~20000'],
    tab: 'application',
    async use(page) {
      await page.evaluate(() => globalThis.view.conductor.replays.showAction(globalThis.view.store.state.flow.root));
      await crumb(page, 'Deployment web');
      // The arrow keys work once the box has loaded.
      await page.locator('.box-part').first().waitFor();
      const step = await page.evaluate(() => globalThis.view.store.state.subject.number);
      await page.keyboard.press('ArrowRight');
      await page.locator(`.card[data-number="${step + 1}"]`).waitFor();
      await back(page);
      await page.locator('kl-application').waitFor();
      await page.locator(`.card[data-number="${step + 1}"]`).waitFor();
    },
  },
  {
    name: 'workload: Open on its card in the Application picture shows its box, and a button starts a rollout',
    tab: 'application',
    async use(page) {
      await page.locator('.in-picture svg [data-object="deployments/recreate/web"]').first().press('Enter');
      await page.getByRole('button', { name: 'Look Inside web', exact: true }).click();
      await crumb(page, 'Deployment web');
      await choose(page, 'Restart');
      await page.locator('kl-box text', { hasText: 'revision 3' }).waitFor();
    },
  },
];

const typical = ['rollout', 'stuck', 'stateful', 'job', 'autoscaler', 'daemon', 'cron'];

export const workloadStories = [...typical.map((key) => [stateOf(key)]), [recreate, ...uses]];

const replay = { ...stateOf('rollout', 'replay'), step: 'Deployment' };

/** For screenshots. No state needs the ones before it. */
export const allWorkloadStates = {
  cluster: 'workers=3',
  states: [...Object.keys(written).map((key) => stateOf(key)), replay],
};
