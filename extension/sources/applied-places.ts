// Leads from the objects of the cluster back to the values, templates and patches that gave them, as those files are now.
import { vscode } from '../vscode.ts';
import { host } from '#host';
import { type ManifestNames, type ObjectRef, refText } from '../../lab-cluster/clients/kubectl/resources.ts';
import type { FieldPath } from '../../lab-cluster/clients/manifests/field-ranges.ts';
import type { Source } from '../../webview/protocol.ts';
import { isBroken } from '../kube/live-store.ts';
import { keyText, ownersOf } from '../kube/owners.ts';
import { refOfManifest } from '../kube/resources.ts';
import type { Pod } from '../kube/shapes.ts';
import type { Subscription } from '../lab/emitter.ts';
import { throttle } from '../lab/throttle.ts';
import type { RenderedField, RenderedSources } from '../views/applied-sources.ts';
import type { Choices } from './choices.ts';
import { nameIn } from './file-names.ts';
import { dependsOn, type OpenSources } from './open-sources.ts';
import { type Cause, causeOf, podFields } from './pod-fields.ts';
import type { Releases } from './releases.ts';
import { rerun } from './rerun.ts';
import type { App } from '../app.ts';
import type { Spot, Target } from './source-protocol.ts';
import { rangeOf, unsavedTexts, withProject } from './uris.ts';
import { leavesOf, setTexts } from './value-leaves.ts';

const followMs = 500;
const CAUSES: readonly Cause[] = ['image', 'command', 'requests', 'placement'];

interface Applied {
  readonly target: Target;
  readonly names: ManifestNames;
  readonly ref: ObjectRef;
  /** Absent for an object without pods. */
  readonly spots?: Readonly<Record<Cause, Spot>>;
}

export class AppliedPlaces implements RenderedSources, vscode.Disposable {
  readonly #app: App;
  readonly #choices: Choices;
  readonly #releases: Releases;
  #objects: ReadonlyMap<string, Applied> = new Map();
  #paths: readonly string[] = [];
  /** The path for each object and name of a file that the view was given. */
  readonly #files = new Map<string, string>();
  #held: Subscription | undefined;
  #isDisposed = false;
  readonly #follow = throttle(followMs, () => void this.#refresh());
  readonly #subscriptions: vscode.Disposable;
  readonly #refresh: () => Promise<void>;

