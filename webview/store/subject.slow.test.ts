// Tests the captions in a real simulated cluster: for the result of a request, and for problems.
import { beforeAll, describe, expect, it } from 'vitest';
import type { Cluster, PacketWalk } from '../../lab-cluster/index.ts';
import { packetAction } from '../../lab-cluster/cluster/inputs/packet-action.ts';
import { bootedCluster } from '../../lab-cluster/testing/fixtures/boot.ts';
import { deploymentManifest, serviceManifest } from '../../lab-cluster/testing/fixtures/manifests.ts';
import { viewOf } from '../dev/cluster-state.ts';
import { reduce } from './reduce.ts';
import { captionOf } from './subject.ts';
import { insideOffer } from '../subjects/packet.ts';

const deployments = '/apis/apps/v1/namespaces/default/deployments';

function apply(cluster: Cluster, body: unknown): void {
  cluster.apply({ type: 'api', request: { method: 'POST', path: deployments, body } });
}

function withUnknownImage(): Cluster {
  const cluster = bootedCluster();
  apply(cluster, deploymentManifest('typo', 1, 'ngnix:1.27'));
  cluster.runUntil(cluster.nowUs + 5_000_000);
  return cluster;
}

describe('the caption', () => {
  /** Tests only read this cluster. */
  let cluster: Cluster;
  beforeAll(() => {
    cluster = bootedCluster();
    apply(cluster, deploymentManifest('web', 3));
    cluster.runToIdle(60_000_000);
  });

  it('says what the request led to', () => {
    expect(captionOf(viewOf(cluster))).toMatchObject({
      tone: 'ok',
      text: expect.stringMatching(/^\*\*web\*\* is ready\. All 3 pods are running/),
    });
  });

  it('says after a dry run that nothing changed', () => {
    const request = {
      method: 'POST',
      path: deployments,
      query: { dryRun: 'All' },
      body: deploymentManifest('trial', 3),
    } as const;
    const tried = bootedCluster({ seed: 4 });
    tried.apply({ type: 'api', request });
    tried.runToIdle(60_000_000);
    const state = viewOf(tried);
    expect(captionOf(state).text).toBe('The API server would accept this. It was a dry run, so nothing changed.');
  });

  it('offers to send a packet to a Service', () => {
    const served = bootedCluster({ seed: 3 });
    apply(served, deploymentManifest('shop', 0));
    served.runToIdle(60_000_000);
    const body = {
      metadata: { name: 'shop' },
      spec: { type: 'NodePort', selector: { app: 'shop' }, ports: [{ port: 80 }] },
    };
    served.apply({ type: 'api', request: { method: 'POST', path: '/api/v1/namespaces/default/services', body } });
    served.runToIdle(60_000_000);
    const order = { service: 'default/shop', browser: 'page' };
    expect(captionOf(viewOf(served)).offer).toEqual({ label: 'Send Request', do: 'sendRequest', order });
  });

  it.each([
    [{}, /^Send from node-/],
    [{ clusterIP: 'None' }, /^Send from a pod$/],
  ])('offers a sender that can reach an internal Service with %j', async (fields, label) => {
    const served = bootedCluster({ seed: 3, addons: true });
    apply(served, deploymentManifest('shop', 1));
    const body = { metadata: { name: 'shop' }, spec: { selector: { app: 'shop' }, ports: [{ port: 80 }], ...fields } };
    served.apply({ type: 'api', request: { method: 'POST', path: '/api/v1/namespaces/default/services', body } });
    served.runToIdle(60_000_000);
    const send = (order: Parameters<typeof packetAction>[0]) =>
      new Promise<PacketWalk>((resolve) => {
        served.act(packetAction(order), resolve);
        served.runToIdle(60_000_000);
      });
    const walk = await send({ service: 'default/shop' });
    const offer = insideOffer(walk, viewOf(served));
    expect(offer?.label).toMatch(label);
    expect(offer?.do === 'sendRequest' && (await send(offer.order)).outcome).toBe('answered');
  });

  it('describes the current state of a Service, not its first rules', () => {
    const served = bootedCluster({ seed: 3 });
    apply(served, deploymentManifest('shop', 0));
    served.runToIdle(60_000_000);
    served.apply({
      type: 'api',
      request: { method: 'POST', path: '/api/v1/namespaces/default/services', body: serviceManifest('shop') },
    });
    served.runToIdle(60_000_000);
    expect(captionOf(viewOf(served)).text).toBe('**Service shop** has no ready pod behind it.');
  });

  it('says how many pods are ready while others start', () => {
    const busy = bootedCluster({ seed: 2 });
    apply(busy, deploymentManifest('slow', 2));
    busy.runUntil(busy.nowUs + 500_000);
    expect(captionOf(viewOf(busy)).text).toBe('**slow** is starting: 0 of 2 pods are ready.');
  });

  it('says nothing of the pods in kube-system while they start', () => {
    const whole = bootedCluster({ seed: 2, addons: true });
    whole.runUntil(whole.nowUs + 3_000_000);
    const state = viewOf(whole);
    expect(state.picture.pods.size).toBe(6);
    expect(
      [...state.picture.podsByNode.values()]
        .flat()
        .map(({ name }) => name.replace(/-.*/, ''))
        .sort(),
    ).toEqual(['coredns', 'coredns', 'metrics']);
    expect(captionOf(state).text).toBe('The cluster is ready. Apply a file to see what happens.');
  });

  it('offers to restart a process that is down', () => {
    const broken = bootedCluster({ seed: 5 });
    broken.apply({ type: 'kill', process: 'kube-scheduler' });
    broken.runToIdle(60_000_000);
    const state = viewOf(broken);
    const offer = { label: expect.stringContaining('kube-scheduler'), do: 'repairFault', id: 1 };
    expect(captionOf(state)).toMatchObject({
      text: 'You stopped the **Scheduler**: new pods get no node.',
      links: [offer, { do: 'showFaultReport', id: 1 }],
    });
    const selection = { kind: 'component', component: 'kube-scheduler' } as const;
    expect(captionOf(reduce(state, { do: 'select', selection })).offer).toEqual(offer);
  });

  it('describes an image that does not exist as a problem with facts', () => {
    const state = viewOf(withUnknownImage());
    expect(captionOf(state)).toMatchObject({
      tone: 'bad',
      problem: { index: 0, of: 1 },
      text: '**typo** cannot start: image ngnix:1.27 does not exist or needs a login.',
    });
  });

  it('names the pod that replaces a deleted one', () => {
    const replaced = bootedCluster({ seed: 6 });
    apply(replaced, deploymentManifest('shop', 1));
    replaced.runToIdle(60_000_000);
    const [pod] = replaced.picture().pods;
    replaced.apply({
      type: 'api',
      request: { method: 'DELETE', path: `/api/v1/namespaces/default/pods/${pod?.name}` },
    });
    replaced.runToIdle(60_000_000);
    expect(captionOf(viewOf(replaced)).text).toMatch(
      /^You deleted \*\*shop-\w+-\w{5}\*\*\. A controller created \*\*shop-\w+-\w{5}\*\* in its place\.$/,
    );
  });

  it('names both labels when the selector of a refused workload does not match its template', () => {
    const refusing = bootedCluster({ seed: 7 });
    const manifest = deploymentManifest('shop', 1) as { spec: { selector: { matchLabels: object } } };
    apply(refusing, { ...manifest, spec: { ...manifest.spec, selector: { matchLabels: { app: 'shoop' } } } });
    refusing.runToIdle(60_000_000);
    expect(captionOf(viewOf(refusing)).text).toContain('the selector says app=shoop, the label says app=shop.');
  });

  it('says why the last request was refused', () => {
    const failing = withUnknownImage();
    apply(failing, deploymentManifest('Web', 1));
    failing.runToIdle(60_000_000);
    const caption = captionOf(viewOf(failing));
    expect(caption.text).toMatch(
      /^\*\*API server\*\* refused \*\*Deployment Web\*\*: metadata\.name “Web” is invalid: a lowercase/,
    );
    expect(caption.problem).toEqual({ index: 0, of: 2 });
  });
});
