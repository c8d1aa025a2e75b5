// The cells of the kubelet's steps: its calls of the runtime, hooks, signals, and where a container's files and
// variables come from.
import type { Volume } from '../../api/core/pod/spec/volume.ts';
import type { Pod } from '../../api/core/pod/types.ts';
import { counted, listed } from '../../base/text/phrases.ts';
import type { EvidenceCell } from '../../pictures/flow-types.ts';
import { ROLE_NAMES } from '../../components/node/kubelet/decisions.ts';
import type { HookRecord, StartRecord } from '../../components/node/pod-records.ts';
import { containerStopped, imagePulled, sandboxMade } from '../../components/node/runtime/decisions.ts';
import type { SpanRow } from '../view-model/picture-types.ts';
import { settingSentences } from './container-settings.ts';
import { sourceTitle } from './pod-work.ts';
import { endOf, type SpanTree } from './span-tree.ts';
import { brief, cell, code, distinct, durationText, nameOf } from './wording.ts';

/** Settings fill a note up to this many sentences. */
const MAX_SENTENCES = 2;

function tookUs(span: SpanRow): number {
  return endOf(span) - span.startUs;
}

export function sandboxCells(tree: SpanTree, calls: readonly SpanRow[]): readonly EvidenceCell[] {
  const call = calls.findLast(({ verb }) => verb === 'sandbox');
  const made = call && tree.facts(call, sandboxMade);
  if (call === undefined || made === undefined) return [];
  return [
    cell('Sandbox', `made in ${durationText(tookUs(call))}`, 'passed'),
    cell('IP address', made.address ? code(made.address) : 'same as the node', 'passed'),
  ];
}

export function startCells(
  tree: SpanTree,
  calls: readonly SpanRow[],
  starts: readonly [StartRecord, ...StartRecord[]],
): readonly EvidenceCell[] {
  const [{ role, name }] = starts;
  const started =
    starts.length === 1
      ? `${ROLE_NAMES[role]} ${name}`
      : `containers ${listed(
          starts.map((each) => each.name),
          3,
        )}`;
  return [...sandboxCells(tree, calls), pullCell(tree, calls, starts), cell('Start', started, 'passed')];
}

function pullCell(tree: SpanTree, calls: readonly SpanRow[], starts: readonly StartRecord[]): EvidenceCell {
  const pulls = calls.filter(({ verb }) => verb === 'pull');
  const [pull] = pulls;
  const { pullPolicy = 'IfNotPresent' } = starts.find(({ image }) => image === pull?.object) ?? starts[0] ?? {};
  if (pull === undefined) return cell('Pull', `already on the node (${pullPolicy})`, 'skipped');
  const { length } = distinct(pulls.map(({ object }) => object));
  const images = length === 1 ? brief(nameOf(pull.object), 24) : counted(length, 'image');
  const sizes = pulls.flatMap((each) => tree.facts(each, imagePulled)?.downloadedBytes ?? []);
  if (sizes.length === 0) return cell('Pull', `${images} checked (${pullPolicy}), no download`, 'passed');
  const megabytes = Number((sizes.reduce((sum, size) => sum + size) / 1e6).toFixed(1));
  return cell(
    'Pull',
    `${images}, ${megabytes} MB, ${durationText(pulls.reduce((sum, each) => sum + tookUs(each), 0))}`,
    'passed',
  );
}

export function hookCell({ hook, result, tookUs: us }: HookRecord): EvidenceCell {
  const how = { running: 'running for', passed: 'ran for', failed: 'failed after', timeout: 'cut off after' }[result];
  return cell(`${hook} hook`, `${how} ${durationText(us)}`, result === 'passed' ? 'passed' : 'failed');
}

/** The call that tells most about how a pass stopped containers: the slowest one. */
export function slowestStop(tree: SpanTree, pass: SpanRow): SpanRow | undefined {
  const stops = tree.children(pass, 'runtime').filter(({ verb }) => verb === 'stop');
  return stops.sort((one, other) => tookUs(other) - tookUs(one))[0];
}

export function signalCell(tree: SpanTree, stop: SpanRow): EvidenceCell {
  const { wasKilled, graceMs = 0 } = tree.facts(stop, containerStopped) ?? {};
  return cell('Signal', wasKilled ? `SIGTERM, then SIGKILL after ${secondsText(graceMs)}` : 'It ended on SIGTERM');
}

/** For a setting, which has whole seconds. */
export function secondsText(ms: number): string {
  return `${Math.round(ms / 1000)} s`;
}

/** What the started containers share, mount and read, and how they run. Empty for a plain container. */
export function suppliesText(
  pod: Pod | undefined,
  starts: readonly Pick<StartRecord, 'name' | 'sources'>[],
  settings = settingSentences,
): string {
  const { containers = [], initContainers = [], volumes = [] } = pod?.spec ?? {};
  const started = containers.concat(initContainers).filter(({ name }) => starts.some((start) => start.name === name));
  const mounts = volumes.flatMap((volume) => {
    const paths = started.flatMap(
      ({ volumeMounts }) => volumeMounts?.find(({ name }) => name === volume.name)?.mountPath ?? [],
    );
    return paths.length === 0 || volume.name.startsWith('kube-api-access-')
      ? []
      : [{ title: volumeTitle(volume), paths }];
  });
  const shared = mounts.filter(({ paths }) => paths.length === starts.length && starts.length > 1);
  const own = mounts.filter((mount) => !shared.includes(mount)).map(({ title, paths }) => `${title} at ${paths[0]}`);
  const sources = distinct(
    starts.flatMap((start) => start.sources?.filter(({ revision }) => revision > 0).map(sourceTitle) ?? []),
  );
  // A container starts without a source only if the reference is optional.
  const missing = distinct(
    starts.flatMap((start) => start.sources?.filter(({ revision }) => revision === 0).map(sourceTitle) ?? []),
  );
  const supplies = [
    starts.length > 1 &&
      `The ${starts.length} containers share ${listed(['one IP address', ...shared.map(({ title }) => title)], 3)}.`,
    own.length > 0 && `${starts.length > 1 ? 'The pod' : 'It'} mounts ${listed(own, 2)}.`,
    sources.length > 0 && `Variables come from ${listed(sources, 2)}.`,
    missing.length > 0 && `It started without variables from the optional ${listed(missing, 2)}, which did not exist.`,
  ].filter(Boolean);
  const further = pod ? distinct(started.flatMap((container) => settings(pod, container))) : [];
  return [...supplies, ...further.slice(0, Math.max(0, MAX_SENTENCES - supplies.length))].join(' ');
}

function volumeTitle({
  name,
  configMap,
  secret,
  persistentVolumeClaim,
  hostPath,
  emptyDir,
  downwardAPI,
}: Volume): string {
  if (configMap) return sourceTitle({ kind: 'configmap', name: configMap.name ?? '' });
  if (secret) return sourceTitle({ kind: 'secret', name: secret.secretName ?? '' });
  if (persistentVolumeClaim) return `PVC ${persistentVolumeClaim.claimName}`;
  if (hostPath) return `the node’s ${hostPath.path}`;
  return `${emptyDir ? 'emptyDir ' : downwardAPI ? 'downward API ' : ''}volume ${name}`;
}
