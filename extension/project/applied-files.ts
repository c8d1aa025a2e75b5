// Connects a file with its objects if the editor has not applied it, so that its Apply makes no second copy in another
// namespace.
import { type ManifestNames, refText } from '../../lab-cluster/clients/kubectl/resources.ts';
import type { App } from '../app.ts';
import { APPLIED } from '../editor/lenses/leftovers.ts';
import { refOf } from '../kube/owners.ts';
import { refOfManifest } from '../kube/resources.ts';
import { choose } from '../notifications.ts';
import { vscode } from '../vscode.ts';
import { isLearning } from './stand-in-offers.ts';
import { namesOf } from '../../lab-cluster/clients/kubectl/manifest-names.ts';

export function followAppliedFiles(app: App): vscode.Disposable {
  const { lab, namespaces, appliedFiles, leftovers } = app;
  // The file may be closed, and have no CodeLenses.
  const noteObjects = (uri: vscode.Uri, text: string): void =>
    void lab.call('forecastTexts', { texts: [text], namespace: namespaces.of(uri) }).then(
      ([forecast]) => leftovers.note(String(uri), forecast?.objects ?? [], [...APPLIED, 'standIn']),
      () => undefined,
    );
  /** kubectl reports a file with its first object, so the others are stored only when the command has ended. */
  const unfinished = new Map<string, string>();
  return vscode.Disposable.from(
    app.sentManifests.event(({ verb, text, uri, command }) => {
      if (verb === 'apply' && uri !== undefined && command?.startsWith('helm ') !== true) noteObjects(uri, text);
    }),
    app.terminals.onLine(() => {
      for (const [uri, text] of unfinished) noteObjects(vscode.Uri.parse(uri), text);
      unfinished.clear();
    }),
    lab.onTerminal(({ change }) => {
      if (change.type !== 'applied' || lab.hasExam) return;
      const { folder, path, namespace, text, outlines } = change.file;
      const uri = vscode.Uri.joinPath(vscode.Uri.parse(folder), path);
      namespaces.noteApplied([uri], namespace);
      if (text === '') return;
      const refs = outlines.flatMap((names) => refOfManifest(names, namespace) ?? []);
      appliedFiles.noteSources({ uri, text }, outlines, refs);
      unfinished.set(String(uri), text);
    }),
  );
}

/**
 * A pipe or the user's own kubectl names no file. Its objects are this file's if they were applied with the same text.
 */
export async function adoptNamesakes(app: App, document: vscode.TextDocument): Promise<void> {
  const namespace = namesakeOf(app, document)?.namespace;
  if (namespace === undefined) return;
  const [forecast] = await app.lab.call('forecastTexts', { texts: [document.getText()], namespace }).catch(() => []);
  const stored = forecast?.objects.filter(({ relation }) => relation !== 'absent') ?? [];
  if (stored.length > 0 && stored.every(({ relation }) => APPLIED.includes(relation)))
    app.namespaces.noteApplied([document.uri], namespace);
}

/** It asks if the file's objects may run in another namespace. Undefined if the user cancels. */
export async function namespaceToApply(
  app: App,
  document: vscode.TextDocument | undefined,
): Promise<string | undefined> {
  const usual = app.namespaces.of(document?.uri);
  const namesake = document && namesakeOf(app, document);
  if (namesake === undefined) return usual;
  const { kind, name, namespace } = namesake;
  const question = {
    message: `${kind} ${name} already exists in the namespace ${namespace}.`,
    detail: 'Its manifest names no namespace.',
  };
  const there = `Apply in ${namespace}`;
  const answer = await choose(question, there, `Create Another in ${usual}`);
  return answer && (answer === there ? namespace : usual);
}

/**
 * For a file that was never applied: an object with one of its names in another namespace, which comes from no known
 * file.
 */
function namesakeOf(app: App, document: vscode.TextDocument): ManifestNames | undefined {
  const { namespaces, manifests, store, appliedFiles } = app;
  if (namespaces.wasApplied(document.uri) || isLearning(app)) return undefined;
  const usual = namespaces.of(document.uri);
  const loose = (manifests.of(document)?.documents ?? []).flatMap((names) =>
    names.namespace ? [] : (refOfManifest(names, usual) ?? []),
  );
  const wanted = new Set(loose.map(({ plural, name }) => `${plural}/${name}`));
  const namesakes = [...new Set(loose.map(({ plural }) => plural))].flatMap((plural) =>
    store
      .list(plural)
      .flatMap((object) =>
        wanted.has(`${plural}/${object.metadata.name}`) ? [{ object, ref: refOf(plural, object) }] : [],
      ),
  );
  if (namesakes.some(({ ref }) => ref.namespace === usual)) return undefined;
  const found = namesakes.find(
    ({ ref }) => ref.namespace?.startsWith('kube-') === false && appliedFiles.sourceOf(refText(ref)) === undefined,
  );
  return found && namesOf(found.object);
}
