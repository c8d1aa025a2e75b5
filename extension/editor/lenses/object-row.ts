// Decides what the CodeLenses of one manifest say and offer, from the state of its object in the cluster. Pure.
import type * as vscode from 'vscode';
import type { ApplyForecast, AssumptionRow, KubeObject, ProblemRow } from '../../../lab-cluster/index.ts';
import { counted } from '../../../lab-cluster/base/text/phrases.ts';
import type { ObjectRef } from '../../../lab-cluster/clients/kubectl/resources.ts';
import type { ManifestOutline } from '../../../lab-cluster/manifests/validation/manifest-types.ts';
import { shownHealth } from '../../kube/cluster-verdicts.ts';
import { refOf } from '../../kube/owners.ts';
import { shownState, summarize, type Surroundings, withoutServiceType } from '../../kube/summary.ts';
import { assumedLines, problemLines } from '../../kube/verdict-texts.ts';
import { isSame, rowWithForecast } from './forecast-row.ts';
import {
  type Action,
  createAction,
  LOADING,
  type Row,
  rehearseAction,
  type State,
  undoAction,
  whyAction,
} from './lens-row.ts';
import {
  ACTION_NAMES,
  type ActionCommand,
  type ObjectAction,
  objectActionsIn,
} from '../../../lab-cluster/base/text/object-actions.ts';
import { actionStateOf } from '../../kube/action-state.ts';

/** Resources whose state depends on their pods. */
export const withPods: ReadonlySet<string> = new Set([
  'deployments',
  'replicasets',
  'statefulsets',
  'daemonsets',
  'replicationcontrollers',
  'jobs',
]);

/** The argument of the commands that CodeLenses run. */
export interface LensTarget {
  readonly uri: string;
  /** Offset of the manifest in the text. */
  readonly start: number;
}

interface Stored extends Surroundings {
  readonly ref: ObjectRef;
  readonly object: KubeObject;
  readonly problem: ProblemRow | undefined;
  readonly assumption: AssumptionRow | undefined;
}

/** `none`: no cluster runs, or it lacks the kind. `unknown`: the objects were not looked up, as those of a List. */
export type Presence = 'none' | 'starting' | 'loading' | 'unknown' | 'absent' | Stored;

export interface RowContext {
  readonly uri: vscode.Uri;
  readonly showsPast: boolean;
  readonly hasVerdicts: boolean;
  readonly canOpenPorts: boolean;
  readonly trafficTo?: readonly string[] | undefined;
}

export function objectRow(
  outline: ManifestOutline,
  presence: Presence,
  context: RowContext,
  forecast?: ApplyForecast,
): Row {
  const { uri } = context;
  const target: LensTarget = { uri: uri.toString(), start: outline.start };
  const stored = typeof presence === 'string' ? undefined : presence;
  const subject = `${outline.kind} ${outline.name}`.trim();
  const why = stored?.problem && whyAction(stored.ref, stored.problem);
  const note = outline.note === '' ? undefined : createAction('info', 'Simplified', 'showCoverage', outline.note);
  const diff = createAction('diff', 'Diff', 'diffDocument', 'Show what Apply would change (kubectl diff)', target);
  const rehearse = isRehearsable(outline) ? rehearseAction(uri) : undefined;
  const actions = stored === undefined ? [] : storedActions(stored, context, target);
  const among = (...names: readonly ActionCommand[]) =>
    actions.filter(({ command }) => names.some((name) => command === `kubelab.${name}`));
  const [main] = among('openApp', 'revealSecret', 'addLoad', 'followLogs');
  const preview = createAction(
    'eye',
    'Preview Application',
    'previewApplication',
    'Draw the application without applying it',
    uri,
  );
  const remove = createAction(
    'trash',
    'Delete',
    'deleteDocument',
    'Remove it from the cluster (kubectl delete)',
    target,
  );
  const isUnchanged = isSame(forecast);
  const ofManifest = [isUnchanged ? undefined : diff, stored ? undefined : preview, rehearse, note];
  // Above a manifest, this action edits the file and not the stored Secret.
  const secret =
    outline.kind === 'Secret'
      ? createAction('key', ACTION_NAMES.editSecret, 'editSecret', 'Change its values in this file', target)
      : undefined;
  const menu = [
    secret,
    ...actions.filter(({ command }) => command !== secret?.command),
    ...ofManifest,
    presence === 'unknown' ? remove : undefined,
  ];
  const otherwise = presence === 'unknown' && !isUnchanged ? diff : rehearse;
  const row = {
    subject,
    apply: applyAction(outline, uri),
    state: presence === 'none' ? needOf(outline) : stateOf(presence, context),
    suggested: why ?? main ?? note ?? otherwise,
    requests: among('openApp', 'sendPacket'),
    menu: menu.filter((action) => action !== undefined),
  };
  const whatIf = createAction(
    'git-compare',
    'What if?',
    'whatIf',
    'Try this file on a copy of the cluster, before you apply it',
    uri,
  );
  return rowWithForecast(row, forecast, { diff, whatIf });
}

