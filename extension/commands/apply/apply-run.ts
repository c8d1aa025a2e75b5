// Apply: sends the manifests of a text to the cluster, shows their way through it, and reports what the API server
// said.
import { vscode } from '../../vscode.ts';
import type { App } from '../../app.ts';
import { flattenLists, type Outcome } from '../../../lab-cluster/clients/kubectl/apply.ts';
import { showFailure } from '../../bug-report.ts';
import { underlinedError } from '../../editor/refusals.ts';
import { fileAction } from '../../kube/editor-action.ts';
import { textOf } from '../../lab/errors.ts';
import { showWarning } from '../../notifications.ts';
import { namespaceToApply } from '../../project/applied-files.ts';
import { isLearning, openNeeds } from '../../project/stand-in-offers.ts';
import {
  announceSent,
  type Manifests,
  type ManifestText,
  readManifests,
  type Request,
  runKubectl,
} from './manifest-text.ts';
import { type ErrorMarks, showApplied } from './show-outcomes.ts';
import { showRequest } from './show-request.ts';

interface Applied extends ErrorMarks {
  readonly outcomes: readonly Outcome[];
}

/**
 * Runs one Apply. It can stop early without a message, because the step that failed has already shown one, or the user
 * cancelled.
 */
export async function applyText(app: App, manifest: ManifestText): Promise<void> {
  if (!(await app.chooseClusterFor(manifest.document?.uri))) return;
  const manifests = await readOrReject(app, manifest);
  if (manifests === undefined) return;
  if (!(await app.ensureCluster())) return;
  const namespace = manifest.namespace ?? (await namespaceToApply(app, manifest.document));
  if (namespace === undefined) return;

  const applied = await apply(app, manifest, manifests, namespace);
  if (applied === undefined) return;

  const hasChanged = applied.outcomes.some(({ change }) => change === 'created' || change === 'configured');
  if (hasChanged) await showRequest(app);
  await showApplied(app, applied.outcomes, { ...applied, source: manifest.source, again: applyAgain(app, manifest) });
}

/** A syntax error goes on the card of the cluster view if the user can see that, and otherwise into a notification. */
function readOrReject(app: App, manifest: ManifestText): Promise<Manifests | undefined> {
  return readManifests(app, manifest, 'apply', async (problem) => {
    const isOnCard = await app.rejections.show({
      ...problem,
      source: manifest.source,
      again: applyAgain(app, manifest),
    });
    if (!isOnCard) void showWarning(problem.message);
  });
}

async function apply(
  app: App,
  manifest: ManifestText,
  manifests: Manifests,
  namespace: string,
): Promise<Applied | undefined> {
  try {
    // If a repair button started this Apply, both count as one action of the user.
    const action =
      app.rejections.repair ?? fileAction('apply', manifest.source, flattenLists(manifests.objects).length);
    const request = { ...manifests, namespace, action };
    const objects = await withStandIns(app, manifest, request);
    const outcomes = await runKubectl(app, 'apply', manifest, { ...request, objects });
    rememberNamespace(app, manifest, namespace, outcomes);
    await announceSent(app, 'apply', manifest, action, outcomes);
    rememberSources(app, manifest, outcomes);
    return { outcomes, ...(await markErrors(app, manifest, manifests, outcomes)) };
  } catch (error) {
    app.log(`error: ${textOf(error)}`);
    showFailure(app, `Apply ${manifest.source}`, error);
    return undefined;
  }
}

/**
 * A file from a real project may need things that it doesn't create, such as a Secret. This offers stand-ins for them.
 * A sample, a selection or a lesson's file is sent as written.
 */
async function withStandIns(
  app: App,
  manifest: ManifestText,
  { objects, namespace, action }: Request,
): Promise<readonly unknown[]> {
  const { document } = manifest;
  if (document === undefined || isLearning(app)) return objects;
  const lacking = await openNeeds(app, objects, namespace);
  const hasPlaceholders = app.manifests.of(document)?.hasPlaceholders === true;
  if (lacking.length === 0 && !hasPlaceholders) return objects;
  const inNamespace = { ...manifest, namespace };
  return app.sources
    .load()
    .withFileStandIns({ ...inNamespace, document, objects, lacking, action, again: applyAgain(app, inNamespace) });
}

/** The file's next Apply or Delete goes to the same namespace. */
function rememberNamespace(
  app: App,
  { document }: ManifestText,
  namespace: string,
  outcomes: readonly Outcome[],
): void {
  if (document !== undefined && outcomes.some(({ ok }) => ok)) app.namespaces.noteApplied([document.uri], namespace);
}

/** If an object fails later, the cluster view can open the line that it came from. */
function rememberSources(app: App, { document }: ManifestText, outcomes: readonly Outcome[]): void {
  if (document === undefined) return;
  const refs = outcomes.flatMap(({ ref }) => ref ?? []);
  const parsed = app.manifests.of(document)?.documents ?? [];
  app.appliedFiles.noteSources({ uri: document.uri, text: document.getText() }, parsed, refs);
}

/**
 * Underlines the fields that the server rejected. Returns the first underlined error, and the file if all errors are
 * underlined.
 */
async function markErrors(
  app: App,
  manifest: ManifestText,
  { unreadable }: Manifests,
  outcomes: readonly Outcome[],
): Promise<ErrorMarks> {
  const { document, text, source } = manifest;
  const isUnderlined = await app.refusals.show(document, outcomes);
  const cause = underlinedError(document, text);
  // kubectl rejects an unknown kind or version without asking the server. The editor has already underlined that.
  const [firstFailure, secondFailure] = outcomes.filter(({ ok }) => !ok);
  const onlyKubectlObjected =
    firstFailure?.status === undefined && secondFailure === undefined && unreadable.length === 0;
  const isExplained = cause !== undefined && onlyKubectlObjected;
  return isUnderlined || isExplained ? { cause, underlinedIn: source } : { cause };
}

/**
 * The action of the button Apply Again. If the file was edited or closed since, the text is out of date, so the whole
 * file is applied.
 */
function applyAgain(app: App, manifest: ManifestText): () => unknown {
  const { document } = manifest;
  const version = document?.version;
  return () => {
    const isUnchanged = document?.version === version && document?.isClosed !== true;
    return isUnchanged ? applyText(app, manifest) : vscode.commands.executeCommand('kubelab.applyFile', document?.uri);
  };
}
