// Applies, compares and deletes a chart or an overlay, and reports the result as for a plain file.
import { vscode } from '../vscode.ts';
import { host } from '#host';
import { listed } from '../../lab-cluster/base/text/phrases.ts';
import type { ReleaseResult } from '../../lab-cluster/clients/helm/release/release-requests.ts';
import type { Outcome } from '../../lab-cluster/clients/kubectl/apply.ts';
import { sendManifests } from '../kube/send-manifests.ts';
import { type ManifestNames, refText } from '../../lab-cluster/clients/kubectl/resources.ts';
import { overlayCommand } from '../../lab-cluster/manifests/sources/places.ts';
import type { ChartSource } from '../../lab-cluster/manifests/sources/source-types.ts';
import { showApplied, showOutcomes, verdictsOf } from '../commands/apply/show-outcomes.ts';
import { showRequest } from '../commands/apply/show-request.ts';
import { confirmDeletion } from '../commands/objects/confirm-deletion.ts';
import { showDifference } from '../commands/apply/show-difference.ts';
import { acceptedText, shortError } from '../commands/apply/outcome-text.ts';
import { refOfManifest } from '../kube/resources.ts';
import { showInformation, showWarning } from '../notifications.ts';
import { showLine } from '../window/show-line.ts';
import type { Choices } from './choices.ts';
import { failurePlace, lastParts, nameIn, titleOf } from './file-names.ts';
import { type Plan, releaseOf } from './plan.ts';
import type { Releases } from './releases.ts';
import type { App } from '../app.ts';
import type { SourceDiagnostics } from './source-diagnostics.ts';
import type { Failure, Question, SourceCheck, Spot, SpotProblem } from './source-protocol.ts';
import type { Verb } from './source-support.ts';
import { unsavedTexts } from './uris.ts';
import type { ActionMark } from '../../lab-cluster/index.ts';
import { fileAction, newAction } from '../kube/editor-action.ts';

/** The files as they were when the user clicked. */
interface Prepared extends Question {
  readonly check: SourceCheck;
  /** The click that has already sent stand-ins or a repair. */
  readonly action: ActionMark | undefined;
}

interface Sent extends Pick<ReleaseResult, 'ok' | 'lines' | 'outcomes' | 'manifest'> {
  readonly release?: ReleaseResult;
}

export class SourceActions {
  readonly #app: App;
  readonly #choices: Choices;
  readonly #releases: Releases;
  readonly #diagnostics: SourceDiagnostics;

