// Tests that a failed request is unproven exactly if a workload behind it is down for a reason that may be kubelab's.
import { expect, test } from 'vitest';
import { flowManifest, flowService, flowWorkload } from '../../manifests/project/needs/testing.ts';
import { apply } from '../../testing/fixtures/flow-scenarios.ts';
import { startScenario } from '../../testing/fixtures/request-scenarios.ts';
import { countedFailure } from './answers.ts';
import { ask } from './ask.ts';
import { mainProbes } from './probes.ts';

const OWN_IMAGE = 'ghcr.io/acme/web:1';
const WRONG_PROBE = 'ports: [{ containerPort: 80 }], readinessProbe: { httpGet: { port: 9000 } }';
const LATE_PROBE = 'livenessProbe: { httpGet: { port: 9000 }, initialDelaySeconds: 900 }';
const SLOW_START = `ports: [{ containerPort: 80 }], ${LATE_PROBE}, readinessProbe: { httpGet: { port: 80 }, initialDelaySeconds: 900 }`;
const MOUNTS_SETTINGS = 'volumeMounts: [{ name: settings, mountPath: /etc/nginx/conf.d }]';
const ANSWERS_500 = [
  flowManifest('ConfigMap', 'web', 'data: { default.conf: "server { listen 80; return 500; }" }'),
  flowWorkload('web', {
    container: `${MOUNTS_SETTINGS} }, { name: agent, image: "${OWN_IMAGE}", ports: [{ containerPort: 8080 }], ${LATE_PROBE}`,
    pod: 'volumes: [{ name: settings, configMap: { name: web } }]',
  }),
];

test.each([
  ['proven', 'a real nginx fails its probe', [flowWorkload('web', { container: WRONG_PROBE })]],
  ['unproven', 'a placeholder fails its probe', [flowWorkload('web', { image: OWN_IMAGE, container: WRONG_PROBE })]],
  [
    'unproven',
    'another cluster may have a node for the pod',
    [flowWorkload('web', { pod: 'nodeSelector: { disk: fast }' })],
  ],
  [
    'unproven',
    'a placeholder is still starting, and a probe disagrees with it',
    [flowWorkload('web', { image: OWN_IMAGE, container: SLOW_START })],
  ],
  ['proven', 'the workload is up, and a probe only disagrees with a placeholder beside its server', ANSWERS_500],
])('a failed request is %s if %s', (certainty, _, documents) => {
  const setup = `${apply(...documents, flowService('web'))}\nsleep 300`;
  const { cluster } = startScenario({ options: { seed: 1, workers: 1 }, setup });
  const service = cluster.objectAt('services/default/web');
  const answers = [...ask(cluster, mainProbes(service ? [service] : [], cluster))];
  expect(answers.map(([probe, answer]) => countedFailure(cluster, probe, answer)?.certainty)).toEqual([certainty]);
});
