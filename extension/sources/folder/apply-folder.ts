// Applies a folder as `kubelab try` reads it: with the images of its Dockerfiles, and with stand-ins for what it needs.
import { vscode } from '../../vscode.ts';
import { host } from '#host';
import { counted } from '../../../lab-cluster/base/text/phrases.ts';
import type { ProjectRequest } from '../../../lab-cluster/manifests/project/project-types.ts';
import type { App } from '../../app.ts';
import { showRequest } from '../../commands/apply/show-request.ts';
import { verdictsOf } from '../../commands/apply/show-outcomes.ts';
import { acceptedText, countAccepted, outcomeText, shortError } from '../../commands/apply/outcome-text.ts';
import { readUserImages } from '../../lab/user-images.ts';
import { showInformation, showWarning } from '../../notifications.ts';
import { showLine } from '../../window/show-line.ts';
import { folderTitle } from '../file-names.ts';
import { isSameRelease, type Plan } from '../plan.ts';
import { unsavedTexts } from '../uris.ts';
import { chooseCluster } from './folder-cluster.ts';
import { whileReading } from './folder-questions.ts';
import { type FolderPlan, type FolderServices, type PlacedOutcome, sendPlan } from './send-plan.ts';
import { isLearning, needKey } from '../../project/stand-in-offers.ts';
import { refusalRemedy } from '../../editor/refusals.ts';
import type { ActionMark } from '../../../lab-cluster/index.ts';
import { newAction, noteUnsent } from '../../kube/editor-action.ts';
import { printsOf } from '../../project/result/file-prints.ts';
import { showResult, showResultIfInvalid } from './folder-result.ts';

interface Options {
  /** Runs when the cluster is ready. */
  readonly before?: (() => Promise<unknown>) | undefined;
  /** If the folder is one chart or overlay: its own Apply, which underlines each error. */
  readonly applyAlone?: ((action?: ActionMark) => Promise<boolean>) | undefined;
  confirmUpgrade(plan: Plan): Promise<boolean>;
}

const SHOW_OUTPUT = 'Show Output';

