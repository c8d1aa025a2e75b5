// The scenes of the cluster view.
import type { Frame } from 'playwright-core';
import { card, openExplanation, pastBar, returnToLive, chooseAction } from '../../drive/cluster-page.ts';
import { SHOP } from '../../drive/shop.ts';
import { deploymentText, serviceText, together } from '../../manifests.ts';
import type { PageTab } from '../driver.ts';
import { button, openText, ready, runCommand } from '../file-steps.ts';
import { largeView, moveSplitter, PLAYGROUND, pane, run, type Scene, startSample, viewTab } from './scene.ts';
import { askAboutRollout } from '../what-if-steps.ts';

/** The cluster view is then about 800 pixels wide. */
const WIDTH = 1160;
const WRONG_PORT = `apiVersion: v1
kind: Service
metadata:
  name: web
spec:
  selector:
    app: web
  ports:
    - port: 80
      targetPort: 8111
`;

const SLOW_START = `apiVersion: apps/v1
kind: Deployment
metadata: { name: web }
spec:
  replicas: 4
  strategy: { rollingUpdate: { maxSurge: 1, maxUnavailable: 1 } }
  selector: { matchLabels: { app: web } }
  template:
    metadata: { labels: { app: web } }
    spec:
      containers:
        - name: nginx
          image: nginx:1.27
          command: [sh, -c, 'sleep 4; exec nginx -g "daemon off;"']
          ports: [{ containerPort: 80 }]
          lifecycle: { preStop: { sleep: { seconds: 2 } } }
`;

