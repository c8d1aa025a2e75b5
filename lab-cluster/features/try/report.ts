// Makes the report of a try that has settled.
import type { Ruled } from '../../explain/judge/settled/ruling.ts';
import { sharedAssumptions } from '../../explain/judge/settled/shared-assumptions.ts';
import { workloadState } from '../../explain/judge/settled/workload-state.ts';
import { imageOf } from '../../manifests/application/hazards/reading/image-facts.ts';
import type { AssumptionName } from '../../manifests/application/model-types.ts';
import { objectNameOf } from '../../manifests/application/object-names.ts';
import { kindKeyOf } from '../../manifests/application/surroundings.ts';
import { workloadOf } from '../../manifests/application/workload.ts';
import { matchText } from '../../manifests/project/images/match-text.ts';
import { askedController } from '../../manifests/project/needs/ingress-needs.ts';
import { needText, uncheckedKeysText } from '../../manifests/project/needs/need-text.ts';
import type { Need } from '../../manifests/project/needs/need-types.ts';
import { namespaceNote, projectNotes } from '../../manifests/project/project-notes.ts';
import { isNamed } from '../../manifests/project/release.ts';
import { isQuestion } from '../runner/result/ledger.ts';
import { resultOf } from '../runner/result/result.ts';
import { distinctObjects, type TrialFindings } from './findings.ts';
import { isLocalImage } from './met-needs.ts';
import { stageOf } from './order.ts';
import { realCommands } from './real-cluster/commands.ts';
import { isDelivered, type Trial } from './trial.ts';
import type { TryReport } from './try-types.ts';
import { assumes, needsLargeNode, USUAL_NODE } from './workload-results.ts';

/** The report has these in fields of their own. */
const LISTED: readonly AssumptionName[] = [
  'stand-in',
  'stand-in-image',
  'invented-content',
  'unknown-image',
  'only-stored',
  'despite-risk',
  'not-run',
];

export function reportOf(trial: Trial, findings: TrialFindings, given: Pick<TryReport, 'room' | 'until'>): TryReport {
  const { project, showPath } = trial.request;
  const { answers, workloads, requests, causes } = findings;
  const tried = project.applications.filter(({ alternativeTo }) => alternativeTo === undefined);
  const assumed = assumedIn(trial, answers);
  const failures = given.until?.isMet === false ? [...findings.failures, given.until] : findings.failures;
  // The report itself adds a few assumptions, such as that no webhook was called.
  const ofReport = assumed.assumptions.map(({ objects }) => ({ type: 'not-simulated', objects }) as const);
  const { outcome, title, caveat } = resultOf({ failures, ledger: [...findings.ledger, ...ofReport] });
  return {
    outcome,
    title,
    caveat,
    questions: findings.ledger.filter(isQuestion),
    root: showPath(project.root),
    kubernetes: project.definitions.release.version,
    applications: tried.map(({ name }) => name),
    objects: trial.release.objects.length,
    workloads,
    requests,
    causes,
    ...assumed,
    assumptions: [...namespaceNote(project).map((text) => ({ text, objects: [] })), ...assumed.assumptions],
    leftOut: [...projectNotes(project), ...(trial.request.downloadNotes ?? [])],
    needs: trial.needs.map((need) => {
      const { kind, namespace, name, keys, madeFrom } = need;
      return {
        kind,
        namespace,
        name,
        text: needText(need),
        keys,
        madeFrom,
        neededBy: distinctObjects(need.neededBy.map(({ object }) => objectNameOf(object))),
        caveat: caveatOf(need),
      };
    }),
    ...(trial.request.writesCommands === true && { commands: realCommands(trial) }),
    ...given,
  };
}

function caveatOf(need: Need): string | undefined {
  if (need.keys !== undefined) return uncheckedKeysText(need);
  if (need.kind === 'image' && isLocalImage(need.name))
    return 'An image that is in no registry must be pushed to one, or loaded into kind or minikube';
  const controller = askedController(need);
  return (
    controller?.caveat ??
    (controller && need.name === '' ? `kubelab has tried the Ingresses with ${controller.name}` : undefined)
  );
}

function assumedIn(
  trial: Trial,
  answers: readonly Ruled[],
): Pick<TryReport, 'imageMatches' | 'builtImages' | 'unknownImages' | 'notRun' | 'storedKinds' | 'assumptions'> {
  const [{ project }, { around }, { release }] = [trial.request, trial.model, trial];
  const containers = around.objects
    .flatMap((object) => workloadOf(object)?.containers ?? [])
    .map(({ container }) => container);
  const used = new Set(containers.map(({ image }) => image));
  const matches = project.images().matches.filter(({ image }) => used.has(image));
  const unknown = containers.filter((container) => {
    const { traits } = imageOf(container, around);
    return traits?.isUnlisted === true && traits.project === undefined;
  });
  const ofAnswers = sharedAssumptions(answers, ({ name }) => !LISTED.includes(name)).map(
    ({ assumption, answers: same }) => ({
      text: assumption.summary,
      objects: distinctObjects(same.map(({ object }) => objectNameOf(object))),
    }),
  );
  const ofStages = [
    { stage: 'dry-run', text: 'Webhooks and aggregated APIs were checked, but never called.' },
    { stage: 'never', text: 'Hooks for upgrades and deletions did not run.' },
  ].map(({ stage, text }) => ({
    text,
    objects: release.objects.filter((object) => stageOf(object) === stage).map(objectNameOf),
  }));
  const ofSize = {
    text: `A pod needs a node with more than ${USUAL_NODE.cpus} CPUs or ${USUAL_NODE.memoryGi} GiB of memory.`,
    objects: around.objects.filter(needsLargeNode).map(objectNameOf),
  };
  // A Kustomization of Flux uses server-side apply, which has none of these limits.
  const direct = release.parts.filter((part) => isDelivered(trial, part) && !part.source.dropsUnknownFields);
  const ofTools = {
    text: 'What Argo CD or a HelmRelease installs was not checked against the limits of kubectl apply and helm.',
    objects: direct.flatMap(({ manifests }) => manifests.filter(isNamed).map(objectNameOf)),
  };
  const stored = answers.filter(
    (answer) => kindKeyOf(answer.object) !== answer.object.kind && assumes(answer, 'only-stored'),
  );
  const notRun = answers.filter(
    (answer) => workloadOf(answer.object) && (assumes(answer, 'not-run') || workloadState(answer.object) === 'off'),
  );
  return {
    imageMatches: matches.map((match) => matchText(match, project.root)),
    ...(matches.length > 0 && { builtImages: matches.map(({ image }) => image) }),
    unknownImages: [...new Set(unknown.map(({ image = '' }) => image))],
    notRun: notRun.map(({ object }) => objectNameOf(object)),
    storedKinds: [...new Set(stored.map(({ object }) => object.kind))],
    assumptions: [ofSize, ...ofAnswers, ...ofStages, ofTools].filter(({ objects }) => objects.length > 0),
  };
}
