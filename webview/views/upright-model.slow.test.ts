// Tests what the upright picture shows: steps of a request, failures, many nodes, and a packet.
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { components } from '../dev/rows.ts';
import type { Scene } from '../dev/scene.ts';
import * as written from '../dev/written.ts';
import { wideFont } from '../layout/font.ts';
import { buildTrace } from '../store/build-trace.ts';
import { sendingPod } from '../store/packet-sender.ts';
import { applyDelta, emptyPicture } from '../store/picture.ts';
import { allSteps } from '../store/request-steps.ts';
import * as the from '../testing/pictures.ts';
import { uprightModel, type UprightInput } from './upright-model.ts';

function modelOf({ live, episode, walk }: Scene, part: Partial<UprightInput> = {}) {
  if (live === undefined) {
    throw new Error('a scene with a picture');
  }
  const trace = episode === undefined ? undefined : buildTrace(episode);
  return uprightModel({
    picture: applyDelta(emptyPicture, { ...live, reset: true }),
    trace,
    steps: trace === undefined ? [] : allSteps(trace),
    step: 0,
    width: 510,
    height: 388,
    font: wideFont,
    walk,
    followed: '',
    selected: '',
    ...part,
  });
}

describe('the upright picture of a request', () => {
  const followed = 'pods/shop/web-7d9f8c6b5-x2kqp';

  it('names the component that acts in every step', () => {
    const { steps } = buildTrace(written.ordinary.episode ?? never());
    for (const { number } of steps) {
      const model = modelOf(written.ordinary, { step: number, followed });
      const actors = [
        ...model.clients.map(({ lit }) => lit),
        ...model.nodes.map(({ agent }) => agent?.lit),
        model.apiServer.lit,
        model.etcd.lit,
      ];
      expect(actors.some((lit) => lit?.current)).toBe(true);
    }
  });

  it('gives each actor one column, at rest and in every step, and shows it while it acts', () => {
    const names = ['deployment', 'replicaset', 'job', 'cronjob', 'endpointslice', 'ttl'].map((name) => `${name}-controller`);
    const actors = fc.array(fc.constantFrom('kube-scheduler', ...names), { maxLength: 8 });
    fc.assert(
      fc.property(actors, fc.integer({ min: 300, max: 1200 }), (chain, width) => {
        const trace = buildTrace(the.chainOf(...chain));
        const steps = allSteps(trace);
        const columns = new Map<string, string>();
        for (let step = 0; step <= steps.length; step++) {
          const { clients, geometry } = modelOf(the.smallScene, { trace, steps, step, width, height: 268 });
          for (const [index, { key }] of clients.entries()) {
            const box = JSON.stringify(geometry.clients[index]);
            expect(columns.get(key) ?? box).toBe(box);
            columns.set(key, box);
          }
          expect(geometry.clients).toHaveLength(clients.length);
          expect(clients.filter(({ lit }) => lit?.current)).toHaveLength(Math.min(step, 1));
        }
      }),
    );
  });

  it('has the step’s number, verb and object at the ports, and the node that the scheduler chose', () => {
    const { clients } = modelOf(written.ordinary, { step: 6, followed });
    expect(clients.map(({ lit, text }) => [lit?.steps.at(-1), ...(text ?? [])])).toEqual([
      [1, 'patch', 'Deployment'],
      [4, 'update', 'ReplicaSet'],
      [5, 'create', 'pod'],
      [6, 'bind to', 'node-2'],
    ]);
  });
});

describe('the upright picture without room for all names', () => {
  it('shows the user and the client that acts, and the number of the others', () => {
    const shown = (step: number, width: number) => modelOf(written.ordinary, { step, width }).clients.map(({ key }) => key);
    expect(shown(4, 510)).toHaveLength(4);
    expect(shown(4, 300)).toEqual(['kubectl', 'deployment-controller']);
    expect(shown(6, 300)).toEqual(['kubectl', 'kube-scheduler']);
  });

  it('shows only the nodes on the way of a packet', () => {
    const names = (width: number) => modelOf(written.packet, { width }).nodes.map(({ row }) => row.name);
    expect(names(510)).toEqual(['node-1', 'node-2', 'node-3']);
    expect(names(300)).toEqual(['node-1', 'node-2']);
  });
});

