// The pods of a StatefulSet become ready only with a quorum, and Kubernetes starts or publishes their peers only when
// they are ready.
import type { StatefulSet } from '../../../../api/apps/stateful-set/types.ts';
import type { Service } from '../../../../api/core/service/types.ts';
import { safe } from '../../../../base/text/repair-harm.ts';
import { settingsOf } from '../../container-settings.ts';
import { defineWording } from '../../finding.ts';
import type { Finding } from '../../model-types.ts';
import { replacement } from '../../named-link.ts';
import { defineRule } from '../../rule.ts';
import type { PlacedContainer } from '../../workload.ts';
import { imageOf } from '../reading/image-facts.ts';
import { forContainers } from '../reading/pod-rule.ts';

/** The end of an image's name, the probes that need a quorum, and the setting with which the program forms one. */
const QUORUMS: readonly (readonly [image: RegExp, probe: RegExp, setting: RegExp])[] = [
  [/(?:^|\/)nats$/, /\/healthz(?!\?js-)/, /jetstream|^--?js$/m],
  [/(?:^|\/)etcd$/, /\/health(?!\S*serializable=true)|\/readyz|endpoint health/, /initial[-_]cluster[=:\s]/i],
  [/(?:^|\/)consul$/, /\/v1\/status\/leader.*grep/s, /bootstrap[-_]expect\W+[2-9]/],
  [/\/minio$/, /\/minio\/health\/cluster/, /\{\d+\.\.\.\d+\}/],
  [/\/(?:elastic|open)search$/, /_cluster\/health(?!\S*local=true)/, /initial_(?:master|cluster_manager)_nodes.*,/i],
];

const causes = defineWording({
  neverBecomesReady: () => ({ state: 'never becomes ready' }),
  orderedStart: ({ placed, path }: { placed: PlacedContainer; path: readonly string[] }) => {
    const needs = `the readiness probe of container ${placed.container.name} passes only with a quorum`;
    return {
      because: `${needs}, and the second pod is created only when the first is ready`,
      repair: replacement({ path }, 'Parallel', safe('Set podManagementPolicy to Parallel')),
    };
  },
  unpublishedPeers: ({ placed, name }: { placed: PlacedContainer; name: string }) => {
    const needs = `the readiness probe of container ${placed.container.name} passes only with a quorum`;
    return {
      because: `${needs}, and Service ${name} gives DNS names only to ready pods, so the peers cannot find each other`,
      repair: safe(`Set publishNotReadyAddresses to true in Service ${name}`),
    };
  },
});

export const peerDeadlock = defineRule<Finding>({
  ...forContainers(function* (placed, workload, around) {
    const { metadata, spec } = workload.object as StatefulSet;
    const { replicas = 1, serviceName: name = '', podManagementPolicy } = spec;
    const { httpGet, exec } = placed.container.readinessProbe ?? {};
    const probe = httpGet?.path ?? exec?.command?.join(' ');
    if (replicas < 2 || probe === undefined) return;
    const { name: image } = imageOf(placed.container, around);
    const setting = QUORUMS.find(([names, probes]) => names.test(image) && probes.test(probe))?.[2];
    if (setting === undefined) return;
    const { variables, words, files } = settingsOf(workload, placed, around);
    const texts = [
      ...[...variables].map(([key, { text }]) => `${key}=${text}`),
      ...[...words, ...files.values()].map(({ text }) => text),
    ];
    const all = texts.join('\n');
    const namesPeers = all.includes(`${metadata.name}-1`) || all.includes(`${metadata.name}-{`);
    if (!namesPeers || !setting.test(all)) return;
    const effect = { name: 'peers-wait-for-each-other', outcome: 'may-fail', ...causes.neverBecomesReady() } as const;
    if (podManagementPolicy !== 'Parallel') {
      const path = ['spec', 'podManagementPolicy'];
      yield { ...effect, path, ...causes.orderedStart({ placed, path }) };
    }
    const services = around.named<Service>({ kind: 'Service', namespace: metadata.namespace, name });
    if (
      services.length === 0 ||
      !all.includes(`.${name}`) ||
      services.some((one) => one.spec.publishNotReadyAddresses === true)
    )
      return;
    yield { ...effect, path: ['spec', 'serviceName'], ...causes.unpublishedPeers({ placed, name }) };
  }),
  kinds: ['StatefulSet'],
});