/** Returns whether the cluster has accepted everything. */
export async function applyFolder(
  services: FolderServices,
  request: ProjectRequest,
  options: Options,
): Promise<boolean> {
  const { app } = services;
  const title = folderTitle(request);
  if (!(await app.chooseClusterFor(request.paths.map((path) => host.uriOf(path))[0]))) return false;
  const isBare = isLearning(app);
  const read = await planFor(app, isBare ? { ...request, isLiteral: true } : request);
  // If every file is broken, there is nothing to send, but the result still explains each error.
  const hasOnlyErrors = !isBare && read.steps.length === 0 && read.errors.length === 0 && read.failures.length > 0;
  if (!canSend(read) && !hasOnlyErrors) return options.applyAlone?.() ?? showRefusal(app, request, read);
  if (!(await app.ensureCluster())) return false;
  const plan = isBare ? read : await inEarlierNamespace(app, request, read);
  const isFirst = !isBare && !plan.steps.some(({ path }) => app.namespaces.wasApplied(host.uriOf(path)));
  const unsaved = unsavedTexts();
  const stepPaths = plan.steps.map(({ path }) => path);
  const prints = isBare ? {} : await printsOf(plan.paths, stepPaths);
  const earlier = app.results.current?.request.paths[0] === request.paths[0] ? app.results.current : undefined;
  const cluster = isFirst ? await chooseCluster(app, plan.cluster) : (earlier?.cluster ?? []);
  const hasStandIns = !isBare;
  const needs = hasStandIns ? plan.needs : [];
  const offered = isBare ? [] : await app.lab.call('offerStandIns', { needs });
  for (const need of needs) app.standInChoices.delete(needKey(need));
  const changesManifests = needs.some(({ neededBy }) => neededBy.some(({ edits }) => edits !== undefined));
  const notes = [...plan.notes, ...(hasStandIns ? webhookNotes(plan) : [])];
  const alone =
    plan.isAsWritten && !hasOnlyErrors && !changesManifests && notes.length === 0 ? options.applyAlone : undefined;
  if (alone === undefined && !(await confirmUpgrades(services, plan, options))) return false;
  const lines = [...(isBare ? [] : plan.matches), ...notes, ...offered.map(({ line }) => `Supplied: ${line}`)];
  if (alone === undefined || lines.length > 0)
    app.log('', `# ${title}`, ...lines.map((line) => `# ${line}`), ...plan.failures);
  const action = app.rejections.repair ?? newAction('kubectl apply', title);
  const refused = await app.lab.call('supplyProject', { needs, images: isBare ? [] : plan.images, action });
  const failures = refused.map((message) => `An object that kubelab supplied was rejected: ${message}`);
  app.log(...failures);
  const finish = (isAccepted: boolean): boolean => {
    // In a lesson, finding the mistakes is the learner's task. The CodeLenses of a chart or an overlay show how its
    // later changes end.
    if (isBare || (!isFirst && options.applyAlone !== undefined && earlier === undefined)) return isAccepted;
    const folder = { request, earlierNamespace: plan === read ? undefined : plan.namespace, unsaved, prints, cluster };
    void (isAccepted ? showResult : showResultIfInvalid)(app, folder);
    return isAccepted;
  };
  // New files of a folder follow its namespace, unless that is simply the current one.
  const places = [...stepPaths, ...(plan.namespace === app.namespace ? [] : request.paths)];
  app.namespaces.noteApplied(
    places.map((path) => host.uriOf(path)),
    plan.namespace,
  );
  if (alone !== undefined && failures.length === 0) return finish(await alone(offered.length > 0 ? action : undefined));
  await options.before?.();
  const progress = { location: vscode.ProgressLocation.Window, title: `Applying ${title}` };
  const sent = await vscode.window.withProgress(progress, () => sendPlan({ ...services, plan, action, hasStandIns }));
  await noteUnsent(app.lab, action, sent);
  // A folder's errors go on the card too, because a notification would vanish.
  const hasErrors = !isBare && (plan.failures.length > 0 || sent.some(({ ok }) => !ok));
  if (hasErrors || sent.some(({ change }) => change === 'created' || change === 'configured'))
    await showRequest(app, isBare ? 'request' : 'application');
  const place = plan.cause && { ...plan.cause, uri: host.uriOf(plan.cause.path) };
  const unsent = [...plan.failures, ...failures].map(
    (line, index): PlacedOutcome => ({
      ok: false,
      lines: [line],
      change: 'failed',
      ...(index === 0 && place && { place }),
    }),
  );
  return finish(await showOutcomes(app, request, [...unsent, ...sent], notes));
}

export async function planFor({ projects }: App, request: ProjectRequest): Promise<FolderPlan> {
  const { images } = await readUserImages();
  return whileReading(request.paths[0] ?? '', () =>
    projects.call('projectPlan', { request, images, unsaved: unsavedTexts() }),
  );
}

/** A folder stays where its files were applied, as with `kubectl apply -n` in the terminal. */
export async function inEarlierNamespace(app: App, request: ProjectRequest, plan: FolderPlan): Promise<FolderPlan> {
  const { namespaces } = app;
  const applied = plan.steps
    .flatMap(({ type, path }) => (type === 'chart' ? [] : [host.uriOf(path)]))
    .filter((uri) => namespaces.wasApplied(uri));
  const earlier = new Set(applied.map((uri) => namespaces.of(uri)));
  // A README creates its Namespace without -n. And in `default`, the references of the folder may fail.
  if (earlier.size > 1 || plan.namespace !== app.namespace) earlier.delete('default');
  const [namespace] = earlier;
  return namespace === undefined || earlier.has(plan.namespace) ? plan : await planFor(app, { ...request, namespace });
}

