// The states of a What if that view.browser.test.ts checks, and what it does in them as a user.
import assert from 'node:assert/strict';
import { shell } from './cluster-stories.mjs';
import { choose } from './frame-actions.mjs';

const box = { kind: 'workload', name: 'deployments/default/web' };
const pod = { kind: 'pod', name: 'default/db-1' };
const template = (name, more) =>
  `selector: {matchLabels: {app: ${name}}}, template: {metadata: {labels: {app: ${name}}}, spec: {containers: [{name: web, image: "nginx:1.27", ports: [{containerPort: 80}], ${more}}]}}`;
const create = (kind, name, spec) =>
  shell(`echo '{apiVersion: apps/v1, kind: ${kind}, metadata: {name: ${name}}, spec: {${spec}}}' | kubectl apply -f -
kubectl create service loadbalancer ${name} --tcp=80:80`);
const slowStart =
  'command: [sh, -c, "sleep 4; exec nginx -g \\"daemon off;\\""], lifecycle: {preStop: {sleep: {seconds: 5}}}';
const rollout = [
  create(
    'Deployment',
    'web',
    `replicas: 4, strategy: {rollingUpdate: {maxSurge: 1, maxUnavailable: 1}}, ${template('web', slowStart)}`,
  ),
  'skip~30000',
  shell('kubelab traffic start service/web --rate 3'),
  'skip~20000',
  shell('kubectl set image deployment/web web=nginx:1.28'),
  'skip~40000',
];
const deletion = [
  shell('kubelab traffic stop'),
  create('StatefulSet', 'db', `replicas: 2, ${template('db', '')}`),
  'skip~20000',
  shell('kubectl scale statefulset db --replicas=1'),
  'skip~5000',
];
const leakScript = 'while true; do head -c 3000000 /dev/zero >> /dev/shm/kept; sleep 5; done';
const leaking = (limit) =>
  `{apiVersion: apps/v1, kind: Deployment, metadata: {name: cart}, spec: {${template('cart', `command: [sh, -c, "${leakScript}"], resources: {limits: {memory: ${limit}}}`)}}}`;
const edited = (text) => ({ files: [{ name: 'cart.yaml', text }], namespace: 'default' });
const wrongProbe = [
  shell('kubectl delete deployment cart; kubectl delete service db'),
  create('Deployment', 'docs', template('docs', 'livenessProbe: {httpGet: {path: /healthz, port: 80}}')),
  'skip~100000',
];
const focused = (page, selector) => page.locator(`${selector}:focus`).waitFor();

/** @type {({ name: string, do?: string[] } & Record<string, unknown>)[]} */
const states = [
  { name: 'what-if-choose', do: rollout, box, whatIf: {} },
  { name: 'what-if-invalid', box, whatIf: { field: 'preStop', value: '99 s' } },
  { name: 'what-if-result', box, whatIf: { field: 'readinessProbe' } },
  { name: 'what-if-text', box, text: true, whatIf: { field: 'strategy' } },
  {
    name: 'what-if: the keyboard chooses a field, runs it, moves the handle, writes the change, and gets the focus back',
    box,
    async use(page) {
      const { keyboard } = page;
      await choose(page, 'What if…');
      await focused(page, '[aria-label^=readinessProbe]');
      await keyboard.press('Tab');
      await keyboard.type('2');
      await keyboard.press('Enter');
      await page.locator('.panel:has(.clock-chip.copy) .card:not(:has(progress))').waitFor();
      await focused(page, '.what-if-paper');
      await page.getByRole('slider').press('Home');
      await page
        .locator('[aria-valuetext$="As it ran: 4 of 4 ready. What if: 4 of 4 ready"][aria-valuenow="0"]')
        .waitFor();
      await choose(page, 'Write to web.yaml');
      await keyboard.press('w');
      await page.getByRole('rowheader', { name: 'Failed requests' }).waitFor();
      assert.equal(await page.evaluate(() => globalThis.live.commands.at(-1)), 'write maxUnavailable');
      await keyboard.press('Escape');
      await page.locator('.what-if-paper').waitFor();
      await keyboard.press('Escape');
      await focused(page, '[aria-label^=maxUnavailable]');
      await keyboard.press('Escape');
      await focused(page, '.box-part');
    },
  },
  {
    name: 'what-if: a blue label of the chart chooses its field, and the menu another one',
    box,
    async use(page) {
      await page.locator('kl-lanes [data-part="limit/maxSurge"]').click();
      await focused(page, '[aria-label^=maxSurge]');
      await page.getByRole('combobox', { name: 'More fields' }).selectOption('grace period');
      await focused(page, '[aria-label^=grace]');
      assert.equal(await page.locator('.what-if-field').count(), 4);
    },
  },
  { name: 'what-if-link', do: deletion, box: pod },
  { name: 'what-if-pod', box: pod, whatIf: { field: 'preStop' } },
  {
    name: 'what-if-leak',
    do: [shell(`echo '${leaking('16Mi')}' | kubectl apply -f -`), 'skip~120000'],
    tryEdit: edited(leaking('60Mi')),
  },
  { name: 'what-if-rejected', tryEdit: edited(leaking('lots')) },
  { name: 'what-if-repair', do: wrongProbe, tryEdit: { broken: 'deployments/default/docs' } },
  {
    name: 'what-if-later',
    box: { kind: 'workload', name: 'deployments/default/docs' },
    whatIf: { field: 'livenessProbe', value: 'after 300 s' },
  },
  {
    name: 'what-if-offer',
    do: [shell('kubectl create deployment cart --image=nginx:1.277'), 'skip~60000', 'skip~5000'],
    tab: 'application',
  },
  {
    name: "what-if: a problem's card tries its repair, which can be cancelled",
    tab: 'application',
    async use(page) {
      await page.locator('.card.bad').waitFor();
      await choose(page, 'What if?');
      await page.getByRole('button', { name: 'Cancel' }).click();
      await page.locator('.clock-chip.copy').waitFor({ state: 'detached' });
    },
  },
];

export const whatIfStory = { cluster: 'workers=2', states };
