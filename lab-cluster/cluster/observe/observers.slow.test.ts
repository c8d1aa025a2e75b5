// Tests what observers read of one whole cluster: keys of etcd, ports, schemes, reads and explanations. The script is
// in testdata/.
import path from 'node:path';
import { expect, test } from 'vitest';
import type { KubeObject } from '../../api/shared/object/object.ts';
import type { ApiRequest } from '../../api/shared/requests/request.ts';
import { bootedCluster } from '../../testing/fixtures/boot.ts';
import { expectCaseFile } from '../../testing/fixtures/case-file.ts';
import { ClusterClient } from '../../testing/fixtures/cluster-client.ts';
import { fromYaml } from '../../testing/fixtures/from-yaml.ts';
import type { Input } from '../cluster-types.ts';
import { createCluster } from '../create-cluster.ts';
import { describeKey, listKeys } from './etcd-keys.ts';
import { acceptsClients } from './etcd-reach.ts';
import { explainEtcd } from './explain-etcd.ts';
import { isReadOfTheStore } from './observe-read.ts';
import { outsidePorts, planOrder } from './outside-ports.ts';
import { schemeOf } from './service-scheme.ts';

const flow = (value: unknown): string => JSON.stringify(value).replaceAll('"', '');

function answer(client: ClusterClient, line: string): readonly string[] {
  const { cluster } = client;
  const { parts } = cluster;
  const [action, first = '', ...more] = line.split(' ');
  const fields = <T>(): T => fromYaml<T>(more.join(' '));
  switch (action) {
    case 'create':
      client.post(`/api/v1/namespaces/default/${first}`, fields());
      return [];
    case 'input':
      cluster.apply({ type: first, ...fields<object>() } as Input);
      return [];
    case 'run':
      client.run(Number(first));
      return [];
    case 'keys': {
      const { rows, more: rest } = listKeys(parts.machines, first, 3);
      return [...rows.map(({ name, count }) => `${name} ${count ?? 'key'}`), `${rest} more`];
    }
    case 'key':
      return describeKey(parts.machines, listKeys(parts.machines, first, 1).rows[0]?.path ?? first)
        .split('\n')
        .filter((text) => /^(?:[a-z#]|  kind)/.test(text))
        .map((text) => text.replace(/(?<=[ [])\d{2,3}\b|"[\da-f]{16}"/g, 'N'));
    case 'schemes':
      return more.map((port) => `${port} ${schemeOf(parts, { service: first, port: Number(port) })}`);
    case 'ports':
      return outsidePorts(parts).map(flow);
    case 'plan': {
      const planned = planOrder(parts, fromYaml([first, ...more].join(' ')));
      return [planned.ok ? flow(planned.request) : planned.walk.verdict];
    }
    case 'read': {
      const request: ApiRequest = { method: 'GET', path: first, ...fields<object>() };
      const { code, body } = cluster.read(request);
      const { kind, message, items, metadata } = body as {
        kind: string;
        message?: string;
        items?: KubeObject[];
        metadata?: { remainingItemCount?: number };
      };
      const content =
        message ??
        [kind, ...(items ?? []).map((item) => item.metadata.name), metadata?.remainingItemCount ?? ''].join(' ');
      return [`${code} ${content}`.trim()];
    }
    case 'frozen':
      return [first, ...more].map(
        (each) => `${each} ${isReadOfTheStore({ method: 'GET', path: each }, parts.store.catalog)}`,
      );
    case 'isolation':
      return (cluster.explain({ object: first }).isolation ?? []).flatMap(({ containers, rows }) => [
        `${containers.join(' ')}:`,
        ...rows.map(({ name, text }) => `  ${name}: ${text}`),
      ]);
    default: {
      const { why, etcd } = explainEtcd(parts, first);
      return [
        `accepts clients: ${acceptsClients(parts, first)}`,
        flow({ why, troubles: etcd?.troubles, logs: etcd?.members.map(({ logLines }) => logLines.length > 0) }),
      ];
    }
  }
}

test('observers read a cluster without running it', () => {
  const client = new ClusterClient(bootedCluster({ workers: 1, etcdMembers: 3 }));
  return expectCaseFile(path.join(import.meta.dirname, 'testdata', 'observers.txt'), (line) => answer(client, line));
});

test('each part of a starting cluster says what it waits for, and then that it is done', () => {
  const cluster = createCluster({ workers: 1, addons: false });
  const lines = (): readonly string[] =>
    cluster.boot().map(({ part, text, done }) => `${done ? '+' : '-'} ${part}: ${text.replace(/rev \d+/, 'rev N')}`);
  expect(lines()).toEqual([
    '- etcd: opening its data',
    '- API server: waiting for etcd',
    ...['Scheduler', 'Controllers', 'Cloud controller'].map((part) => `- ${part}: waiting for the API server`),
    '- node-1: kubelet registering',
  ]);
  cluster.runUntil(30_000_000);
  expect(lines()).toEqual([
    '+ etcd: serving, rev N',
    '+ API server: serving',
    ...['Scheduler', 'Controllers', 'Cloud controller'].map((part) => `+ ${part}: watching`),
    '+ node-1: Ready',
  ]);
});
