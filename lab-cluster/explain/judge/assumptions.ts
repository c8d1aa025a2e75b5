// Collects what an object's result rests on: the assumptions of the model, and what the containers behind it have run
// instead.
import type { Job } from '../../api/batch/job/types.ts';
import type { KubeNode } from '../../api/core/node/types.ts';
import type { Pod } from '../../api/core/pod/types.ts';
import { controllerOf, type KubeObject } from '../../api/shared/object/object.ts';
import { releaseOfVersion } from '../../api/shared/releases/release.ts';
import { valueAt } from '../../api/shared/schema/field-path.ts';
import { toByteArray } from '../../base/text/byte-text.ts';
import { decodeUtf8 } from '../../base/text/utf8.ts';
import { servicesBehind } from '../../manifests/application/assumptions/assumed-backends.ts';
import { assumedFacts, distinctAssumptions } from '../../manifests/application/assumptions/wording/define.ts';
import { programAssumptions } from '../../manifests/application/assumptions/wording/programs.ts';
import type { Assumption } from '../../manifests/application/model-types.ts';
import { workloadOf } from '../../manifests/application/workload.ts';
import { withDistinctKind } from '../view-model/namesake.ts';
import { mistakeIdentityOf } from './cause.ts';
import { unprovenRestart } from './facts/pods/pod-restarted.ts';
import { madeUpAnswers } from './records/made-up-answers.ts';
import { containerOf } from './mistakes.ts';
import { containerNamed, ownedBy, podsBehind } from './owned-pods.ts';
import { type Finding, isHarmless, type Remark, type WhySource } from './question.ts';
import { type Assumed, lostRecords, uncheckedSettings } from './records/containers.ts';
import { deletedPodsOf, hasLostItsJobs } from './records/latest-runs.ts';
import { formerStandIns } from './records/stand-ins.ts';
import { imageAssumptionsOf, startAssumptionsOf } from './records/start-assumptions.ts';
import type { WhyAssumption } from './why-types.ts';
import { despiteText, gapText, runAssumptions } from './wording/assumptions.ts';
import { sentence } from './words.ts';
import { withoutSecretValues } from './hidden-secrets.ts';

/** Simplified: of an object with more sorts of pods, only the first are read. */
const MAX_SAMPLES = 10;

export function assumptionsOf(stored: KubeObject, source: WhySource): readonly Assumed[] {
  const object = withDistinctKind(stored);
  const application = source.application();
  const parents = workloadOf(object) === undefined ? servicesBehind(object, application.around) : [object];
  const pods = parents.flatMap((parent) => samplePods(parent, source));
  const all = [
    ...startAssumptionsOf(stored, source),
    ...pods.flatMap((pod) => [
      ...ofContainers(pod, source),
      ...uncheckedSettings(pod, source),
      ...lostRecords(pod, source),
    ]),
    ...pods.flatMap((pod) => formerStandIns(pod, source)),
    ...madeUpAnswers(object, source),
    ...ofSettings(object, source),
    ...ofSkew(object, source),
    ...ofSchedule(object, source),
  ];
  return distinctAssumptions(all);
}

/** The replicas of one revision run the same programs, so one pod stands for them. One that has started has records. */
function samplePods(parent: KubeObject, source: WhySource): readonly Pod[] {
  const samples = new Map<string, Pod>();
  const deleted = deletedPodsOf(parent, source).filter(({ status }) => status.phase === 'Succeeded');
  for (const pod of [...podsBehind(parent, source), ...deleted.slice(-1)]) {
    const revision = controllerOf(pod)?.uid ?? pod.metadata.uid;
    const known = samples.get(revision);
    if (known === undefined ? samples.size < MAX_SAMPLES : known.status.phase === 'Pending') samples.set(revision, pod);
  }
  return [...samples.values()];
}

/** The assumption that a controller which the simulation does not run looks after the object. */
export function unsimulatedController(object: KubeObject, source: WhySource): Assumption | undefined {
  return source
    .application()
    .assumptionsOf(object)
    .find(({ about }) => about === 'operator');
}

/** For a workload that has no problem now. */
export function restartAssumptions(object: KubeObject, source: WhySource): readonly Assumed[] {
  const pods = workloadOf(object) === undefined ? [] : podsBehind(object, source);
  const [status] = pods.flatMap((pod) => unprovenRestart(pod, source) ?? []);
  return status === undefined
    ? []
    : [{ name: 'despite-risk', ...runAssumptions.endedOnce({ container: status.name }) }];
}

