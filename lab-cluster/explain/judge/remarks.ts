// Finds what the user should know about an object besides its first problem: further mistakes, risks, and failing
// Services that it calls.
import type { Pod } from '../../api/core/pod/types.ts';
import type { Service } from '../../api/core/service/types.ts';
import type { KubeObject } from '../../api/shared/object/object.ts';
import { causeKey } from '../../manifests/application/cause-key.ts';
import { settingsOf } from '../../manifests/application/container-settings.ts';
import { imageOf } from '../../manifests/application/hazards/reading/image-facts.ts';
import { mountAt, mountsOf } from '../../manifests/application/hazards/reading/mounts.ts';
import { usualDataFolder } from '../../components/node/images/databases.ts';
import { loneDatabaseOf } from '../../manifests/application/lone-database.ts';
import type { Mistake, Outcome } from '../../manifests/application/model-types.ts';
import type { Surroundings } from '../../manifests/application/surroundings.ts';
import { workloadOf } from '../../manifests/application/workload.ts';
import { restartHarm } from '../view-model/deletion-harm.ts';
import { withDistinctKind } from '../view-model/namesake.ts';
import { callRemarks } from './call-remarks.ts';
import type { Advised, Diagnosed, Words } from './diagnosis.ts';
import { budgetRemarks } from './facts/eviction-blocked.ts';
import { answerRemarks } from './facts/network/answers-badly.ts';
import { awaitedPort } from './facts/network/service-port-closed.ts';
import { nearbyMistakes, ownMistakes } from './mistakes.ts';
import { oldestPod, podsBehind } from './owned-pods.ts';
import { type Ask, factsChain, type Finding, type Remark, type WhySource } from './question.ts';
import { restartRemedy } from './remedies.ts';
import { changedMounts, overtakenImage } from './stale-content.ts';
import { type Cure, databaseCauses, remarkedCauses } from './wording/remarks.ts';

const MAX_REMARKS = 5;

export function remarksOf(
  stored: KubeObject,
  finding: Finding | undefined,
  source: WhySource,
  ask: Ask,
): readonly Remark[] {
  const object = withDistinctKind(stored);
  const stated = factsChain(finding);
  const said = new Set(stated.map(({ mistake }) => mistake && causeKey(mistake)));
  const isNew = (mistake: Mistake): boolean => !said.has(causeKey(mistake)) && !isStatedOtherwise(mistake, finding);
  const isOtherCall = ({ facts }: Remark): boolean =>
    !stated.some(
      ({ subject, mistake }) =>
        subject === facts?.behind?.subject || (mistake !== undefined && mistake === facts?.behind?.mistake),
    );
  const remark = (mistake: Mistake, outcome: Outcome): Remark => {
    return {
      ...remarkedCauses.mistake({ outcome, mistake, object: stored }),
      outcome,
      facts: { cause: 'mistake', mistake },
    };
  };
  // Whether the mistake of another object hits this one depends on what its program does.
  const nearby = nearbyMistakes(stored, source).filter(isNew);

  const pod = oldestPod(object, source);
  return [
    ...ignoredManifests(object, source),
    ...ownMistakes(stored, source).flatMap((mistake) => (isNew(mistake) ? [remark(mistake, mistake.outcome)] : [])),
    ...nearby.map((mistake) => remark(mistake, mistake.outcome === 'fails' ? 'may-fail' : mistake.outcome)),
    ...callRemarks(object, finding, source, ask).filter(isOtherCall),
    ...answerRemarks(object, finding, source),
    ...(pod === undefined ? [] : [...staleVariables(pod, source), ...staleContent(pod, source)]),
    ...(finding === undefined ? budgetRemarks(object, source, ask) : []),
    ...(finding === undefined ? [...lateFaults(object, source), ...lateServer(object, source)] : []),
    ...(finding === undefined ? databaseNotes(object, source) : []).map(
      (note) => ({ outcome: 'note', ...note }) as const,
    ),
  ].slice(0, MAX_REMARKS);
}

