// The states of the cluster view that view.browser.test.ts checks, and what it does in the view as a user.
import assert from 'node:assert/strict';
import { inBoxes } from './box-cases.mjs';
import { choose } from './frame-actions.mjs';
import { walkStory } from './random-walk.mjs';
import { requestStory } from './request-cases.mjs';
import { resultStory } from './result-cases.mjs';
import { hashOf, stories } from './cluster-stories.mjs';
import { workloadStories } from './workload-cases.mjs';
import { whatIfStory } from './what-if-cases.mjs';

const cuts = ['etcd-0@etcd-1', 'etcd-0@etcd-2', 'etcd-1@etcd-2'].map((link) => `fault~cut-link@${link}`);
const pod = 'kl-architecture [data-object^="pods/default/web-"]';

async function openMore(page) {
  await page.keyboard.press('Escape');
  await page.getByRole('button', { name: 'More', exact: true }).press('Enter');
  await page.getByRole('menu').waitFor();
}

async function openMenu(page) {
  await page.keyboard.press('Escape');
  await page.locator(pod).first().click({ button: 'right' });
  await page.getByRole('menu').waitFor();
}

async function openComponentMenu(page) {
  await page.keyboard.press('Escape');
  await page.locator('[data-component="kube-apiserver"]').first().press('m');
  await page.getByRole('menuitem', { name: 'Pause kube-apiserver' }).waitFor();
}

async function search(page, words) {
  await page.keyboard.press('/');
  await page.getByRole('textbox').fill(words);
  await page.locator('.requests li').first().waitFor();
}

async function pointAtComponent(page) {
  await page.mouse.move(0, 0);
  await page.locator('[data-component="kube-scheduler"]').first().hover();
  await page.getByRole('tooltip').waitFor();
}

const answer = (page, text) => page.locator('.card-sentence').filter({ hasText: text }).waitFor();

const button = (page, name) => page.getByRole('button', { name, exact: true });
const atStep = (page, number) => page.locator(`.card[data-number="${number}"]`).waitFor();

const inRunningCluster = [
  {
    name: 'the first Apply plays its whole replay in the Architecture tab, and a click ends it',
    do: ['file~first-app.yaml'],
    tab: 'application',
    async use(page) {
      await page.evaluate(() => globalThis.perform(['introduce', 'resume']));
      await atStep(page, 1);
      await page.locator('.step[aria-label*="kube-proxy"]').waitFor();
      await atStep(page, 2);
      await page.locator('.clock-chip').click();
      await button(page, 'Pause cluster').click();
      await page.locator('kl-architecture').waitFor();
    },
  },
  { name: 'data-flow', do: ['skip~10000'], prepare: pointAtComponent },
  { name: 'menu', prepare: openMenu },
  { name: 'component-menu', prepare: openComponentMenu },
  { name: 'more-menu', prepare: openMore },
  { name: 'explained-component', select: 'kube-controller-manager', open: true },
  {
    name: 'the menu of a pod runs commands on the pod, and gives the focus back',
    async use(page) {
      const object = await page.locator(pod).first().getAttribute('data-object');
      for (const name of ['Follow Logs', 'Open Shell (exec)', 'Port Forward', 'Edit', 'Inject a Fault…']) {
        await page.locator(pod).first().click({ button: 'right' });
        const [item, more] = [name, 'More…'].map((label) => page.getByRole('menuitem', { name: label, exact: true }));
        await more.waitFor();
        if (!(await item.isVisible())) await more.press('Enter');
        await item.press('Enter');
      }
      assert.deepEqual(
        await page.evaluate(() => globalThis.live.commands),
        ['followLogs', 'openShell', 'forwardPort', 'editObject', 'applyFault'].map((command) => `${command} ${object}`),
      );
      assert.equal(await page.locator('kl-architecture :focus').count(), 1);
    },
  },
  {
    name: 'bar: the keyboard opens an action and steps through it, and the card stays in place',
    async use(page) {
      await page.locator('.mark.action').first().press('Enter');
      await atStep(page, 1);
      const place = await page.locator('.card').boundingBox();
      for (let number = 2; number <= 8; number++) {
        await page.keyboard.press('ArrowRight');
        await page.locator(`.step[data-number="${number}"]:focus`).waitFor();
        assert.deepEqual(await page.locator('.card').boundingBox(), place);
      }
      await button(page, 'To now').press('Enter');
      await page.locator('.time-bar.now :focus').waitFor();
    },
  },
  { name: 'requests', do: ['scale~2', 'idle'], prepare: (page) => search(page, 'web') },
  {
    name: 'a search finds the controller that deleted a pod, and opens the trace at its step',
    async use(page) {
      await search(page, 'who deleted my pod web?');
      await page
        .getByRole('status')
        .filter({ hasText: /^\d requests/ })
        .waitFor();
      const row = page.locator('.requests li button').last();
      assert.match(
        await row.innerText(),
        /ReplicaSet controller: delete Pod web-.*First cause: You .* Deployment web/s,
      );
      await row.press('Enter');
      await answer(page, /ReplicaSet controller.* delet/);
      await page.keyboard.press('ArrowLeft');
      await answer(page, /Deployment controller/);
    },
  },
  {
    name: 'bar: Skip ahead runs to each deadline of a node that is off, and a drag and Continue from here undo it',
    async use(page) {
      await choose(page, 'Switch off a node');
      await button(page, 'Run cluster').click();
      for (const text of ['does not know yet', 'is NotReady']) {
        await answer(page, text);
        await button(page.locator('.time-bar'), 'Skip ahead').press('Enter');
      }
      await answer(page, 'being deleted');
      // Each new mark moves the others.
      await button(page, 'Pause cluster').click();
      await button(page, 'Run cluster').waitFor();
      await page.locator('.mark.fault').hover();
      const { x, y } = await page.locator('.mark.fault').boundingBox();
      await page.mouse.move(x + 10, y + 20);
      await page.mouse.down();
      await page.mouse.move(x - 10, y + 20, { steps: 3 });
      await page.mouse.up();
      await answer(page, 'as it was');
      await choose(page, 'Continue from here');
      await page.locator('.card.ok').waitFor();
      await choose(page, 'Return to');
      await answer(page, 'being deleted');
    },
  },
];

