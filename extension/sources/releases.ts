// Follows the releases of the running cluster, and finds the chart and the values files of each in the user's folders.
import { vscode } from '../vscode.ts';
import { host } from '#host';
import { posix } from '../../lab-cluster/base/text/slash-paths.ts';
import { hasPath } from '../host/places.ts';
import type { ReleaseName, ReleaseSummary } from '../../lab-cluster/clients/helm/release/release-requests.ts';
import type { ManifestNames } from '../../lab-cluster/clients/kubectl/resources.ts';
import { namesOf, objectsOf } from '../../lab-cluster/clients/kubectl/manifest-names.ts';
import { Emitter } from '../lab/emitter.ts';
import { throttle } from '../lab/throttle.ts';
import type { Choices, KnownOrigin } from './choices.ts';
import { type Installed, isSameRelease, type ReleaseOrigin } from './plan.ts';
import { rerun } from './rerun.ts';
import type { App } from '../app.ts';
import type { Membership } from './source-protocol.ts';
import { pathOf, unsavedTexts } from './uris.ts';

/** One command of helm changes the Secret of its release several times. */
const followMs = 300;

export class Releases implements vscode.Disposable {
  readonly #app: App;
  readonly #choices: Choices;
  readonly #changes = new Emitter<void>();
  readonly #follow = throttle(followMs, () => void this.refresh());
  readonly #subscriptions: vscode.Disposable;
  /** The folders of terminals and of open charts, which may be outside the workspace. */
  readonly #folders = new Set<string>();
  /** The values files in the last command of the terminal. */
  #typedFiles: readonly string[] = [];
  /** The fingerprints of the releases whose chart the last search did not find. */
  readonly #foreign = new Set<string>();
  #all: readonly ReleaseSummary[] = [];
  #installed: readonly Installed[] = [];
  /** The origin of the release that the editor is writing. */
  #expected: (ReleaseName & ReleaseOrigin) | undefined;
  #isKnown = false;

  /** Resolves when the list is up to date. */
  readonly refresh: () => Promise<void>;
  readonly onChange = this.#changes.event;

