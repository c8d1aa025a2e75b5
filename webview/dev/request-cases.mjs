// The states of the picture of a request that view.browser.test.ts checks, and what it does in them as a user.
import assert from 'node:assert/strict';
import { shell } from './cluster-stories.mjs';
import { choose } from './frame-actions.mjs';

const send = (order) => `packet~${JSON.stringify(order)}`;
const toShop = send({ entrance: 'ingresses/default/shop' });
const drawn = (page, text) => page.locator('kl-box text', { hasText: text }).first().waitFor();
const setup = [
  'file~ingress-nginx.yaml',
  shell(`kubectl create deployment hello --image=nginx:1.27 --replicas=3
kubectl expose deployment hello --port=80 --type=LoadBalancer
kubectl create namespace dev
kubectl run client -n dev --image=nginx:1.27-alpine`),
  'skip~40000',
  'file~tiers.yaml',
  'skip~30000',
];
const wrongPort = shell(`kubectl patch service api -p '{"spec":{"ports":[{"port":80,"targetPort":3000}]}}'`);

/** @type {({ name: string, do?: string[] } & Record<string, unknown>)[]} */
const states = [
  { name: 'request-simple', do: [...setup, send({ service: 'default/hello', count: 10 })] },
  { name: 'request-tiers', do: [toShop], place: { call: 2 } },
  {
    name: 'request: a bead moves during Play, unless the user prefers reduced motion',
    async use(page) {
      await page.getByRole('button', { name: 'Play replay' }).click();
      await page.locator('.kl-packet').waitFor({ state: 'attached' });
      assert.equal(await page.locator('.kl-packet').isVisible(), false);
      await page.emulateMedia({ reducedMotion: 'no-preference' });
      await page.evaluate(() => globalThis.view.conductor.goToStep(1));
      await page.getByRole('button', { name: 'Play replay' }).click();
      await page.waitForFunction(() => (document.querySelector('.kl-packet')?.getBoundingClientRect().x ?? 0) > 250);
      await page.emulateMedia({ reducedMotion: 'reduce' });
      await page.evaluate(() => globalThis.view.conductor.goToStep(3));
    },
  },
  { name: 'request-sequence', sequence: true },
  { name: 'request-text', text: true },
  { name: 'request-policy', do: [shell('kubectl exec deploy/web -- nc -zvw5 db 80'), 'skip~1000'] },
  { name: 'request-dns', do: [shell('kubectl exec -n dev client -- curl http://api'), 'skip~1000'] },
  { name: 'request-port', do: [wrongPort, 'skip~3000', toShop] },
  { name: 'request-why', open: true },
  { name: 'request-drill', drill: true },
  {
    name: 'request: the keyboard steps back, opens a pod, and returns to the request and to the cluster',
    async use(page) {
      await drawn(page, '3000 closed');
      await page.keyboard.press('ArrowLeft');
      await drawn(page, 'Service web');
      await page.locator('.box-part[data-id^="pods/default/web-"]').first().press('Enter');
      await page.locator('.crumb-here', { hasText: 'Pod web-' }).waitFor();
      await page.keyboard.press('Escape');
      await choose(page, 'Send again');
      await page.getByRole('button', { name: 'Run cluster' }).press('Enter');
      await drawn(page, 'targetPort 3000');
      await page.keyboard.press('Escape');
      await page.locator('kl-architecture').waitFor();
    },
  },
  {
    name: 'request: the card opens a failed request of steady traffic',
    do: [shell('kubectl delete pod api-next --now; kubelab traffic start ingress/shop'), 'skip~70000'],
    packet: false,
    tab: 'application',
    async use(page) {
      await choose(page, 'Show a failed request');
      await drawn(page, '3000 closed');
    },
  },
  { name: 'request-entrance', packet: false, tab: 'application', select: 'ingresses/default/shop' },
];

/** @type {{ cluster: string, states: typeof states }} */
export const requestStory = { cluster: 'workers=3', states: states.map((state) => ({ packet: true, ...state })) };