describe('the upright picture of failures', () => {
  it('has the reason of a failing pod in a second line, also in a low panel', () => {
    const { live } = written.failure;
    const model = modelOf({ ...written.failure, live: live && { ...live, etcd: live.etcd.slice(-1) } }, { height: 268 });
    const node = model.nodes.findIndex(({ row }) => row.name === 'node-2');
    const failing = model.nodes[node]?.pods.findIndex(({ broken }) => broken) ?? -1;
    expect(model.nodes[node]?.pods[failing]?.words).toBe('CrashLoopBackOff');
    expect(model.geometry.nodes[node]?.plan.lines.find(({ pod }) => pod === failing)?.lines).toBe(2);
  });

  it('reports a lost quorum only when fewer than a majority of etcd members are available', () => {
    expect([modelOf(written.failure), modelOf(written.quorum)].map(({ etcd }) => etcd.verdict)).toEqual(['', 'no quorum']);
  });

  it('knows which clients are down', () => {
    const live = written.ordinary.live ?? never();
    const rows = components(
      live.nodes.map(({ name }) => name),
      ['kube-scheduler'],
    );
    const { clients } = modelOf({ ...written.ordinary, live: { ...live, components: rows } });
    expect(clients.filter(({ up }) => !up).map(({ key }) => key)).toEqual(['kube-scheduler']);
  });
});

describe('the upright picture of many nodes', () => {
  it('shows two nodes with a problem, and all others in the last column', () => {
    const model = modelOf(written.manyScene(50, 40));
    expect(model.nodes).toHaveLength(2);
    expect(model.nodes.map(({ row }) => row.name)).toContain('node-34');
    expect(model.rest?.nodes).toHaveLength(48);
  });

  it('shows the selected node, and the node of the pod that the step is about', () => {
    const pod = written.manyScene(50, 40).live?.pods.find(({ node }) => node === 'node-17') ?? never();
    const model = modelOf(written.manyScene(50, 40), { selected: 'nodes/node-40', followed: `pods/${pod.namespace}/${pod.name}` });
    expect(model.nodes.map(({ row }) => row.name)).toEqual(['node-17', 'node-40']);
  });
});

describe('the upright picture of a packet', () => {
  it('leads from the client below the nodes to the pod that answered', () => {
    const { route, numbers, nodes, geometry } = modelOf(written.packet);
    expect(geometry.folded).toBe(true);
    expect(nodes.flatMap(({ pods }) => pods.filter(({ isEnd }) => isEnd).map(({ object }) => object))).toEqual([the.NEW_POD]);
    expect([route?.outside.length, route?.inside !== undefined, route?.lost]).toEqual([2, true, undefined]);
    expect(numbers).toMatchObject({ client: 1, balancer: 2, rules: 3, pod: 4 });
  });

  it('starts at the pod that sent it, also after a DNS lookup', () => {
    const walk = written.packet.walk ?? never();
    const inside = walk.hops.filter(({ node }) => node !== '');
    const first = inside[0] ?? never();
    const hops = [{ ...first, place: 'coredns', node: '' }, { ...first, place: 'shop/client' }, ...inside];
    const { route } = modelOf({ ...written.packet, walk: { ...walk, hops } });
    expect([route?.outside, route?.client, sendingPod({ ...walk, hops })]).toEqual([[], undefined, 'pods/shop/client']);
  });

  it('ends at the load balancer if no node accepted the packet', () => {
    const walk = written.packet.walk ?? never();
    const hops = walk.hops.filter(({ node, direction }) => node === '' && direction === 'out');
    const { route } = modelOf({ ...written.packet, walk: { ...walk, outcome: 'dropped', hops } });
    expect([route?.outside.length, route?.inside, route?.lost !== undefined]).toEqual([1, undefined, true]);
  });
});

function never(): never {
  throw new Error('the scene lacks it');
}
