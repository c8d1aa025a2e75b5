// Gives CoreDNS and kube-proxy their new images. Simplified: a real kubeadm writes their objects again, and migrates
// the Corefile.
import { daemonSets } from '../../../api/apps/daemon-set/kind.ts';
import { deployments } from '../../../api/apps/deployment/kind.ts';
import { configMaps } from '../../../api/core/config-map/kind.ts';
import { isPlainObject } from '../../../api/shared/object/plain-object.ts';
import { readYaml } from '../../../api/shared/yaml/yaml-reader.ts';
import { yamlText } from '../../../api/shared/yaml/yaml-text.ts';
import type { Task } from '../../../base/sim/sim.ts';
import { NAMESPACE } from '../../addons/addon.ts';
import { type Api, insist, must } from '../api.ts';
import { imageOf } from '../installed/control-plane-pods.ts';
import type { Call } from '../subcommand.ts';
import { warnAboutMode } from './addons.ts';
import type { ControlPlaneMachine } from './node-files.ts';
import { runningVersions } from './versions.ts';

export function* upgradeAddon(
  { call, cluster }: ControlPlaneMachine,
  api: Api,
  title: 'CoreDNS' | 'kube-proxy',
): Task<void> {
  const name = title.toLowerCase();
  const behind = (yield* runningVersions(api)).filter(
    ({ component, node, version }) =>
      component === 'kube-apiserver' && node !== call.sim.machine.name && version !== cluster.kubernetesVersion,
  );
  if (behind.length > 0)
    return yield* call.say(
      `[upgrade/addon] Skipping upgrade of addons because control plane instances [${behind.map(({ node }) => node).join(' ')}] have not been upgraded`,
    );
  if (title === 'kube-proxy' && call.release.has('ExplicitProxyMode')) yield* nameProxyMode(call, api);
  const kind = title === 'CoreDNS' ? deployments : daemonSets;
  const containers = [{ name, image: imageOf(name, cluster, call.release) }];
  const patched = yield* insist(call, () =>
    api.patch(kind, NAMESPACE, name, { spec: { template: { spec: { containers } } } }),
  );
  if (!patched.ok && patched.code === 404)
    return yield* call.say(`[upgrade/addon] Skipping the addon/${name} phase. The cluster has no ${title}.`);
  must(patched, `unable to update ${kind.kind}`);
  yield* call.say(`[addons] Applied essential addon: ${title}`);
}

function* nameProxyMode(call: Call, api: Api): Task<void> {
  const map = yield* insist(call, () => api.get(configMaps, NAMESPACE, 'kube-proxy'));
  const read = readYaml(map.ok ? (map.value.data?.['config.conf'] ?? '') : '');
  if (!read.ok || !isPlainObject(read.value)) return;
  if ((read.value['mode'] ?? '') !== '') return yield* warnAboutMode(call, read.value);
  const data = { 'config.conf': yamlText({ ...read.value, mode: 'iptables' }) };
  must(
    yield* insist(call, () => api.patch(configMaps, NAMESPACE, 'kube-proxy', { data })),
    'unable to update ConfigMap',
  );
}
