// The settings of a kubelet, which it reads from a file of its machine when it starts.
// Models staging/src/k8s.io/kubelet/config/v1beta1/types.go and cmd/kubelet/app/server.go.
import { readYaml } from '../../../api/shared/yaml/yaml-reader.ts';
import type { Machine } from '../../../base/sim/machine.ts';
import { toText } from '../../../unix/bytes.ts';
import { filesOf } from '../../../unix/files/volume-files.ts';
import { CONFIGURATION_FILE, hasHostFiles, hostFiles } from '../pod-volumes.ts';
import { defaultSettings, durationUs, type KubeletConfiguration } from './settings.ts';
import { decodingProblem, settingsProblem } from './settings-rules.ts';

const API_VERSION = 'kubelet.config.k8s.io/v1beta1';

/** Returns the error if the kubelet cannot start with the file. */
export function readConfiguration(machine: Machine): KubeletConfiguration | string {
  // The files of most machines have not been needed yet.
  if (!hasHostFiles(machine)) return defaultSettings;
  const content = filesOf(hostFiles(machine), { nowS: 0 }).readFile(CONFIGURATION_FILE);
  return content.ok ? parseConfiguration(toText(content.value)) : unreadable('no such file or directory');
}

export function parseConfiguration(text: string): KubeletConfiguration | string {
  const read = readYaml(text);
  if (!read.ok) return unreadable(`yaml: ${read.problem}`);
  const file = (read.value ?? {}) as Readonly<Record<string, unknown>>;
  if (file['kind'] !== 'KubeletConfiguration' || (file['apiVersion'] ?? API_VERSION) !== API_VERSION)
    return unreadable(`the file must have the kind KubeletConfiguration and the apiVersion ${API_VERSION}`);
  const given: Record<string, unknown> = {};
  for (const name of Object.keys(defaultSettings) as (keyof KubeletConfiguration)[]) {
    const value = file[name];
    if (value === undefined || value === null) continue;
    const problem = decodingProblem(name, value);
    if (problem !== undefined) return unreadable(problem);
    if (!isUnset(name, value)) given[name] = value;
  }
  const settings = withDefaults(given);
  const problem = settingsProblem(settings);
  return problem === undefined ? settings : `failed to validate kubelet configuration, path: ${CONFIGURATION_FILE}, error: ${problem}`;
}

/** Go cannot tell zero from a missing value. kubeadm writes `0s` for each duration that it does not set. */
function isUnset(name: keyof KubeletConfiguration, value: unknown): boolean {
  if (name === 'maxPods' || name === 'nodeLeaseDurationSeconds') return value === 0;
  return /Frequency$|Period$|Age$/.test(name) && typeof value === 'string' && durationUs(value) === 0;
}

/** Models SetDefaults_KubeletConfiguration. */
function withDefaults(given: Partial<KubeletConfiguration>): KubeletConfiguration {
  const { nodeStatusUpdateFrequency: update, evictionHard, mergeDefaultEvictionSettings } = given;
  return {
    ...defaultSettings,
    ...(update === undefined ? {} : { nodeStatusReportFrequency: update }),
    ...given,
    ...(evictionHard && mergeDefaultEvictionSettings === true && { evictionHard: { ...defaultSettings.evictionHard, ...evictionHard } }),
  };
}

function unreadable(why: string): string {
  return `failed to load kubelet config file, path: ${CONFIGURATION_FILE}, error: ${why}`;
}
