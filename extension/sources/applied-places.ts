// Leads from the objects of the cluster back to the values, templates and patches that gave them, as those files are
// now.
import { vscode } from '../vscode.ts';
import { host } from '#host';
import { type ManifestNames, type ObjectRef, refText } from '../../lab-cluster/clients/kubectl/resources.ts';
import type { FieldPath } from '../../lab-cluster/manifests/validation/field-ranges.ts';
import { keyText, ownersOf } from '../kube/owners.ts';
import { refOfManifest } from '../kube/resources.ts';
import type { Subscription } from '../lab/emitter.ts';
import { throttle } from '../lab/throttle.ts';
import type { RenderedField, RenderedSources } from '../window/applied-sources.ts';
import type { Choices } from './choices.ts';
import { nameIn } from './file-names.ts';
import { dependsOn, type OpenSources } from './open-sources.ts';
import type { Releases } from './releases.ts';
import { rerun } from './rerun.ts';
import type { App } from '../app.ts';
import type { Spot, Target } from './source-protocol.ts';
import { rangeOf, unsavedTexts, withProject } from './uris.ts';
import { leavesOf, setTexts } from './value-leaves.ts';

const followMs = 500;

interface Applied {
  readonly target: Target;
  readonly names: ManifestNames;
  readonly ref: ObjectRef;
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
    );
  }

  uriOf(object: string, name: string): vscode.Uri | undefined {
    const path = this.#files.get(`${object} ${name}`);
    return path === undefined ? undefined : host.uriOf(path);
  }

  async find(object: string, path: FieldPath): Promise<RenderedField | undefined> {
    const applied = this.#objects.get(object);
    if (applied === undefined) return undefined;
    const fields = [{ object: applied.names, paths: [path] }];
    const [spot] = await this.#app.reader.call('fieldsInSource', {
      target: applied.target,
      unsaved: unsavedTexts(),
      fields,
    });
    return spot ? this.#fieldAt(applied, spot) : undefined;
  }

  /** The line that causes the problem of an object, or of the workload that owns it. */
  async causeOf(ref: ObjectRef): Promise<RenderedField | undefined> {
    await this.#releases.refresh();
    await this.#refresh();
    const { store, verdicts } = this.#app;
    const stored = store.get(ref.plural, keyText(ref));
    const object = [ref, ...(stored === undefined ? [] : ownersOf(stored, store))]
      .map(refText)
      .find((each) => this.#objects.has(each));
    return object === undefined ? undefined : this.find(object, verdicts.problemsOf(object)[0]?.path ?? []);
  }

  dispose(): void {
    this.#isDisposed = true;
    this.#held?.dispose();
    this.#subscriptions.dispose();
  }

  async #read(): Promise<void> {
    const { reader, store, appliedFiles } = this.#app;
    const objects = new Map<string, Applied>();
    const paths: string[] = [];
    for (const target of this.#targets().map(withProject)) {
      if (this.#isDisposed) return;
      const check = await reader.call('checkSource', { target, unsaved: unsavedTexts() });
      paths.push(...check.paths);
      // While the user repairs an error, the earlier lines are better than none.
      const earlier = [...this.#objects.values()].filter(
        (each) => JSON.stringify(each.target) === JSON.stringify(target),
      );
      for (const applied of check.failure === undefined ? appliedOf(target, check.objects) : earlier)
        objects.set(refText(applied.ref), applied);
    }
    if (this.#isDisposed || objects.size + this.#objects.size + paths.length === 0) return;
    [this.#objects, this.#paths] = [objects, paths];
    // They lead from a pod to its workload.
    this.#held ??= store.hold('replicasets', 'pods');
    appliedFiles.noteRendered(this);
  }

  /** A later one counts more. */
  #targets(): readonly Target[] {
    const { lab, namespaces } = this.#app;
    if (!lab.isRunning) return [];
    return [
      ...this.#choices.appliedOverlays.map(
        (path): Target => ({ source: { type: 'overlay', path }, namespace: namespaces.of(host.uriOf(path)) }),
      ),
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

  #fieldAt(applied: Applied, spot: Spot): RenderedField {
    return { uri: host.uriOf(spot.path), name: this.#nameOf(applied, spot), range: rangeOf(spot) };
  }

  #nameOf({ target, ref }: Applied, { path }: Spot): string {
    const name = nameIn(target.source, path);
    this.#files.set(`${refText(ref)} ${name}`, path);
    return name;
  }
}

function appliedOf(target: Target, objects: readonly ManifestNames[]): readonly Applied[] {
  return objects.flatMap((names) => {
    const ref = refOfManifest(names, target.namespace);
    return ref === undefined ? [] : [{ target, names, ref }];
  });
}