export function applyAction({ kind, name, items, start }: ManifestOutline, uri: vscode.Uri): Action {
  const target: LensTarget = { uri: uri.toString(), start };
  const tooltip = `Send ${`${kind} ${name}`.trim()} to the API server (kubectl apply)`;
  return {
    ...createAction('play', 'Apply', 'applyDocument', tooltip, target),
    ...(items > 0 && { detail: ` ${counted(items, 'object')}` }),
  };
}

/** Only a Deployment counts its revisions. Another workload may have one after any change. */
export function hasEarlierRevision({ metadata: { annotations, generation = 1 } }: KubeObject): boolean {
  return Number(annotations?.['deployment.kubernetes.io/revision'] ?? generation) > 1;
}

function isRehearsable({ kind, isTemplate }: ManifestOutline): boolean {
  return !isTemplate && /^(?:Deployment|StatefulSet|DaemonSet)$/.test(kind);
}

function storedActions(
  { ref, object, problem }: Stored,
  { canOpenPorts, trafficTo }: RowContext,
  manifest: LensTarget,
): readonly Action[] {
  const { usual, rare } = objectActionsIn({
    plural: ref.plural,
    state: actionStateOf(ref, object, trafficTo),
    hasPorts: canOpenPorts,
  });
  const actionOf = ({ icon, label, command, hint }: ObjectAction): Action => ({
    ...createAction(icon, label, command, hint, ref),
    ...(command === 'sendTraffic' && { arguments: [ref, 'show'] }),
    ...(command === 'delete' && { command: 'kubelab.deleteDocument', arguments: [manifest] }),
  });
  const harmless = rare.filter(({ command }) => command !== 'undoRollout' || undoAction(ref, problem) !== undefined);
  return [...usual.map(actionOf), ...harmless.map((action) => ({ ...actionOf(action), isRare: true }))];
}

/** The editor checks common custom kinds without their definitions, but a cluster still needs those. */
function needOf({ needs }: ManifestOutline): State | undefined {
  const tooltip = 'A cluster accepts this kind only after its CustomResourceDefinition is installed';
  return needs === undefined ? undefined : { mark: 'absent', text: `needs ${needs}`, tooltip };
}

function stateOf(presence: Exclude<Presence, 'none'>, context: RowContext): State | undefined {
  if (presence === 'unknown') return undefined;
  if (presence === 'starting') return { mark: 'loading', text: 'the cluster is starting' };
  if (presence === 'loading') return LOADING;
  const state: State =
    presence === 'absent' ? { mark: 'absent', text: 'not in the cluster' } : storedState(presence, context);
  // The CodeLens shows the present, even while the cluster view shows the past.
  return context.showsPast ? { ...state, text: `${state.text} now`, gist: `${state.gist ?? state.text} now` } : state;
}

function storedState(stored: Stored, { hasVerdicts }: RowContext): State {
  const { ref, object, problem, assumption, brokenPod } = stored;
  const { reason, health: status, state, text: summary } = summarize(object, stored);
  const health = shownHealth(status, problem !== undefined, { hasVerdicts });
  const counts = summary.replace(/^\d+\/\d+/, object.kind === 'Job' ? '$& succeeded' : '$& ready');
  const text = (withPods.has(ref.plural) ? counts : withoutServiceType(summary)) || 'in the cluster';
  const why = { command: 'kubelab.why', arguments: [ref] };
  const tooltip = problem && problemLines(problem).join('\n');
  if (problem !== undefined && status !== 'bad')
    return {
      ...why,
      mark: state === 'waiting' ? state : 'failing',
      isProblem: true,
      text: status === 'busy' && problem.note ? text : problem.state,
      tooltip: tooltip ?? '',
    };
  if (assumption !== undefined && problem === undefined && (status === 'ok' || status === 'plain'))
    return { ...why, mark: 'assumed', text, tooltip: assumedLines(assumption).join('\n') };
  // A Service with ready pods may still have a broken link, which only a verdict would reveal.
  const isProven = health === 'ok' && (hasVerdicts || ref.plural !== 'services');
  return {
    mark: shownState(health, state) ?? (isProven ? 'ready' : 'plain'),
    isProblem: health === 'bad',
    text,
    // Of a failure, the reason matters more than the count.
    gist: (status === 'bad' ? text.replace(/^\d+\/\d+ \w+, /, '') : text).replace(/, .*/, ''),
    command: 'kubelab.describe',
    // The events of the broken pod say what failed; those of its Deployment do not.
    arguments: [status === 'bad' && brokenPod !== undefined ? refOf('pods', brokenPod) : ref],
    tooltip: tooltip ?? (reason || 'Show its details and events'),
  };
}
