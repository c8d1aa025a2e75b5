// Finds the object that a command acts on: its argument (a row of the explorer, a CodeLens), or the object that the
// user picks.
import { vscode } from '../vscode.ts';
import type { ComponentRow, KubeObject, ObjectList } from '../../lab-cluster/index.ts';
import type { App } from '../app.ts';
import type { Order } from '../faults/short-forms.ts';
import type { LensTarget } from '../editor/lenses/object-row.ts';
import type { ManifestOutline } from '../../lab-cluster/manifests/validation/manifest-types.ts';
import { isFailure } from '../../lab-cluster/clients/kubectl/kube-api.ts';
import { collectionPath, type ObjectRef, refText } from '../../lab-cluster/clients/kubectl/resources.ts';
import { refOfManifest, resourceByPlural } from '../kube/resources.ts';
import { refOf } from '../kube/owners.ts';
import { countOf, summarize } from '../kube/summary.ts';
import { isMap } from '../../lab-cluster/clients/kubectl/values.ts';
import { showInformation } from '../notifications.ts';
import { parseNodeId } from '../explorer/tree-node.ts';

const pickable = [
  'deployments',
  'statefulsets',
  'daemonsets',
  'cronjobs',
  'jobs',
  'pods',
  'services',
  'ingresses',
  'configmaps',
  'secrets',
  'persistentvolumeclaims',
  'horizontalpodautoscalers',
  'replicasets',
  'nodes',
  'namespaces',
];

/** The simulated laptop runs kubectl. It is not part of the cluster. */
const laptop = 'laptop';

/** The object of the argument, otherwise one that the user picks. */
export async function objectTarget(app: App, argument: unknown, title: string): Promise<ObjectRef | undefined> {
  if (isChoice(argument)) return pickObject(app, title, [argument.plural], argument.labelSelector);
  return (
    refOfArgument(argument) ??
    pickObject(app, title, [...new Set([...pickable, underCursor(app)?.plural ?? []].flat())])
  );
}

function isChoice(argument: unknown): argument is { readonly plural: string; readonly labelSelector: string } {
  return isMap(argument) && typeof argument['plural'] === 'string' && typeof argument['labelSelector'] === 'string';
}

/** The object of an explorer row or a CodeLens. */
export function refOfArgument(argument: unknown): ObjectRef | undefined {
  if (isMap(argument) && typeof argument['plural'] === 'string' && typeof argument['name'] === 'string')
    return argument as unknown as ObjectRef;
  const node = typeof argument === 'string' ? parseNodeId(argument) : undefined;
  if (node?.type === 'object') return node.ref;
  if (node?.type === 'node') return { plural: 'nodes', name: node.name };
  return node?.type === 'namespace' ? { plural: 'namespaces', name: node.name } : undefined;
}

function underCursor(app: App): ObjectRef | undefined {
  const found = outlineUnderCursor(app);
  return found && refOfManifest(found.outline, app.namespaces.of(found.document.uri));
}

/** The manifest that contains the cursor of the active editor. */
function outlineUnderCursor(
  app: App,
): { readonly document: vscode.TextDocument; readonly outline: ManifestOutline } | undefined {
  const editor = vscode.window.activeTextEditor;
  if (editor === undefined) return undefined;
  const offset = editor.document.offsetAt(editor.selection.active);
  const outline = app.manifests
    .of(editor.document)
    ?.documents.find((candidate) => candidate.start <= offset && offset <= candidate.end);
  return outline && { document: editor.document, outline };
}

export async function pickObject(
  app: App,
  title: string,
  plurals: readonly string[] = pickable,
  labelSelector = '',
  /** The list shows the forecast of this fault for each object. */
  order?: Order,
): Promise<ObjectRef | undefined> {
  const lists = await Promise.all(plurals.map((plural) => listAll(app, plural, labelSelector)));
  const objects = likeliestFirst(app, lists.flat());
  if (objects.length === 0) {
    const which = labelSelector === '' ? '' : ` with the label ${labelSelector}`;
    void showInformation(
      `The cluster has no ${plurals.map((plural) => plural.split('.')[0]).join(' or ')}${which} yet. Apply a manifest first.`,
    );
    return undefined;
  }
  const items = objects.map(({ ref, object }) => ({
    label: ref.name,
    description: `${object.kind}${ref.namespace === undefined ? '' : ` in ${ref.namespace}`}`,
    detail: summarize(object).text,
    ref,
  }));
  const shown =
    order === undefined ? items : await (await import('../faults/short-forms.ts')).withForecasts(app, items, order);
  const placeHolder = plurals.join() === 'nodes' ? 'Which node?' : 'Which object?';
  return (await vscode.window.showQuickPick(shown, { title, matchOnDescription: true, placeHolder }))?.ref;
}

