// Sends the files, overlays and charts of a folder in their order, and remembers where each object was written.
import { vscode } from '../../vscode.ts';
import { host } from '#host';
import type { Outcome } from '../../../lab-cluster/clients/kubectl/apply.ts';
import { lineAt } from '../../../lab-cluster/manifests/validation/picture/excerpt.ts';
import type { LabMethods } from '../../../lab-cluster/host/protocol.ts';
import type { App } from '../../app.ts';
import { pluralOfKind } from '../../kube/resources.ts';
import { sendManifests } from '../../kube/send-manifests.ts';
import type { Choices } from '../choices.ts';
import { lastParts, nameIn } from '../file-names.ts';
import type { Releases } from '../releases.ts';
import type { Target } from '../source-protocol.ts';
import { unsavedTexts, withProject } from '../uris.ts';
import type { ActionMark } from '../../../lab-cluster/index.ts';

export type FolderPlan = LabMethods['projectPlan']['result'];
type Step = FolderPlan['steps'][number];
type ManifestStep = Extract<Step, { readonly text: string }>;
type Stage = ManifestStep['manifests'][number]['stage'];

export interface FolderServices {
  readonly app: App;
  readonly choices: Choices;
  readonly releases: Releases;
}

interface Sending extends FolderServices {
  readonly plan: FolderPlan;
  readonly action: ActionMark;
  readonly hasStandIns: boolean;
}

export interface PlacedOutcome extends Outcome {
  /** For a rejected object, or a source that cannot be rendered. The line counts from 1. */
  readonly place?: {
    readonly uri: vscode.Uri;
    readonly name: string;
    readonly line: number;
    readonly sentence?: string | undefined;
  };
}

/** Other objects need these, so they go first. */
const EARLY: readonly Stage[] = ['definitions', 'classes'];

export async function sendPlan(sending: Sending): Promise<readonly PlacedOutcome[]> {
  const { plan, action, hasStandIns } = sending;
  // A webhook whose server is only a placeholder would reject other objects.
  const late: readonly Stage[] = ['settings', 'workloads', 'after-start', ...(hasStandIns ? [] : ['dry-run' as const])];
  const unpacked = plan.steps.filter((step) => step.type !== 'chart');
  const objects = unpacked
    .flatMap(({ manifests }) => manifests)
    .filter(({ stage }) => [...EARLY, ...late].includes(stage)).length;
  const mark = { ...action, objects };
  const early = new Map<Step, readonly Outcome[]>();
  for (const step of unpacked) early.set(step, await apply(sending, mark, step, EARLY));
  const outcomes: PlacedOutcome[] = [];
  // Pods should find their claims and Services at once. With a chart the order stays, because it may bring definitions.
  const hasPods = ({ manifests }: ManifestStep): number => Number(manifests.some(({ stage }) => stage === 'workloads'));
  for (const step of unpacked.length < plan.steps.length
    ? plan.steps
    : unpacked.toSorted((a, b) => hasPods(a) - hasPods(b))) {
    if (step.type === 'chart') outcomes.push(...(await install(sending, step)));
    else
      outcomes.push(
        ...(await noted(sending, step, [...(early.get(step) ?? []), ...(await apply(sending, mark, step, late))])),
      );
  }
  return outcomes;
}

async function apply(
  { app, plan, hasStandIns }: Sending,
  action: ActionMark,
  step: ManifestStep,
  stages: readonly Stage[],
): Promise<readonly Outcome[]> {
  const manifests = step.manifests
    .filter(({ stage }) => stages.includes(stage))
    .map((each) => (hasStandIns ? each.withStandIns : each.written));
  if (manifests.length === 0) return [];
  const outcomes = await sendManifests(app, {
    verb: 'apply',
    objects: manifests,
    source: step.name,
    namespace: plan.namespace,
    action,
  });
  app.log(
    `$ ${commandOf(step)}${plan.namespace === app.namespace ? '' : ` -n ${plan.namespace}`}`,
    ...outcomes.flatMap(({ lines }) => lines),
  );
  return outcomes;
}