  constructor(app: App, choices: Choices, releases: Releases, diagnostics: SourceDiagnostics) {
    [this.#app, this.#choices, this.#releases, this.#diagnostics] = [app, choices, releases, diagnostics];
  }

  /** Returns whether the cluster has accepted everything. `before` runs when the cluster is ready. */
  async run(
    verb: Verb,
    plan: Plan,
    before?: () => Promise<unknown>,
    action = this.#app.rejections.repair,
  ): Promise<boolean> {
    const app = this.#app;
    const { target } = plan;
    const question = { target, unsaved: unsavedTexts() };
    const prepared = { ...question, action, check: await app.reader.call('checkSource', question) };
    const { failure, isLoaded } = prepared.check;
    const isChart = target.source.type === 'chart';
    // A chart may need the cluster's objects or kinds, so in a running cluster helm decides.
    if (failure !== undefined && (!isChart || (verb !== 'delete' && !(app.lab.isRunning && isLoaded)))) {
      app.log('', `$ ${commandOf(verb, prepared)}`, failure.message);
      await this.#showFailure(verb, prepared, failure);
      return false;
    }
    if (verb === 'delete' && isChart && plan.installed === undefined) {
      void showInformation(
        `Release ${target.release} of this chart is not installed in namespace ${target.namespace}.`,
      );
      return false;
    }
    if (!(await app.ensureCluster()) || !(await this.#confirm(verb, plan, prepared))) return false;
    await before?.();
    const command = commandOf(verb, prepared) + (isChart && app.rejections.forcesConflicts ? ' --force-conflicts' : '');
    app.log('', `$ ${command}`);
    const progress = {
      location: vscode.ProgressLocation.Window,
      title: `${isChart ? 'helm' : 'kubectl'}: ${titleOf(target)}`,
    };
    const sent = await vscode.window.withProgress(progress, () =>
      target.source.type === 'chart'
        ? this.#sendChart(verb, target.source, prepared)
        : this.#sendOverlay(verb, prepared),
    );
    app.log(...sent.lines);
    const uri = host.uriOf(target.source.path);
    if (verb !== 'diff')
      app.sentManifests.fire({
        verb,
        text: sent.manifest,
        source: `${lastParts(uri.path, 1)}.yaml`,
        uri,
        isAccepted: sent.ok,
        command,
      });
    await this.#report(verb, prepared, sent);
    return sent.ok;
  }

  async #confirm(verb: Verb, plan: Plan, { check }: Prepared): Promise<boolean> {
    const app = this.#app;
    const { target, installed } = plan;
    if (verb === 'delete') {
      const refs = (installed?.objects ?? check.objects).flatMap(
        (names) => refOfManifest(names, target.namespace) ?? [],
      );
      return confirmDeletion(app, refs, titleOf(target));
    }
    return verb === 'diff' || target.source.type !== 'chart' || this.confirmUpgrade(plan);
  }

  /** Asks if the release would lose its chart or some of its values. */
  async confirmUpgrade({ target, installed }: Plan): Promise<boolean> {
    const app = this.#app;
    const other = installed === undefined ? this.#releases.find(releaseOf(target)) : undefined;
    if (other !== undefined)
      return app.confirm({
        message: `Replace release ${other.name}?`,
        detail: `It was installed from another chart (${other.chart} ${other.version}). Helm deletes the objects that this chart does not have.`,
        action: 'Replace',
      });
    if (installed === undefined || installed.otherKeys.length === 0) return true;
    return app.confirm({
      message: `Upgrade release ${installed.name} with only the values from the files?`,
      detail: `It has other values, for example from --set: ${listed(installed.otherKeys, 8)}. To keep them, write them into a values file.`,
      action: 'Upgrade',
    });
  }

  async #sendChart(
    verb: Verb,
    { path, valueFiles }: ChartSource,
    { target, unsaved, action, check: { preparation } }: Prepared,
  ): Promise<Sent> {
    const { lab, reader } = this.#app;
    const name = releaseOf(target);
    const install = async (): Promise<ReleaseResult> => {
      const files = await reader.call('chartFiles', { target, unsaved });
      return lab.call('installRelease', {
        ...name,
        chart: path,
        valueFiles,
        files,
        forcesConflicts: this.#app.rejections.forcesConflicts,
        ...(preparation && { preparation }),
        ...(action && { action }),
        ...(verb === 'diff' && { dryRun: true, action: newAction('diff', name.name) }),
      });
    };
    const origin = { ...name, folder: path, valueFiles, otherKeys: [] };
    const release = await (verb === 'delete'
      ? lab.call('uninstallRelease', name)
      : verb === 'diff'
        ? install()
        : this.#releases.whileWriting(origin, install));
    if (verb === 'delete') await this.#releases.refresh();
    return { ...release, release };
  }

  async #sendOverlay(verb: Verb, { target, unsaved, action }: Prepared): Promise<Sent> {
    const { reader } = this.#app;
    const source = `${lastParts(target.source.path, 1)}/`;
    const text = await reader.call('renderSource', { target, unsaved });
    if (typeof text !== 'string') throw new Error(text.message);
    const { objects } = await reader.call('objects', { text, source });
    if (objects.length === 0)
      return { ok: false, lines: [`error: no objects passed to ${verb}`], outcomes: [], manifest: text };
    const outcomes = await sendManifests(this.#app, {
      verb: verb === 'delete' ? 'delete' : 'apply',
      objects,
      action: action ?? fileAction(verb, source, objects.length),
      source,
      namespace: target.namespace,
      dryRun: verb === 'diff',
    });
    if (verb === 'apply' && outcomes.some(({ ok }) => ok))
      this.#app.namespaces.noteApplied([host.uriOf(target.source.path)], target.namespace);
    if (verb !== 'diff') this.#choices.noteOverlay(target.source.path, verb);
    return {
      ok: outcomes.every(({ ok }) => ok),
      lines: outcomes.flatMap(({ lines }) => lines),
      outcomes,
      manifest: text,
    };
  }

