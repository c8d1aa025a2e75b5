// Measures the CPU time of a cluster with some etcd members. Arguments: the case, the number of members. Prints one
// line of JSON.
import type { ClusterOptions } from '../../index.ts';
import { bootedCluster } from '../fixtures/boot.ts';
import { EtcdLab, put } from '../fixtures/etcd-lab.ts';
import { deploymentManifest } from '../fixtures/manifests.ts';
import { cpuSeconds } from './measure.ts';

const LIMIT_US = 3_600_000_000;
const IDLE_MINUTES = 60;
const API_WRITES = 5000;
const STORE_WRITES = 50_000;
/** Writes that are under way at the same time. */
const CLIENTS = 20;

const [name = '', membersText = '1'] = process.argv.slice(2);
const members = Number(membersText);
/** One member is the default cluster, where it shares the machine of the API server. */
const options: ClusterOptions = members === 1 ? {} : { etcdMembers: members };

/** Each case prepares a cluster, and returns the work to measure. The work returns its number of writes. */
const cases: Readonly<Record<string, () => () => number>> = {
  pods: () => () => {
    const cluster = bootedCluster({ ...options, workers: 6 });
    for (let index = 0; index < 3; index++) {
      const body = deploymentManifest(`web-${index}`, 100);
      cluster.apply({
        type: 'api',
        request: { method: 'POST', path: '/apis/apps/v1/namespaces/default/deployments', body },
      });
    }
    if (!cluster.runToIdle(LIMIT_US)) throw new Error('the cluster did not become idle');
    return cluster.revision;
  },
  idle: () => {
    const cluster = bootedCluster({ ...options, addons: true });
    cluster.runUntil(cluster.nowUs + LIMIT_US / 6);
    return () => {
      const { revision } = cluster;
      cluster.runUntil(cluster.nowUs + IDLE_MINUTES * 60_000_000);
      return cluster.revision - revision;
    };
  },
  api: () => {
    const cluster = bootedCluster(options);
    cluster.runToIdle(LIMIT_US);
    return () => {
      let created = 0;
      for (let index = 1; index <= API_WRITES; index++) {
        const body = {
          apiVersion: 'v1',
          kind: 'ConfigMap',
          metadata: { name: `map-${index}` },
          data: { key: 'value' },
        };
        cluster.apply(
          { type: 'api', request: { method: 'POST', path: '/api/v1/namespaces/default/configmaps', body } },
          (output) => {
            if (output.type === 'api' && output.response.code === 201) created++;
          },
        );
        if (index % CLIENTS === 0) cluster.runToIdle(LIMIT_US);
      }
      if (created < API_WRITES) throw new Error(`only ${created} of ${API_WRITES} writes succeeded`);
      return created;
    };
  },
  store: () => {
    const lab = new EtcdLab(members);
    return () => {
      let written = 0;
      for (let round = 0; round < STORE_WRITES / CLIENTS; round++) {
        lab.act((ctx) => {
          for (let client = 0; client < CLIENTS; client++) {
            lab.send<object>(
              `etcd-${client % members}`,
              put(`key-${client}`, round),
              ctx,
              (answer) => (written += Number(typeof answer !== 'string')),
            );
          }
        });
      }
      if (written < STORE_WRITES) throw new Error(`only ${written} of ${STORE_WRITES} writes succeeded`);
      return written;
    };
  },
};

const prepare = cases[name];
if (prepare === undefined) throw new Error(`the case must be one of ${Object.keys(cases).join(', ')}`);
const work = prepare();
const before = cpuSeconds();
const writes = work();
console.log(JSON.stringify({ cpuS: cpuSeconds() - before, writes }));
