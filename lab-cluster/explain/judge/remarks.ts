// Finds what the user should know about an object besides its first problem: further mistakes, risks, and failing Services that it calls.
import type { Pod } from '../../api/core/pod/types.ts';
import type { Service } from '../../api/core/service/types.ts';
import type { KubeObject } from '../../api/shared/object/object.ts';
import { causeKey } from '../../manifests/application/cause-key.ts';
import { settingsOf } from '../../manifests/application/container-settings.ts';
import type { Mistake, Outcome } from '../../manifests/application/model-types.ts';
import { workloadOf } from '../../manifests/application/workload.ts';
import { answerRemarks } from './answers-badly.ts';
import { callRemarks } from './call-remarks.ts';
import { databaseNotes } from './database-remarks.ts';
import { budgetRemarks } from './eviction-blocked.ts';
import { nearbyMistakes, ownMistakes } from './mistakes.ts';
import { oldestPod } from './owned-pods.ts';
import { type Ask, factsChain, type Finding, type Remark, type WhySource } from './question.ts';
import { restartRemedy } from './remedies.ts';
import { awaitedPort } from './service-port-closed.ts';
import { changedMounts, overtakenImage } from './stale-content.ts';
import { remarkedCauses } from './wording/remarks.ts';
import { withDistinctKind } from '../view/namesake.ts';
import { restartHarm } from '../view/deletion-harm.ts';

const MAX_REMARKS = 5;

export function remarksOf(stored: KubeObject, finding: Finding | undefined, source: WhySource, ask: Ask): readonly Remark[] {
  const object = withDistinctKind(stored);
  const stated = factsChain(finding);
  const said = new Set(stated.map(({ mistake }) => mistake && causeKey(mistake)));
  const isNew = (mistake: Mistake): boolean => !said.has(causeKey(mistake)) && !isStatedOtherwise(mistake, finding);
  const isOtherCall = ({ facts }: Remark): boolean =>
    !stated.some(
      ({ subject, mistake }) => subject === facts?.behind?.subject || (mistake !== undefined && mistake === facts?.behind?.mistake),
    );
  const remark = (mistake: Mistake, outcome: Outcome): Remark => {
    return { ...remarkedCauses.mistake({ outcome, mistake, object: stored }), outcome, facts: { cause: 'mistake', mistake } };
  };
  // Whether the mistake of another object hits this one depends on what its program does.
  const nearby = nearbyMistakes(stored, source).filter(isNew);

  const pod = oldestPod(object, source);
  return [
    ...ownMistakes(stored, source).flatMap((mistake) => (isNew(mistake) ? [remark(mistake, mistake.outcome)] : [])),
    ...nearby.map((mistake) => remark(mistake, mistake.outcome === 'fails' ? 'may-fail' : mistake.outcome)),
    ...callRemarks(object, finding, source, ask).filter(isOtherCall),
    ...answerRemarks(object, finding, source),
    ...(pod === undefined ? [] : [...staleVariables(pod, source), ...staleContent(pod, source)]),
    ...(finding === undefined ? budgetRemarks(object, source, ask) : []),
    ...(finding === undefined ? [...lateFaults(object, source), ...lateServer(object, source)] : []),
    ...(finding === undefined ? databaseNotes(object, source) : []).map((note) => ({ outcome: 'note', ...note }) as const),
  ].slice(0, MAX_REMARKS);
}

/** The mistakes of an outdated pod are corrected already, and a refused eviction or a dropped call is what a warning predicts. */
function isStatedOtherwise({ name, object }: Mistake, finding: Finding | undefined): boolean {
  if (finding?.cause === 'eviction-blocked') return name === 'budget-allows-no-eviction';
  if (finding?.cause === 'policy-drops-request') return name === 'policy-blocks-call';
  return finding?.cause === 'pod-outdated' && object.kind === 'Pod';
}

function lateServer(object: KubeObject, source: WhySource): readonly Remark[] {
  const port = object.kind === 'Service' ? awaitedPort(object as Service, source) : undefined;
  return port === undefined ? [] : [{ ...remarkedCauses.portNotOpenYet({ port }), outcome: 'may-fail', facts: { cause: 'starting' } }];
}

/** An API server keeps its connection to etcd, so it notices invalid certificates only when it next connects. */
function lateFaults({ kind, metadata: { namespace, name } }: KubeObject, source: WhySource): readonly Remark[] {
  const faults = kind === 'Pod' && namespace === 'kube-system' ? (source.activeFaults?.() ?? []) : [];
  return faults
    .filter(({ concerns }) => concerns.includes(`static-pod/${name}`))
    .map((fault) => ({ ...remarkedCauses.activeFault({ fault }), outcome: 'may-fail' }));
}

/** A container reads its variables once, at its start. */
function staleVariables(pod: Pod, source: WhySource): readonly Remark[] {
  const workload = workloadOf(pod);
  if (workload === undefined) return [];
  const running = source.containers(pod);
  return workload.containers.flatMap((placed) => {
    const env = placed.role === 'init' ? undefined : running.find(({ name }) => name === placed.container.name)?.env;
    const variables = env === undefined ? [] : [...settingsOf(workload, placed, source.application().around).variables];
    const stale = variables.filter(
      ([name, { text, source: origin }]) => origin !== undefined && env?.get(name) !== text && /^[ -~\s]*$/.test(text),
    );
    const origin = stale[0]?.[1].source?.object;
    if (origin === undefined) return [];
    const names = stale.map(([name]) => name);
    const owner = source.application().around.topOwner(pod);
    return [
      {
        ...remarkedCauses.staleVariables({
          kind: origin.kind,
          originName: origin.metadata.name,
          names,
          containerName: placed.container.name,
          harm: restartHarm(owner),
          restart: restartRemedy(owner),
        }),
        outcome: 'note',
      },
    ];
  });
}

function staleContent(pod: Pod, source: WhySource): readonly Remark[] {
  const owner = source.application().around.topOwner(pod);
  const cure = { harm: restartHarm(owner), restart: restartRemedy(owner) };
  const frozen = changedMounts(pod, source).find(({ mount }) => mount.subPath || mount.subPathExpr);
  const container = overtakenImage(pod, source);
  const notes = [frozen && remarkedCauses.frozenFile({ frozen, ...cure }), container && remarkedCauses.oldImage({ container, ...cure })];
  return notes.flatMap((note) => (note === undefined ? [] : [{ ...note, outcome: 'note' } as const]));
}
