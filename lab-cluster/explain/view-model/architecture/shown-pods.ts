// Turns the rows of pods into the tiles and words of the diagram.
import type { ShownPod } from '../../../pictures/architecture/architecture-types.ts';
import type { FaultMark, PodRow } from '../picture-types.ts';
import { counted } from '../../../base/text/phrases.ts';
import { podState, stateWords } from '../../../pictures/legend/states.ts';
import { isOwn, ownLook } from '../own-rows.ts';

export interface PodChoice {
  readonly showsSystemPods?: boolean | undefined;
}

/** A row is replaced only when its pod changes, so a rollout computes few of them again. */
const known = new WeakMap<PodRow, ShownPod>();

export function podsToShow(
  rows: readonly PodRow[],
  faults: readonly FaultMark[],
  choice: PodChoice,
): readonly ShownPod[] {
  const failing: ShownPod[] = [];
  const others: ShownPod[] = [];
  for (const row of rows) {
    const usual = known.get(row) ?? podOf(row);
    known.set(row, usual);
    const fault = faults.findLast(
      ({ processes, pod }) =>
        pod === `pods/${row.namespace}/${row.name}` || processes.some((name) => name.endsWith(`/${row.name}`)),
    );
    const pod = fault ? withFault(usual, fault) : usual;
    const fails = pod.tile.state === 'failing';
    const isShown = isOwn(row) || choice.showsSystemPods || fails;
    (fails ? failing : others).push(isShown ? pod : { ...pod, isHidden: true });
  }
  return [...failing, ...others];
}

/** A pod whose program leaks may still be ready, so it keeps its tile. Once it fails, its status says more. */
function withFault(usual: ShownPod, { pod, badge, title }: FaultMark): ShownPod {
  const label = `${usual.label}, ${title}`;
  if (pod === undefined) return { ...usual, tile: { state: 'failing' }, words: [badge], notes: [badge], label };
  return usual.tile.state === 'failing' ? { ...usual, label } : { ...usual, notes: [badge], label };
}

function podOf(row: PodRow): ShownPod {
  const { name, workload, version, containers, ip } = row;
  const key = `pods/${row.namespace}/${name}`;
  // A pod without a node waits for one, even before the scheduler has looked at it.
  const state = podState(row.node === '' ? { ...row, isBlocked: true } : row);
  const reason = state === 'ready' ? '' : reasonOf(row);
  // The cross of a failing pod already says that it fails, so its reason matters more than the word.
  const words =
    state === 'failing' && reason ? stateWords(state, reason).toSpliced(1, 0, reason) : stateWords(state, reason);
  const healthy = version ? [`${ip}, ${version} version`, `${version} version`] : [ip];
  const ready = containers.filter((container) => container.state === 'ready').length;
  const facts = [
    `Pod ${name}`,
    `${ready} of ${counted(containers.length, 'container')} ready`,
    state !== 'ready' && words[0],
    version && `${version} version`,
    row.isAssumed && 'assumed',
  ];
  return {
    key,
    workload,
    owner: row.owner ?? (workload || key),
    words,
    notes: state === 'ready' ? healthy.filter(Boolean) : words,
    label: facts.filter(Boolean).join(', '),
    tile: { look: ownLook(row), state, isOld: version === 'old', isAssumed: row.isAssumed },
    version,
    isLost: row.lost !== undefined,
    isHidden: false,
  };
}

/** Kubernetes' own reason, as kubectl prints it. "Running" explains nothing about a pod that is not ready. */
function reasonOf({ lost, health, healthReason, status, terminating }: PodRow): string {
  if (lost === 'machine' && !terminating) return 'node off';
  if (health === 'broken') return healthReason;
  return status === 'Running' ? 'not ready' : status;
}