  async #report(verb: Verb, prepared: Prepared, { ok, lines, outcomes, release }: Sent): Promise<void> {
    const app = this.#app;
    const { target, check } = prepared;
    const applied = { source: titleOf(target), again: () => applyAgain(target.source) };
    const show = verb === 'apply' ? showApplied : showOutcomes;
    if (verb === 'apply') app.rejections.clear();
    const refused = verb === 'delete' ? undefined : await this.#underline(prepared, outcomes);
    if (verb === 'apply') app.appliedFiles.forgetSources(outcomes.flatMap(({ ref }) => ref ?? []));
    if (verb === 'apply' && outcomes.some(({ change }) => change !== 'unchanged' && change !== 'failed'))
      await showRequest(app);
    if (refused !== undefined) await this.#reveal(refused);
    if (!ok && outcomes.every((outcome) => outcome.ok)) {
      if (verb !== 'delete' && outcomes.length === 0 && check.failure !== undefined)
        return this.#showFailure(verb, prepared, check.failure);
      const message = lines.findLast((line) => /^error: /i.test(line)) ?? lines.at(-1) ?? '';
      const sentence = shortError(message);
      if (verb === 'apply' && (await app.rejections.show({ ...applied, sentence, message: sentence }))) return;
      return void showWarning(sentence, 'Show Output').then((choice) => choice !== undefined && app.showLog());
    }
    if (!ok) {
      const failed = release === undefined ? outcomes : outcomes.filter((outcome) => !outcome.ok);
      if (refused === undefined) return show(app, failed, applied);
      const cause = {
        sentence: refused.explanation ?? refused.message,
        uri: host.uriOf(refused.path),
        line: refused.start[0] + 1,
      };
      return show(app, outcomes, { ...applied, cause, underlinedIn: nameIn(target.source, refused.path) });
    }
    if (verb === 'diff') return showDifference(app, outcomes, titleOf(target));
    const verdicts = verb === 'apply' ? await verdictsOf(app) : undefined;
    if (release === undefined) return showOutcomes(app, outcomes, { verdicts });
    const done =
      verb === 'delete'
        ? 'uninstalled'
        : release.revision === 1
          ? 'installed'
          : `upgraded to revision ${release.revision}`;
    vscode.window.setStatusBarMessage(acceptedText(outcomes, verdicts, `${titleOf(target)} ${done}`), 8000);
    // Notes often have passwords, so only the output has them. After an upgrade they are rarely new.
    if (verb === 'apply' && release.revision === 1 && release.notes.trim() !== '')
      void showInformation(`Release ${target.release} is installed. Its chart has notes for you.`, 'Show Notes').then(
        (choice) => choice !== undefined && app.showLog(),
      );
  }

  /** Returns the first place, if all refusals have one. */
  async #underline(
    { target, unsaved, check }: Prepared,
    outcomes: readonly Outcome[],
  ): Promise<SpotProblem | undefined> {
    const failed = outcomes.filter(({ ok }) => !ok);
    const textOf = (names: ManifestNames): string | undefined => {
      const ref = refOfManifest(names, target.namespace);
      return ref && refText(ref);
    };
    const refusals = failed.flatMap(({ ref, status }) => {
      const object = ref && check.objects.find((names) => textOf(names) === refText(ref));
      return object === undefined || status === undefined ? [] : [{ object, status }];
    });
    const found =
      refusals.length === 0 ? [] : await this.#app.reader.call('refusedInSource', { target, unsaved, refusals });
    // After an edit meanwhile, the places may be wrong.
    const isCurrent = JSON.stringify(unsaved) === JSON.stringify(unsavedTexts());
    const problems = isCurrent ? found.flat() : [];
    this.#diagnostics.setRejection(target.source.path, { problems, paths: check.paths, by: 'kubelab API server' });
    return found.filter(({ length }) => length > 0).length === failed.length ? problems[0] : undefined;
  }

  async #showFailure(verb: Verb, { target: { source }, check }: Prepared, failure: Failure): Promise<void> {
    const errors = check.problems.filter(({ severity }) => severity === 'error');
    this.#diagnostics.setRejection(source.path, { problems: errors, paths: check.paths, by: 'kubelab' });
    const [spot, message] =
      errors[0] === undefined
        ? [failure.spot, failure.message]
        : [errors[0], errors[0].explanation ?? errors[0].message];
    const text = `Nothing was sent. ${failurePlace(source, { message, spot })}: ${message}`;
    const place = spot && { uri: host.uriOf(spot.path), line: spot.start[0] + 1 };
    const rejected = {
      sentence: shortError(message),
      source: spot ? nameIn(source, spot.path) : lastParts(source.path, 1),
      place,
    };
    if (
      verb === 'apply' &&
      (await this.#app.rejections.show({ ...rejected, message: text, again: () => applyAgain(source) }))
    )
      return;
    // A warning disappears by itself, and the error stays underlined.
    const shown = showWarning(text, ...(spot ? ['Open the Line'] : []));
    void shown.then((choice) => (choice === undefined || spot === undefined ? undefined : this.#reveal(spot)));
  }

  /** The cause may be in a file that is not open. */
  async #reveal({ path, start: [line] }: Spot): Promise<void> {
    await showLine(host.uriOf(path), line + 1, await this.#app.columns.forFiles());
  }
}

function applyAgain({ path }: { readonly path: string }): unknown {
  return vscode.commands.executeCommand('kubelab.applySource', host.uriOf(path));
}

/** The command of the terminal that does the same. */
function commandOf(verb: Verb, { target: { source, release, namespace }, check }: Prepared): string {
  const shown = (path: string): string => {
    const uri = host.uriOf(path);
    const isRoot = String(vscode.workspace.getWorkspaceFolder(uri)?.uri) === String(uri);
    const name = isRoot
      ? '.'
      : vscode.workspace.getWorkspaceFolder(uri)
        ? vscode.workspace.asRelativePath(uri, false)
        : lastParts(path, 1);
    return /\s/.test(name) ? `'${name}'` : name;
  };
  const place = namespace === 'default' ? '' : ` -n ${namespace}`;
  if (source.type === 'overlay') return overlayCommand(verb, shown(source.path), check.paths) + place;
  if (verb === 'delete') return `helm uninstall ${release}${place}`;
  const values = source.valueFiles.map((path) => ` -f ${shown(path)}`).join('') || ' --reset-values';
  const flags = `${place && `${place} --create-namespace`}${verb === 'diff' ? ' --dry-run=server' : ''}`;
  return `helm upgrade --install ${release} ${shown(source.path).replace(/^(?=[\w-]+$)/, './')}${values}${flags}`;
}