  constructor(app: App, choices: Choices, releases: Releases, open: OpenSources) {
    [this.#app, this.#choices, this.#releases] = [app, choices, releases];
    // After a crash of the worker, the next change tries again.
    this.#refresh = rerun(
      () => this.#read(),
      () => undefined,
    );
    this.#subscriptions = vscode.Disposable.from(
      this.#follow,
      choices.onChange(this.#follow),
      releases.onChange(this.#follow),
      open.onFileChange((path) => dependsOn({ paths: this.#paths }, path) && this.#follow()),
      app.store.onChange((changes) => {
        const hasNewFailure = changes.some(
          ({ plural, object, previous }) => plural === 'pods' && isBroken(object) && !(previous !== undefined && isBroken(previous)),
        );
        if (hasNewFailure && this.#objects.size > 0) this.#follow();
      }),
    );
  }

  list(): readonly Source[] {
    return [...this.#objects].flatMap(([object, applied]) => {
      const { spots } = applied;
      if (spots === undefined) return [];
      const each = <T>(read: (spot: Spot) => T): Record<Cause, T> =>
        Object.fromEntries(CAUSES.map((cause) => [cause, read(spots[cause])])) as Record<Cause, T>;
      const files = each((spot) => this.#nameOf(applied, spot));
      return [{ object, file: files.image, files, lines: each(({ start }) => start[0] + 1) }];
    });
  }

  uriOf(object: string, name: string): vscode.Uri | undefined {
    const path = this.#files.get(`${object} ${name}`);
    return path === undefined ? undefined : host.uriOf(path);
  }

  async find(object: string, path: FieldPath): Promise<RenderedField | undefined> {
    const applied = this.#objects.get(object);
    if (applied === undefined) return undefined;
    const fields = [{ object: applied.names, paths: [path] }];
    const [spot] = await this.#app.reader.call('fieldsInSource', { target: applied.target, unsaved: unsavedTexts(), fields });
    return spot ? this.#fieldAt(applied, spot) : undefined;
  }

  /** The line that most likely causes the problem of an object, or of the workload that owns it. */
  async causeOf(ref: ObjectRef): Promise<RenderedField | undefined> {
    await this.#releases.refresh();
    await this.#refresh();
    const { store, verdicts } = this.#app;
    const stored = store.get(ref.plural, keyText(ref));
    const object = [ref, ...(stored === undefined ? [] : ownersOf(stored, store))].map(refText).find((each) => this.#objects.has(each));
    const applied = object === undefined ? undefined : this.#objects.get(object);
    if (object === undefined || applied === undefined) return undefined;
    const [link] = verdicts.problemsOf(object);
    if (link !== undefined) return this.find(object, link.path);
    const pod = ref.plural === 'pods' ? (stored as Pod | undefined) : this.#failingPod(applied.ref);
    const cause = pod && causeOf(pod);
    return cause && applied.spots ? this.#fieldAt(applied, applied.spots[cause]) : this.find(object, []);
  }

  dispose(): void {
    this.#isDisposed = true;
    this.#held?.dispose();
    this.#subscriptions.dispose();
  }

  async #read(): Promise<void> {
    const { reader, store, clusterView } = this.#app;
    const objects = new Map<string, Applied>();
    const paths: string[] = [];
    for (const target of this.#targets().map(withProject)) {
      if (this.#isDisposed) return;
      const check = await reader.call('checkSource', { target, unsaved: unsavedTexts() });
      paths.push(...check.paths);
      // While the user repairs an error, the earlier lines are better than none.
      const earlier = [...this.#objects.values()].filter((each) => JSON.stringify(each.target) === JSON.stringify(target));
      for (const applied of check.failure === undefined ? await this.#placed(target, check.objects) : earlier)
        objects.set(refText(applied.ref), applied);
    }
    if (this.#isDisposed || objects.size + this.#objects.size + paths.length === 0) return;
    [this.#objects, this.#paths] = [objects, paths];
    const workloads = [...objects.values()].flatMap(({ ref, spots }) => (spots === undefined ? [] : [ref.plural, 'replicasets', 'pods']));
    const earlier = this.#held;
    this.#held = store.hold(...new Set(workloads));
    earlier?.dispose();
    clusterView.noteRendered(this);
  }

  /** A later one counts more. */
  #targets(): readonly Target[] {
    const { lab, namespace } = this.#app;
    if (!lab.isRunning) return [];
    return [
      ...this.#choices.appliedOverlays.map((path): Target => ({ source: { type: 'overlay', path }, namespace })),
      ...this.#releases.installed.map(
        (release): Target => ({
          source: { type: 'chart', path: release.folder, valueFiles: release.valueFiles },
          namespace: release.namespace,
          release: release.name,
          ...(release.otherKeys.length > 0 && { set: setTexts(leavesOf(release.values), release.otherKeys) }),
        }),
      ),
    ];
  }

  async #placed(target: Target, objects: readonly ManifestNames[]): Promise<readonly Applied[]> {
    const all = objects.flatMap((names) => {
      const ref = refOfManifest(names, target.namespace);
      return ref === undefined ? [] : [{ target, names, ref, paths: podFields(names.kind, this.#failingPod(ref)) }];
    });
    const fields = all.flatMap(({ names, paths }) =>
      paths === undefined ? [] : CAUSES.map((cause) => ({ object: names, paths: paths[cause] })),
    );
    const found = [...(await this.#app.reader.call('fieldsInSource', { target, unsaved: unsavedTexts(), fields }))];
    return all.map(({ paths, ...applied }) => {
      const [image, command, requests, placement] = paths === undefined ? [] : found.splice(0, CAUSES.length);
      return image && command && requests && placement ? { ...applied, spots: { image, command, requests, placement } } : applied;
    });
  }

  #failingPod(ref: ObjectRef): Pod | undefined {
    const { store } = this.#app;
    const stored = store.get(ref.plural, keyText(ref));
    return ref.plural === 'pods' ? (stored as Pod | undefined) : stored && store.brokenPod(stored);
  }

  #fieldAt(applied: Applied, spot: Spot): RenderedField {
    return { uri: host.uriOf(spot.path), name: this.#nameOf(applied, spot), range: rangeOf(spot) };
  }

  #nameOf({ target, ref }: Applied, { path }: Spot): string {
    const name = nameIn(target.source, path);
    this.#files.set(`${refText(ref)} ${name}`, path);
    return name;
  }
}