const withProblems = [
  { name: 'explained-failure', do: ['typo', 'skip~20000'], open: true },
  {
    name: 'every cause of a problem leads to an object, or to a step with its trace',
    async use(page) {
      // Explain is about what the card says when it's opened.
      await answer(page, 'typo cannot start');
      await page.keyboard.press('w');
      const causes = page.locator('.chain li');
      await causes.first().waitFor();
      const amount = await causes.count();
      assert.ok(amount > 3);
      for (let index = 0; index < amount; index++) {
        await causes.nth(index).getByRole('button').press('Enter');
        await page.getByRole('button', { name: /Clear selection/ }).waitFor();
        const trace = page.getByRole('button', { name: 'Show in its replay' });
        if (await trace.isVisible()) {
          await trace.press('Enter');
          await page.locator('.card[data-number]').waitFor();
        }
        await page.keyboard.press('End');
        await answer(page, 'typo cannot start');
        await page.keyboard.press('w');
      }
    },
  },
  { name: 'webhook', do: ['webhook', 'skip~20000', 'deploy~24', 'skip~20000'], step: 2 },
  { name: 'slow-rollout', do: ['roll', 'skip~30000'] },
  { name: 'etcd-member', select: 'etcd-1', open: true },
  { name: 'etcd-partition', do: [...cuts, 'skip~5000'] },
  {
    name: 'etcd: a partition shows as a lost quorum, and the keyboard reaches the log of a member',
    open: true,
    async use(page) {
      await answer(page, 'etcd has no quorum, so writes fail: 1 of 3 members is available');
      await button(page.locator('.explanation'), 'etcd-0').press('Enter');
      await answer(page, 'etcd-0: candidate, cut off');
      await page.locator('.log-lines').waitFor();
    },
  },
];

const inApplication = [
  {
    name: 'application: the keyboard alone goes from card to card, selects, focuses, filters and fits',
    do: ['file~shop.yaml', 'skip~30000'],
    tab: 'application',
    async use(page) {
      const at = () => page.locator(':focus').getAttribute('data-object');
      const keys = async (...all) => {
        for (const key of all) await page.keyboard.press(key);
      };
      await page.getByRole('button', { name: 'Fit (0)' }).press('Tab');
      assert.equal(await page.locator('.paper [tabindex="0"]:focus').count(), 1);
      await page.locator('g[data-part][data-object="services/default/web"]').focus();
      for (const key of ['ArrowRight', 'ArrowLeft', 'ArrowDown']) {
        if ((await at()) !== 'deployments/default/web')
          await page.locator('g[data-part][data-object="services/default/web"]').press(key);
      }
      assert.equal(await at(), 'deployments/default/web');
      await keys('Enter');
      await answer(page, 'Deployment web');
      await keys('Enter');
      await answer(page, 'Pod web-');
      await keys('m');
      await page.getByRole('menuitem', { name: 'More…' }).press('Enter');
      await page.getByRole('menuitem', { name: 'Focus on web' }).press('Enter');
      await page.getByTitle('Show 1 hidden problem').waitFor();
      assert.equal(await at(), 'deployments/default/web');
      await keys('/');
      await page.locator('input:focus').fill('nothing');
      await page.getByTitle('Show 2 hidden problems').waitFor();
      await keys('Escape', '+', '0', 't');
      await page.getByText('Its link to Deployment db is broken.').waitFor();
    },
  },
  { name: 'application-explained', tab: 'application', open: true },
];

/** Their cards have the same form as those of other steps. */
const alike = /^(step-(you|deployment|replicaset|cloud|endpoints)|build-(api|controllers|proxy|network|dns|done))$/;

export const cases = [
  ...stories.map(({ cluster, states }) => ({
    hash: hashOf(cluster),
    states: states.filter(({ name }) => !alike.test(name)),
  })),
  ...['many', 'empty', 'failed'].map((name) => ({ hash: `state=${name}`, states: [{ name }] })),
  { hash: 'state=empty&preview=shop.yaml', states: [{ name: 'application-preview' }] },
  { hash: hashOf('workers=3'), states: inRunningCluster },
  { hash: hashOf('members=3'), states: withProblems },
  { hash: hashOf('workers=3'), states: inApplication },
  { hash: hashOf('workers=2'), states: inBoxes },
  { hash: hashOf(whatIfStory.cluster), states: whatIfStory.states },
  ...workloadStories.map((states) => ({ hash: hashOf('workers=3'), states })),
  { hash: hashOf(requestStory.cluster), states: requestStory.states },
  { hash: hashOf(resultStory.cluster), states: resultStory.states },
  { hash: hashOf(walkStory.cluster), states: walkStory.states },
];