async function noted(
  { app, choices, plan }: Sending,
  step: ManifestStep,
  outcomes: readonly Outcome[],
): Promise<readonly PlacedOutcome[]> {
  const { path, name, text, outlines } = step;
  const [uri, refs] = [host.uriOf(path), outcomes.flatMap(({ ref }) => ref ?? [])];
  announce(
    app,
    step,
    text,
    outcomes.every(({ ok }) => ok),
  );
  if (step.type === 'overlay') {
    app.appliedFiles.forgetSources(refs);
    choices.noteOverlay(path, 'apply');
    return placedInSource(app, { source: { type: 'overlay', path }, namespace: plan.namespace }, outcomes);
  }
  app.appliedFiles.noteSources({ uri, text }, outlines, refs);
  await app.refusals.show(
    vscode.workspace.textDocuments.find((each) => String(each.uri) === String(uri)),
    outcomes,
  );
  const placed = outcomes.map(async (outcome) => {
    if (outcome.ok) return outcome;
    const outline = outlines.find(
      (each) => each.name === outcome.ref?.name && pluralOfKind(each.apiVersion, each.kind) === outcome.ref.plural,
    );
    const { status } = outcome;
    const [problem] =
      outline && status
        ? await app.reader.call('refused', { text: text.slice(outline.start, outline.end), status })
        : [];
    const line = lineAt(text, (outline?.start ?? 0) + (problem?.start ?? 0));
    return { ...outcome, place: { uri, name, line, sentence: problem?.explanation } };
  });
  return Promise.all(placed);
}

async function install(
  { app, releases, plan, action, hasStandIns }: Sending,
  step: Extract<Step, { type: 'chart' }>,
): Promise<readonly PlacedOutcome[]> {
  const { name, namespace, chart, valueFiles, set = [], preparation } = step.request;
  const { forcesConflicts } = app.rejections;
  app.log(`$ ${commandOf(step)}${forcesConflicts ? ' --force-conflicts' : ''}`);
  const params = {
    name,
    namespace,
    chart,
    valueFiles,
    set,
    forcesConflicts,
    files: step.files,
    action,
    ...(preparation && { preparation }),
    ...(hasStandIns && { needs: plan.needs }),
  };
  const origin = { name, namespace, folder: chart, valueFiles, otherKeys: [] };
  const { ok, lines, outcomes, manifest } = await releases.whileWriting(origin, () =>
    app.lab.call('installRelease', params),
  );
  app.log(...lines);
  app.appliedFiles.forgetSources(outcomes.flatMap(({ ref }) => ref ?? []));
  announce(app, step, manifest, ok);
  const target: Target = {
    source: { type: 'chart', path: chart, valueFiles },
    release: name,
    namespace,
    set,
    ...(preparation && { preparation }),
  };
  if (ok || outcomes.some((outcome) => !outcome.ok)) return placedInSource(app, target, outcomes);
  return [
    ...outcomes,
    { ok, change: 'failed', lines: lines.slice(lines.findLastIndex((line) => line.startsWith('Error: '))) },
  ];
}

/** Finds the line of a patch, a template or a values file that has caused the first rejection. */
async function placedInSource(
  { reader }: App,
  target: Target,
  outcomes: readonly Outcome[],
): Promise<readonly PlacedOutcome[]> {
  const failed = outcomes.find(({ ok }) => !ok);
  if (failed?.ref === undefined || failed.status === undefined) return outcomes;
  const { ref, status } = failed;
  const question = { target: withProject(target), unsaved: unsavedTexts() };
  const { objects } = await reader.call('checkSource', question);
  const object = objects.find(
    (each) => each.name === ref.name && pluralOfKind(each.apiVersion, each.kind) === ref.plural,
  );
  const [problem] = object
    ? (await reader.call('refusedInSource', { ...question, refusals: [{ object, status }] })).flat()
    : [];
  if (problem === undefined) return outcomes;
  const { path, start, explanation: sentence } = problem;
  const place = { uri: host.uriOf(path), name: nameIn(target.source, path), line: start[0] + 1, sentence };
  return outcomes.map((outcome) => (outcome === failed ? { ...outcome, place } : outcome));
}

function announce({ sentManifests }: App, step: Step, text: string, isAccepted: boolean): void {
  const source = lastParts(step.path, 1) + (step.type === 'file' ? '' : '.yaml');
  sentManifests.fire({
    verb: 'apply',
    text,
    source,
    uri: host.uriOf(step.path),
    isAccepted,
    ...(step.type !== 'file' && { command: commandOf(step) }),
  });
}

function commandOf(step: Step): string {
  if (step.type !== 'chart') return `kubectl apply ${step.type === 'file' ? '-f' : '-k'} ${step.name}`;
  const { name, namespace } = step.request;
  const values = step.valueNames.map((file) => ` -f ${file}`).join('');
  return `helm upgrade --install ${name} ${step.name.replace(/^(?=\w)/, './')}${values}${namespace === 'default' ? '' : ` -n ${namespace}`}`;
}