function canSend({ errors, steps }: FolderPlan): boolean {
  return errors.length === 0 && steps.length > 0;
}

async function confirmUpgrades(
  { releases }: FolderServices,
  { steps }: FolderPlan,
  { confirmUpgrade }: Options,
): Promise<boolean> {
  for (const { request } of steps.filter((step) => step.type === 'chart')) {
    const { chart: path, valueFiles, name: release, namespace } = request;
    await releases.refresh();
    const installed = releases.installed.find((each) => each.folder === path && isSameRelease(each, request));
    if (
      !(await confirmUpgrade({
        target: { source: { type: 'chart', path, valueFiles }, release, namespace },
        installed,
      }))
    )
      return false;
  }
  return true;
}

function webhookNotes({ steps }: FolderPlan): readonly string[] {
  const hasOne = steps.some((step) => step.type !== 'chart' && step.manifests.some(({ stage }) => stage === 'dry-run'));
  return hasOne
    ? ['Webhooks and APIServices are left out, because their servers may not run here. To add one, apply its file.']
    : [];
}

async function showRefusal(
  app: App,
  request: ProjectRequest,
  { errors, failures, notes, cause }: FolderPlan,
): Promise<false> {
  const reasons = [...errors, ...failures, ...notes];
  app.log(...reasons);
  const place = errors.length === 0 && cause !== undefined ? { ...cause, uri: host.uriOf(cause.path) } : undefined;
  const sentence = place ? (place.sentence ?? shortError(failures[0] ?? '')) : reasons[0]?.replace(/^error: /, '');
  if (sentence === undefined) void showInformation(`${folderTitle(request)} has no manifest, chart or overlay.`);
  else await showRejection(app, request, { result: 'Nothing was sent', sentence, place });
  return false;
}

interface Rejected {
  readonly result: string;
  readonly sentence: string;
  readonly place: PlacedOutcome['place'];
  readonly remedy?: ReturnType<typeof refusalRemedy>;
  readonly acceptedCount?: number;
}

async function showRejection(app: App, request: ProjectRequest, { result, ...rejected }: Rejected): Promise<void> {
  const { sentence, place } = rejected;
  const message = `${result}. ${place ? `${place.name}, line ${place.line}: ` : ''}${sentence}`;
  const again = (): unknown =>
    vscode.commands.executeCommand('kubelab.applySource', host.uriOf(request.paths[0] ?? ''));
  if (await app.rejections.show({ ...rejected, source: place?.name ?? folderTitle(request), message, again }))
    return void vscode.window.setStatusBarMessage(`$(error) ${result}`, 12_000);
  void showWarning(message, ...(place ? ['Open the Line'] : []), SHOW_OUTPUT).then(async (choice) => {
    if (choice === SHOW_OUTPUT) app.showLog();
    else if (choice !== undefined && place !== undefined)
      await showLine(place.uri, place.line, await app.columns.forFiles());
  });
}

async function showOutcomes(
  app: App,
  request: ProjectRequest,
  outcomes: readonly PlacedOutcome[],
  notes: readonly string[],
): Promise<boolean> {
  const title = folderTitle(request);
  const [first, ...others] = outcomes.filter(({ ok }) => !ok);
  app.rejections.clear();
  const applied = `${title}: ${counted(outcomes.filter(({ ok }) => ok).length, 'object')} applied`;
  if (first === undefined) {
    const text = acceptedText(outcomes, await verdictsOf(app), applied, notes.length === 0 ? undefined : '≈');
    vscode.window.setStatusBarMessage(text, 8000);
    return true;
  }
  const { place } = first;
  const sentence = place?.sentence ?? shortError(outcomeText([first]));
  const result = `${applied}, ${counted(others.length + 1, 'error')}`;
  const acceptedCount = countAccepted(outcomes);
  await showRejection(app, request, { result, sentence, place, remedy: refusalRemedy(first), acceptedCount });
  return false;
}