export const clusterScenes: Readonly<Record<string, Scene>> = {
  replay: {
    address: PLAYGROUND,
    window: [WIDTH, 780],
    async act(tab) {
      await card(await replayedStep(tab, 6), 'The scheduler chose').waitFor();
      return [pane(tab, 'picture')];
    },
  },
  sequence: {
    address: PLAYGROUND,
    window: [WIDTH, 780],
    async act(tab) {
      const view = await replayedStep(tab, 8);
      await chooseAction(view, 'Sequence');
      return [pane(tab, 'picture')];
    },
  },
  why: {
    address: PLAYGROUND,
    window: [WIDTH, 580],
    async act(tab) {
      await applyText(tab, 'web.yaml', together(deploymentText('web', 2), WRONG_PORT));
      const view = await liveView(tab, 'Application');
      await tab.pane.getByRole('button', { name: '2/2 ready' }).waitFor();
      await card(view, '8111').waitFor();
      await openExplanation(view);
      return [pane(tab, 'picture')];
    },
  },
  application: {
    address: PLAYGROUND,
    window: [WIDTH, 700],
    async act(tab) {
      // Below the lower Service, the note crosses no line.
      await applyText(
        tab,
        'shop.yaml',
        SHOP.replace('cahce', 'cache').replace('selector: { app: orders', 'selector: { app: order'),
      );
      await run(tab, 'kubectl wait --for=condition=Available deployment --all');
      const view = await liveView(tab, 'Application');
      await card(view, 'orders').waitFor();
      await view.locator('[data-problem]').first().waitFor();
      return [pane(tab, 'picture')];
    },
  },
  traffic: {
    address: PLAYGROUND,
    window: [WIDTH, 620],
    async act(tab) {
      await applyText(tab, 'web.yaml', together(deploymentText('web', 3), serviceText('web', 'LoadBalancer')));
      await run(tab, 'kubectl wait --for=condition=Available deployment/web; sleep 5');
      await run(tab, 'kubelab traffic start service/web --rate 50');
      await run(tab, 'kubectl rollout restart deployment/web; sleep 10');
      const view = await viewTab(tab, 'Application');
      await returnToLive(view);
      await card(view, 'failed').waitFor();
      return [pane(tab, 'picture')];
    },
  },
  packet: {
    address: PLAYGROUND,
    window: [WIDTH, 780],
    async act(tab) {
      await startSample(tab);
      const view = await liveView(tab, 'Architecture');
      await chooseAction(view, 'Send Request');
      await chooseAction(view, 'Send 10');
      await view.locator('kl-box text', { hasText: / of 1\d: / }).waitFor();
      return [pane(tab, 'picture')];
    },
  },
  'what-if': {
    address: PLAYGROUND,
    window: [1100, 780],
    async act(tab) {
      await applyText(tab, 'web.yaml', SLOW_START);
      await run(tab, 'kubectl expose deployment web; kubectl wait --for=condition=Available deployment/web; sleep 12');
      await askAboutRollout(tab, 'readinessProbe');
      await moveSplitter(tab, 'Height of the terminal', 779);
      return [pane(tab, 'picture')];
    },
  },
  timeline: {
    address: PLAYGROUND,
    window: [WIDTH, 520],
    async act(tab) {
      await startSample(tab);
      await run(tab, 'kubectl scale deployment web --replicas=6; sleep 6');
      await run(tab, 'kubectl set image deployment/web nginx=nginx:1.28; sleep 10');
      await run(tab, 'kubectl delete deployment web; sleep 3');
      const view = await liveView(tab, 'Application');
      const deletion = view.locator('.time-bar .mark').last();
      const { x = 0, y = 0 } = (await deletion.boundingBox()) ?? {};
      await deletion.hover();
      await tab.page.mouse.down();
      await tab.page.mouse.move(x - 10, y + 20, { steps: 4 });
      await tab.page.mouse.up();
      await pastBar(view).waitFor();
      return [pane(tab, 'picture')];
    },
  },
  nodes: {
    address: PLAYGROUND,
    window: [WIDTH, 790],
    async act(tab) {
      await startSample(tab);
      const view = await liveView(tab, 'Architecture');
      await run(tab, 'kubelab machine node-1 off');
      await view.locator('kl-architecture').getByRole('button', { name: 'Skip ahead' }).click();
      await card(view, 'node-1 is NotReady').waitFor();
      return [pane(tab, 'picture')];
    },
  },
  'high-availability': {
    address: PLAYGROUND,
    window: [1320, 600],
    async act(tab) {
      const view = await loseControlPlaneNode(tab);
      await view.getByText('2 of 3 ready').first().waitFor({ state: 'attached' });
      return [pane(tab, 'picture')];
    },
  },
  etcd: {
    address: PLAYGROUND,
    window: [WIDTH, 700],
    async act(tab) {
      const view = await loseControlPlaneNode(tab);
      await view.locator('kl-architecture [data-component^=etcd]').first().click();
      await openExplanation(view);
      return [pane(tab, 'picture')];
    },
  },
  playground: {
    address: PLAYGROUND,
    window: [1100, 800],
    async act(tab) {
      await startSample(tab);
      await returnToLive(await viewTab(tab, 'Architecture'));
      await moveSplitter(tab, 'Height of the terminal', 630);
      await run(tab, 'kubectl get pods');
    },
  },
};

async function applyText(tab: PageTab, name: string, text: string): Promise<void> {
  await openText(await ready(tab), name, text);
  await tab.apply();
}

async function liveView(tab: PageTab, name: 'Application' | 'Architecture'): Promise<Frame> {
  const view = await largeView(tab, name);
  await returnToLive(view);
  return view;
}

async function replayedStep(tab: PageTab, step: number): Promise<Frame> {
  await startSample(tab);
  const view = await liveView(tab, 'Architecture');
  await view.locator('.time-bar').getByTitle('first-app.yaml').click();
  await view.locator(`.step-track .step[data-number="${step}"]`).click();
  await view.locator(`.card[data-number="${step}"]`).waitFor();
  return view;
}

async function loseControlPlaneNode(tab: PageTab): Promise<Frame> {
  await runCommand(await ready(tab), 'Create Cluster from a Preset', 'stacked');
  await button(tab, 'Replace Cluster').click();
  await tab.untilTerminalShows(/has stopped.*\$/);
  await run(tab, 'kubelab machine control-plane-2 off; sleep 8');
  return liveView(tab, 'Architecture');
}
