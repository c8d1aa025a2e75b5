// Tests kube-proxy as a process: it watches the API, batches changes, and leaves the rules in place when it is killed.
import { expect, test } from 'vitest';
import { services } from '../../../api/core/service/kind.ts';
import type { Service } from '../../../api/core/service/types.ts';
import { endpointSlices } from '../../../api/discovery/endpoint-slice/kind.ts';
import type { EndpointSlice } from '../../../api/discovery/endpoint-slice/types.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { ApiRequest } from '../../../api/shared/requests/request.ts';
import { createNetTransport } from '../../client/net-transport.ts';
import { type Kernel, createKernel } from '../../../base/sim/kernel.ts';
import { NETFILTER_SLOT, type Ruleset, saveText } from '../../../base/sim/netfilter.ts';
import type { Exchange } from '../../../base/sim/sim.ts';
import { startKubeProxy } from './kube-proxy.ts';
import { wordsOf } from '../../../base/sim/decision.ts';

const meta = { uid: 'u', creationTimestamp: '2026-01-01T00:00:00Z', namespace: 'default' };

/** Lists and watches of two collections, over the simulated network. */
class FakeApi {
  readonly objects = new Map<string, KubeObject>();
  readonly #watchers: { readonly path: string; readonly exchange: Exchange }[] = [];
  #revision = 1;