  constructor(app: App, choices: Choices) {
    this.#app = app;
    this.#choices = choices;
    const { lab, store } = app;
    // The cluster may end meanwhile.
    this.refresh = rerun(
      () => this.#read(),
      () => undefined,
    );
    const isRelease = ({ plural, object }: { plural: string; object: { metadata: { name: string } } }): boolean =>
      plural === 'secrets' && object.metadata.name.startsWith('sh.helm.release.');
    this.#subscriptions = vscode.Disposable.from(
      this.#follow,
      store.hold('secrets'),
      store.onChange((changes) => changes.some(isRelease) && this.#follow()),
      lab.onState(() => lab.isRunning !== this.#isKnown && this.#follow()),
    );
    this.#follow();
  }

  /** False without a cluster, and until it has answered. */
  get isKnown(): boolean {
    return this.#isKnown;
  }

  /** The releases whose chart the user has. */
  get installed(): readonly Installed[] {
    return this.#installed;
  }

  find(name: ReleaseName): ReleaseSummary | undefined {
    return this.#all.find((release) => isSameRelease(release, name));
  }

  /** Charts are also searched in this folder. */
  addFolder(folder: string): void {
    if (this.#folders.has(folder)) return;
    this.#folders.add(folder);
    this.#foreign.clear();
    this.#follow();
  }

  /** `folder` is the one in which the terminal began. */
  noteLine(line: string, folder: string): void {
    const named = [...line.matchAll(/\s(?:-f|--values)[\s=]*["']?([^\s"']+)/g)].flatMap((match) =>
      (match[1] ?? '').split(','),
    );
    this.#typedFiles = named.map((name) => posix.join(folder, name));
    this.#folders.add(folder);
    this.#foreign.clear();
    this.#follow();
  }

  /** A release that changes during `write` has this origin, so that it need not be guessed. */
  async whileWriting<T>(expected: ReleaseName & ReleaseOrigin, write: () => Promise<T>): Promise<T> {
    this.#expected = expected;
    try {
      const before = this.find(expected)?.revision;
      const result = await write();
      await this.refresh();
      const release = this.find(expected);
      if (release !== undefined && release.revision !== before) this.#remember(release, expected);
      await this.refresh();
      return result;
    } finally {
      this.#expected = undefined;
    }
  }

  dispose(): void {
    this.#subscriptions.dispose();
  }

  async #read(): Promise<void> {
    const { lab } = this.#app;
    const { isRunning } = lab;
    const all = isRunning ? (await lab.call('releases', null)).filter(({ status }) => status !== 'uninstalled') : [];
    const installed: Installed[] = [];
    for (const release of all) {
      const origin = await this.#originOf(release);
      if (origin !== undefined) installed.push({ ...release, ...origin, objects: await this.#objectsOf(release) });
    }
    const isSame = isRunning === this.#isKnown && JSON.stringify(installed) === JSON.stringify(this.#installed);
    [this.#all, this.#installed, this.#isKnown] = [all, installed, isRunning];
    if (!isSame) this.#changes.fire();
  }

  async #objectsOf({ manifest }: ReleaseSummary): Promise<readonly ManifestNames[]> {
    const known = this.#installed.find((each) => each.manifest === manifest)?.objects;
    return (
      known ??
      objectsOf((await this.#app.reader.call('objects', { text: manifest, source: 'release' })).objects).map(namesOf)
    );
  }

  /** The files are compared when the values are first seen, because the user will edit them later. */
  async #originOf(release: ReleaseSummary): Promise<ReleaseOrigin | undefined> {
    const known = this.#choices.originOf(release);
    const fingerprint = fingerprintOf(release);
    if (known?.fingerprint === fingerprint) return known;
    if (this.#expected !== undefined && isSameRelease(this.#expected, release))
      return this.#remember(release, this.#expected);
    const chart = this.#foreign.has(fingerprint) ? undefined : await this.#chartOf(release, known);
    if (chart === undefined) return void this.#foreign.add(fingerprint);
    const own = `${chart.home}/values.yaml`;
    const candidates = [...this.#typedFiles, ...(known?.valueFiles ?? []), ...chart.options, own];
    const found = await this.#app.reader.call('explainValues', {
      values: release.values,
      candidates,
      unsaved: unsavedTexts(),
    });
    return this.#remember(release, {
      ...found,
      folder: chart.home,
      valueFiles: found.valueFiles.filter((path) => path !== own),
    });
  }

  #remember(release: ReleaseSummary, { folder, valueFiles, otherKeys }: ReleaseOrigin): KnownOrigin {
    const origin = { folder, valueFiles, otherKeys, fingerprint: fingerprintOf(release) };
    this.#choices.setOrigin(release, origin);
    this.#choices.set(folder, { release: { name: release.name, namespace: release.namespace }, valueFiles });
    return origin;
  }

  /** Simplified: a release does not say where its chart was, so the first chart with its name counts. */
  async #chartOf(release: ReleaseSummary, known: ReleaseOrigin | undefined): Promise<Membership | undefined> {
    const { reader } = this.#app;
    const workspace = (vscode.workspace.workspaceFolders ?? []).flatMap(({ uri }) =>
      hasPath(uri) ? [pathOf(uri)] : [],
    );
    const folders = [...(known === undefined ? [] : [known.folder]), ...[...this.#folders].reverse(), ...workspace];
    for (const { type, path } of await reader.call('sourcesIn', { folders })) {
      const member = type === 'chart' ? await reader.call('sourceOf', { path, unsaved: {} }) : null;
      if (member?.chartName === release.chart) return member;
    }
    return undefined;
  }
}

function fingerprintOf({ chart, values }: ReleaseSummary): string {
  return host.sha256(JSON.stringify([chart, values]));
}