/**
 * The mistakes of an outdated pod are corrected already, and a refused eviction or a dropped call is what a warning
 * predicts.
 */
function isStatedOtherwise({ name, object }: Mistake, finding: Finding | undefined): boolean {
  if (finding?.cause === 'eviction-blocked') return name === 'budget-allows-no-eviction';
  if (finding?.cause === 'policy-drops-request') return name === 'policy-blocks-call';
  return finding?.cause === 'pod-outdated' && object.kind === 'Pod';
}

function ignoredManifests(object: KubeObject, source: WhySource): readonly Remark[] {
  const duplicates = object.kind === 'Pod' ? source.duplicateManifests?.(object as Pod) : undefined;
  return duplicates === undefined ? [] : [{ ...remarkedCauses.duplicateManifests(duplicates), outcome: 'note' }];
}

function lateServer(object: KubeObject, source: WhySource): readonly Remark[] {
  const port = object.kind === 'Service' ? awaitedPort(object as Service, source) : undefined;
  return port === undefined
    ? []
    : [{ ...remarkedCauses.portNotOpenYet({ port }), outcome: 'may-fail', facts: { cause: 'starting' } }];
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
    const title = `${origin.kind} ${origin.metadata.name}`;
    const note = remarkedCauses.staleVariables({
      origin: title,
      names,
      container: placed.container.name,
      ...cureFor(pod, source),
    });
    return [{ ...note, outcome: 'note' }];
  });
}

function cureFor(pod: Pod, source: WhySource): Cure {
  const owner = source.application().around.topOwner(pod);
  return { harm: restartHarm(owner), restart: restartRemedy(owner) };
}

function staleContent(pod: Pod, source: WhySource): readonly Remark[] {
  const cure = cureFor(pod, source);
  const frozen = changedMounts(pod, source).find(({ mount }) => mount.subPath || mount.subPathExpr);
  const container = overtakenImage(pod, source);
  const notes = [
    frozen && remarkedCauses.frozenFile({ frozen, ...cure }),
    container && remarkedCauses.oldImage({ container, ...cure }),
  ];
  return notes.flatMap((note) => (note === undefined ? [] : [{ ...note, outcome: 'note' } as const]));
}

type Note = Diagnosed<Words & Advised>;

/**
 * Notes what a healthy database does with its data. Both layouts suit a test, so they are no warnings and leave the
 * verdict as it is.
 */
function databaseNotes(object: KubeObject, source: WhySource): readonly Note[] {
  return object.kind === 'Service'
    ? separateData(object as Service, source)
    : temporaryData(object, source.application().around);
}

function temporaryData(object: KubeObject, around: Surroundings): readonly Note[] {
  const workload = workloadOf(object);
  if (workload === undefined || (workload.spec.restartPolicy ?? 'Always') !== 'Always') return [];
  return workload.containers.flatMap((placed) => {
    const { name } = imageOf(placed.container, around);
    const folder = placed.role === 'main' && placed.container.command === undefined ? usualDataFolder(name) : undefined;
    const mounts = mountsOf(placed, workload);
    const held = folder === undefined ? undefined : mountAt(folder, mounts);
    // A setting may have moved the data to another volume.
    if (
      held === undefined ||
      mounts.some(({ volume, isProjected }) => !isProjected && (volume?.emptyDir ?? volume?.image) === undefined)
    )
      return [];
    if (held.isProjected) return [];
    return [databaseCauses.temporaryData({ name, mountName: held.mount.name })];
  });
}

function separateData(service: Service, source: WhySource): readonly Note[] {
  // The clients of a headless Service can choose a pod.
  if (service.spec.clusterIP === 'None') return [];
  const pods = podsBehind(service, source).filter(({ metadata }) => metadata.deletionTimestamp === undefined);
  const [first, second] = pods.slice(0, 2).map((pod) => {
    const workload = workloadOf(pod);
    return workload && loneDatabaseOf(workload, source.application().around);
  });
  if (first === undefined || first.name !== second?.name) return [];
  return [databaseCauses.separateData({ pods, firstName: first.name })];
}