/**
 * The object at the cursor leads, so that Enter takes it. Those of the current namespace follow, and the cluster's own
 * come last.
 */
function likeliestFirst<Item extends { readonly ref: ObjectRef }>(app: App, items: readonly Item[]): readonly Item[] {
  const [atCursor, { namespace }] = [underCursor(app), app];
  const rank = ({ ref }: Item): number =>
    [
      atCursor !== undefined && refText(ref) === refText(atCursor),
      ref.namespace === namespace,
      ref.namespace !== 'kube-system',
      true,
    ].indexOf(true);
  return items.toSorted((a, b) => rank(a) - rank(b));
}

export async function listAll(
  app: App,
  plural: string,
  labelSelector: string,
): Promise<readonly { readonly ref: ObjectRef; readonly object: KubeObject }[]> {
  const resource = resourceByPlural(plural);
  if (resource === undefined) return [];
  const response = await app.api.request({
    method: 'GET',
    path: collectionPath(resource),
    ...(labelSelector !== '' && { query: { labelSelector } }),
  });
  if (isFailure(response)) return [];
  const { apiVersion, items } = response.body as ObjectList;
  return items.map((item) => ({ ref: refOf(plural, item), object: { ...item, apiVersion, kind: resource.kind } }));
}

/** The process of an explorer row, or one that the user picks. `up`: whether to offer running or stopped processes. */
export async function componentTarget(app: App, argument: unknown, up: boolean): Promise<string | undefined> {
  const node = typeof argument === 'string' ? parseNodeId(argument) : undefined;
  if (node?.type === 'component') return node.name;
  if (typeof argument === 'string' && node === undefined) return argument;
  const { components } = await app.lab.call('picture', { cursor: { at: 'live' } });
  const items = components.filter((component) => component.up === up && component.host !== laptop).map(itemOf);
  if (items.length === 0) {
    void showInformation(up ? 'Every component is down.' : 'No component is down: there is nothing to restart.');
    return undefined;
  }
  const title = up ? 'Kill a component' : 'Restart a component';
  const shown = up
    ? await (await import('../faults/short-forms.ts')).withForecasts(app, items, { fault: 'kill' })
    : items;
  return (
    await vscode.window.showQuickPick(shown, { title, placeHolder: 'Which component?', matchOnDescription: true })
  )?.label;
}

function itemOf(component: ComponentRow): vscode.QuickPickItem {
  const restarts = component.restarts === 0 ? '' : `, ${countOf(component.restarts, 'restart')}`;
  return { label: component.name, description: `on ${component.host}${restarts}` };
}

/** The text of the manifest below a CodeLens. Undefined if the manifest cannot be found again after an edit. */
export async function lensText(
  app: App,
  argument: unknown,
): Promise<{ readonly document: vscode.TextDocument; readonly text: string } | undefined> {
  if (isMap(argument) && typeof argument['uri'] === 'string') {
    const { uri, start } = argument as unknown as LensTarget;
    const document = await vscode.workspace.openTextDocument(vscode.Uri.parse(uri));
    const outlines = app.manifests.of(document)?.documents ?? [];
    const outline =
      outlines.find((candidate) => candidate.start === start) ?? (outlines.length === 1 ? outlines[0] : undefined);
    return outline && { document, text: textAt(document, outline) };
  }
  const found = outlineUnderCursor(app);
  return found && { document: found.document, text: textAt(found.document, found.outline) };
}

/** Replaces the text before the manifest with empty lines, so that messages have the line numbers of the file. */
function textAt(document: vscode.TextDocument, outline: ManifestOutline): string {
  const text = document.getText();
  const before = text.slice(0, outline.start).split('\n').length - 1;
  return '\n'.repeat(before) + manifestText(text, outline);
}

/** With the line breaks at its end, because they belong to the value of a last `|` block. */
export function manifestText(text: string, { start, end }: ManifestOutline): string {
  let last = end;
  while (/\s/.test(text.charAt(last))) last += 1;
  return text.slice(start, last);
}