  serve(exchange: Exchange): void {
    const request = exchange.request as ApiRequest;
    if (request.query?.watch === 'true') {
      this.#watchers.push({ path: request.path, exchange });
      exchange.reply({ code: 200, body: undefined }, exchange.ctx);
      return;
    }
    const items = [...this.objects].filter(([key]) => key.startsWith(`${request.path}/`)).map(([, object]) => object);
    const body = { apiVersion: 'v1', kind: 'List', metadata: { resourceVersion: String(this.#revision) }, items };
    exchange.reply({ code: 200, body }, exchange.ctx);
  }

  put(collection: string, object: KubeObject): void {
    const key = `${collection}/${object.metadata.name}`;
    const type = this.objects.has(key) ? 'MODIFIED' : 'ADDED';
    const stored = { ...object, metadata: { ...object.metadata, resourceVersion: String(++this.#revision) } };
    this.objects.set(key, stored);
    for (const { path, exchange } of this.#watchers) {
      if (path === collection && exchange.open) exchange.send({ type, object: stored }, { span: 2, background: false });
    }
  }
}

const SERVICES = `${services.basePath}/services`;
const SLICES = `${endpointSlices.basePath}/endpointslices`;

function service(name: string, clusterIP: string): Service {
  return {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { ...meta, name, resourceVersion: '' },
    spec: { type: 'ClusterIP', clusterIP, ports: [{ name: 'http', port: 80, protocol: 'TCP' }] },
    status: { loadBalancer: {} },
  };
}

function slice(serviceName: string, ...addresses: readonly string[]): EndpointSlice {
  return {
    apiVersion: 'discovery.k8s.io/v1',
    kind: 'EndpointSlice',
    metadata: {
      ...meta,
      name: `${serviceName}-abc`,
      resourceVersion: '',
      labels: { 'kubernetes.io/service-name': serviceName },
    },
    addressType: 'IPv4',
    ports: [{ name: 'http', port: 8080, protocol: 'TCP' }],
    endpoints: addresses.map((address) => ({ addresses: [address], conditions: { ready: true } })),
  };
}

interface ProxyTest {
  readonly kernel: Kernel;
  readonly api: FakeApi;
  rules(node: string): Ruleset | undefined;
  run(ms: number): void;
  syncs(): readonly { readonly atMs: number; readonly saw: string; readonly detail: unknown }[];
}

function startProxies(nodes: readonly string[]): ProxyTest {
  const kernel = createKernel({ seed: 1 });
  const api = new FakeApi();
  kernel.start(kernel.machine('control-plane', '10.0.0.10'), {
    name: 'kube-apiserver',
    run: (sim) => sim.net.listen('kube-apiserver:6443', (exchange) => api.serve(exchange)),
  });
  for (const [index, nodeName] of nodes.entries()) {
    const run: Parameters<Kernel['start']>[1]['run'] = (sim) =>
      startKubeProxy(sim, { nodeName, transport: createNetTransport(sim) });
    kernel.start(kernel.machine(nodeName, `10.0.1.${index + 1}`), { name: `kube-proxy/${nodeName}`, run });
  }
  return {
    kernel,
    api,
    rules: (node) =>
      kernel.machines.find(({ name }) => name === node)?.kernel.get(NETFILTER_SLOT) as Ruleset | undefined,
    run: (ms) => kernel.runUntil(kernel.nowUs + ms * 1000),
    syncs: () =>
      [...kernel.trace.between(0, kernel.nowUs, false)]
        .filter(({ kind }) => kind === 'sync')
        .map(({ startUs, end }) => ({ atMs: startUs / 1000, saw: wordsOf(end).saw ?? '', detail: end.detail })),
  };
}

test('updates the rules when a Service or its endpoints change', () => {
  const { api, run, rules } = startProxies(['node-1']);
  api.put(SERVICES, service('web', '10.96.0.20'));
  run(2000);
  expect(saveText(rules('node-1') as Ruleset)).toContain('default/web:http has no endpoints');
  api.put(SLICES, slice('web', '10.244.1.2', '10.244.2.2'));
  run(2000);
  const text = saveText(rules('node-1') as Ruleset);
  expect(text).toContain('--to-destination 10.244.2.2:8080');
  expect(text).not.toContain('no endpoints');
});

test('writes a change at once if the last sync is a second old, and batches the changes of the next second', () => {
  const { api, run, syncs } = startProxies(['node-1']);
  api.put(SERVICES, service('web', '10.96.0.20'));
  run(5000);
  const before = syncs().length;
  api.put(SLICES, slice('web', '10.244.1.2'));
  run(100);
  expect(syncs().length).toBe(before + 1);
  for (let i = 3; i < 8; i++) {
    api.put(SLICES, slice('web', '10.244.1.2', `10.244.1.${i}`));
    run(50);
  }
  expect(syncs().length).toBe(before + 1);
  run(1500);
  const times = syncs().map(({ atMs }) => atMs);
  expect(times.length).toBe(before + 2);
  expect((times.at(-1) ?? 0) - (times.at(-2) ?? 0)).toBe(1000);
});

test('records in the sync span what changed, with the chain before and after', () => {
  const { api, run, syncs } = startProxies(['node-1']);
  api.put(SERVICES, service('web', '10.96.0.20'));
  api.put(SLICES, slice('web', '10.244.1.2'));
  run(3000);
  api.put(SLICES, slice('web', '10.244.1.2', '10.244.2.2'));
  run(2000);
  const last = syncs().at(-1);
  expect(last?.saw).toBe('Service default/web has 2 ready endpoints (gained 10.244.2.2:8080).');
  expect(last?.detail).toMatchObject({
    service: 'default/web',
    before: { rules: { length: 2 } },
    after: { rules: { length: 3 } },
  });
});

test('does not sync when a new version of an object changes no rule', () => {
  const { api, run, syncs } = startProxies(['node-1']);
  api.put(SERVICES, service('web', '10.96.0.20'));
  api.put(SLICES, slice('web', '10.244.1.2'));
  run(3000);
  const before = syncs().length;
  const again = service('web', '10.96.0.20');
  api.put(SERVICES, { ...again, metadata: { ...again.metadata, annotations: { note: 'read me' } } });
  api.put(SLICES, slice('web', '10.244.1.2'));
  run(3000);
  expect(syncs().length).toBe(before);
  api.put(SERVICES, { ...again, status: { loadBalancer: { ingress: [{ ip: '198.51.100.20' }] } } } as Service);
  run(3000);
  expect(syncs().at(-1)?.saw).toBe('Service default/web has 1 ready endpoint (its load balancer is at 198.51.100.20).');
});

test('keeps the rules while kube-proxy is dead, and updates them after its restart', () => {
  const { api, run, rules, kernel } = startProxies(['node-1']);
  api.put(SERVICES, service('web', '10.96.0.20'));
  api.put(SLICES, slice('web', '10.244.1.2'));
  run(3000);
  kernel.kill('kube-proxy/node-1');
  api.put(SLICES, slice('web', '10.244.9.9'));
  run(5000);
  expect(saveText(rules('node-1') as Ruleset)).toContain('10.244.1.2:8080');
  kernel.restart('kube-proxy/node-1');
  run(3000);
  const text = saveText(rules('node-1') as Ruleset);
  expect(text).toContain('10.244.9.9:8080');
  expect(text).not.toContain('10.244.1.2:8080');
});

test('shares one rule set between nodes that see the same objects', () => {
  const { api, run, rules } = startProxies(['node-1', 'node-2', 'node-3']);
  api.put(SERVICES, service('web', '10.96.0.20'));
  api.put(SLICES, slice('web', '10.244.1.2'));
  run(3000);
  expect(rules('node-1')).toBe(rules('node-2'));
  expect(rules('node-3')).toBe(rules('node-1'));
});