/** Adds what the finding and the risks assume. */
export function assumptionsOfAnswer(
  general: readonly Assumed[],
  finding: Finding | undefined,
  remarks: readonly Remark[],
): readonly WhyAssumption[] {
  const entry = ({ name, facts, text, summary = text, next }: Assumed, isStated: boolean): WhyAssumption => ({
    name,
    facts,
    text: sentence(text),
    summary: sentence(summary),
    next,
    ...(isStated && { isStated }),
  });
  if (finding?.isAssumed === true) {
    const { assumption: name = 'limit' } = finding;
    const known =
      finding.cause === 'not-simulated' ? general.find((each) => each.name === finding.assumption) : undefined;
    const facts = known?.facts ?? assumedFacts(name, [finding.cause, finding.subject?.metadata.uid]);
    const others = general.filter((each) => each.name !== finding.assumption);
    return [
      entry({ name, facts, text: gapText(finding), next: '' }, true),
      ...others.map((each) => entry(each, false)),
    ];
  }
  const [stated] = finding === undefined ? [...remarks, ...general] : [];
  const risks =
    finding === undefined || isHarmless(finding) ? remarks.filter(({ outcome }) => outcome === 'may-fail') : [];
  return [
    ...general.map((each) => entry(each, each === stated)),
    ...risks.map((risk) =>
      entry({ name: 'despite-risk', facts: factsOfRisk(risk), text: despiteText(risk), next: '' }, risk === stated),
    ),
  ];
}

function factsOfRisk({ diagnosis, facts }: Remark): Assumed['facts'] {
  if (facts?.mistake !== undefined) return assumedFacts(diagnosis.variant, mistakeIdentityOf(facts.mistake));
  return assumedFacts(diagnosis.variant, facts?.subject?.metadata.uid ?? diagnosis.evidence);
}

function ofSchedule(object: KubeObject, source: WhySource): readonly Assumed[] {
  if (object.kind !== 'CronJob') return [];
  const { name, namespace = 'default' } = object.metadata;
  if (hasLostItsJobs(object, source) && deletedPodsOf(object, source).length === 0)
    return [{ name: 'limit', ...runAssumptions.forgottenRuns({ name, namespace }) }];
  if (valueAt(object, ['status', 'lastSuccessfulTime']) !== undefined) return [];
  if (ownedBy<Job>(source, 'jobs', object).some(({ status }) => status.succeeded || status.failed)) return [];
  return [{ name: 'not-run', ...runAssumptions.notRun({ name, namespace }) }];
}

/** Nothing in Kubernetes stops such a kubelet, so its Node looks healthy. */
function ofSkew(object: KubeObject, { serverRelease: server }: WhySource): readonly Assumed[] {
  const kubelet =
    object.kind === 'Node' ? releaseOfVersion((object as KubeNode).status.nodeInfo?.kubeletVersion ?? '') : undefined;
  if (kubelet === undefined || server === undefined || server.tables.includes(kubelet.table)) return [];
  return [{ name: 'ignored-setting', ...runAssumptions.versionSkew({ kubelet: kubelet.minor, server: server.minor }) }];
}

/** A Node has those of all its programs, and a pod those of its own. */
function ofSettings(object: KubeObject, source: WhySource): readonly Assumed[] {
  const { name, namespace } = object.metadata;
  const ofSystemPod = object.kind === 'Pod' && namespace === 'kube-system' ? (object as Pod).spec.nodeName : undefined;
  const node = object.kind === 'Node' ? name : ofSystemPod;
  const all = node === undefined ? [] : [...(source.notSimulated?.(node) ?? [])];
  return all.flatMap(([process, names]) => {
    const program = process.replace(/\/.*|-\d+$/, '');
    if (object.kind === 'Pod' && !name.startsWith(`${program}-`)) return [];
    return [{ name: 'ignored-setting', ...runAssumptions.componentSettings({ program, names }) }];
  });
}

function ofContainers(pod: Pod, source: WhySource): readonly Assumed[] {
  const unknown = imageAssumptionsOf(pod, source);
  const present = source.containers(pod);
  // After a reload or the pod's deletion, only the records are left of a container.
  const removed = (source.evidence?.(pod) ?? [])
    .filter(({ name }) => !present.some((container) => container.name === name))
    .map(({ name, gaps }) => ({
      name,
      isPlaceholder: gaps.some(({ type }) => type === 'placeholder'),
      limits: gaps.flatMap((gap) => (gap.type === 'feature' ? [decodeUtf8(toByteArray(gap.text))] : [])),
    }));
  return [...present, ...removed].flatMap(({ name, isPlaceholder, limits: [line] }): readonly Assumed[] => {
    if (unknown.some((assumption) => containerOf(assumption) === name)) return [];
    const container = containerNamed(pod, name);
    if (isPlaceholder && container !== undefined)
      return [
        {
          name: 'unknown-program',
          ...programAssumptions.unknownProgram({ image: container.image, container: name }),
        },
      ];
    if (line === undefined) return [];
    return [
      {
        name: 'limit',
        ...runAssumptions.hitLimit({ container: name, line: withoutSecretValues(line, pod, source) }),
      },
    ];
  });
}
