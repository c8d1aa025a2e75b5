// The steps that Apply, Delete and Diff share: reading the objects of a text, and sending them with our kubectl.
import type { vscode } from '../../vscode.ts';
import type { App } from '../../app.ts';
import type { Outcome } from '../../../lab-cluster/clients/kubectl/apply.ts';
import type { ActionMark } from '../../../lab-cluster/index.ts';
import { underlinedError } from '../../editor/refusals.ts';
import { noteUnsent } from '../../kube/editor-action.ts';
import { sendManifests } from '../../kube/send-manifests.ts';
import { showOutcomes } from './show-outcomes.ts';

/** The YAML that a command acts on: a whole file, one manifest in it, a selection or a sample. */
export interface ManifestText {
  readonly text: string;
  /** The file name, for messages. */
  readonly source: string;
  /** The document that contains the text. Errors of the server are underlined in it. */
  readonly document?: vscode.TextDocument;
  /** Overrides the namespace in which the document was last applied. */
  readonly namespace?: string;
}

export interface Manifests {
  readonly objects: readonly unknown[];
  /** One failure for each manifest that is not valid YAML. As with kubectl, the others are still sent. */
  readonly unreadable: readonly Outcome[];
}

/** A syntax error that left nothing to send, as the editor explains it. */
interface SyntaxProblem {
  readonly sentence: string;
  readonly place: { readonly uri: vscode.Uri; readonly line: number };
  /** The whole text of its notification. */
  readonly message: string;
}

/** What our kubectl sends for one click. */
export interface Request extends Manifests {
  readonly namespace: string;
  /** Joins the requests for all objects into one action of the user, so that the cluster view replays them together. */
  readonly action: ActionMark;
}

type Verb = 'apply' | 'delete';

const NO_OBJECTS = 'error: no objects passed to apply';

/**
 * Parses the text. If it has no objects, this reports why and returns undefined. The caller decides where a syntax
 * error is shown.
 */
export async function readManifests(
  app: App,
  { text, source, document }: ManifestText,
  verb: Verb,
  showSyntaxProblem: (problem: SyntaxProblem) => unknown,
): Promise<Manifests | undefined> {
  const { objects, errors } = await app.reader.call('objects', { text, source });
  if (document !== undefined) await app.manifests.whenRead(document);
  if (objects.length > 0) return { objects, unreadable: errors.map(failure) };

  const place = errors.length > 0 ? underlinedError(document, text) : undefined;
  if (place === undefined) {
    showUnreadable(app, errors);
    return undefined;
  }
  app.log('', `$ kubectl ${verb} -f ${source}`, ...errors);
  const { sentence, line } = place;
  await showSyntaxProblem({ sentence, place, message: `Nothing was sent. ${source}, line ${line}: ${sentence}` });
  return undefined;
}

/**
 * Parses the text for a command that needs all of it. If it has an error or no objects, this reports that and returns
 * undefined.
 */
export async function readTarget(app: App, { text, source }: ManifestText): Promise<readonly unknown[] | undefined> {
  const { objects, errors } = await app.reader.call('objects', { text, source });
  if (errors.length === 0 && objects.length > 0) return objects;
  showUnreadable(app, errors);
  return undefined;
}

/** Runs `kubectl apply` or `kubectl delete`, and prints the command and its output in the output channel. */
export async function runKubectl(
  app: App,
  verb: Verb,
  { source, document }: ManifestText,
  request: Request,
): Promise<readonly Outcome[]> {
  const { objects, unreadable, namespace, action } = request;
  await app.debug.attachFor(document);
  const namespaceFlag = namespace === app.namespace ? '' : ` -n ${namespace}`;
  app.log('', `$ kubectl ${verb} -f ${source}${namespaceFlag}`);
  const sent = await sendManifests(app, { verb, objects, source, namespace, action });
  const outcomes = [...sent, ...unreadable];
  app.log(...outcomes.flatMap((outcome) => outcome.lines));
  return outcomes;
}

/** Tells the cluster what kubectl rejected by itself. Then tells listeners, such as a running lesson, what was sent. */
export async function announceSent(
  app: App,
  verb: Verb,
  { text, source, document }: ManifestText,
  action: ActionMark,
  outcomes: readonly Outcome[],
): Promise<void> {
  await noteUnsent(app.lab, { ...action, subject: source }, outcomes);
  app.sentManifests.fire({ verb, text, source, uri: document?.uri, isAccepted: outcomes.every(({ ok }) => ok) });
}

function showUnreadable(app: App, errors: readonly string[]): void {
  showOutcomes(app, errors.length > 0 ? errors.map(failure) : [failure(NO_OBJECTS)]);
}

function failure(line: string): Outcome {
  return { ok: false, lines: [line], change: 'failed' };
}
