// Gives the manifest worker the CustomResourceDefinitions of the workspace and of the cluster, and has open files read
// again when one changes. It does nothing until a manifest or a completion needs a custom kind.
import { vscode } from '../vscode.ts';
import type { CustomResourceDefinition, TypeName } from '../../lab-cluster/index.ts';
import { isFailure } from '../../lab-cluster/clients/kubectl/kube-api.ts';
import type { App } from '../app.ts';
import { type Definition, definitionsPlural } from '../kube/resources.ts';
import { throttle } from '../lab/throttle.ts';
import type { WorkspaceFiles } from './workspace-files.ts';

/** While the user types in a definition, other files follow this often. */
const followMs = 300;

export class CustomKinds implements vscode.Disposable {
  readonly #app: App;
  readonly #files: WorkspaceFiles;
  /**
   * The groups and kinds that manifests have named. Only their definitions are fetched, because real ones are large.
   */
  readonly #wanted = new Set<string>();
  #wantsAll = false;
  /** The name of each definition that the worker has → its state. */
  #sent = new Map<string, string>();
  #sending: Promise<void> = Promise.resolve();
  readonly #follow = throttle(followMs, () => void this.send([]));
  readonly #subscriptions: vscode.Disposable;

  constructor(app: App, files: WorkspaceFiles) {
    this.#app = app;
    this.#files = files;
    const follow = (): void => {
      if (this.#wantsAll || this.#wanted.size > 0) this.#follow();
    };
    this.#subscriptions = vscode.Disposable.from(
      app.manifests.onDidRead(({ reading }) => {
        if (this.#want(reading.documents.flatMap(({ customTypes = [] }) => customTypes))) void this.send([]);
      }),
      app.store.onChange((changes) => changes.some(({ plural }) => plural === definitionsPlural) && follow()),
      files.onChange(follow),
      files.onDefinitions(() => app.manifests.readCustomAgain()),
    );
  }

  /**
   * Resolves when the worker has the present definitions for these types and all earlier ones. Null stands for all
   * types.
   */
  send(types: readonly (TypeName | null)[]): Promise<void> {
    this.#want(types);
    // After a failure, the next call sends everything again.
    const both = (): Promise<unknown> =>
      Promise.all([this.#files.send(), this.#sendCluster().catch(() => this.#sent.clear())]);
    return (this.#sending = this.#sending.then(both).then(() => undefined));
  }

  dispose(): void {
    this.#follow.dispose();
    this.#subscriptions.dispose();
  }

  /** Returns whether a type is new. */
  #want(types: readonly (TypeName | null)[]): boolean {
    const before = this.#wanted.size;
    for (const type of types) {
      if (type === null) this.#wantsAll = true;
      else this.#wanted.add(type.kind).add(type.apiVersion.split('/')[0] ?? '');
    }
    return this.#wanted.size > before;
  }

  async #sendCluster(): Promise<void> {
    const { api, store, reader, manifests } = this.#app;
    const wanted = (store.list(definitionsPlural) as readonly Definition[]).filter(
      ({ spec, status }) =>
        this.#wantsAll || this.#wanted.has(spec.group) || this.#wanted.has(status?.acceptedNames?.kind ?? ''),
    );
    const states = new Map(
      wanted.map(({ metadata }) => [metadata.name, `${metadata.uid} ${metadata.resourceVersion}`]),
    );
    const outdated = [...states].flatMap(([name, state]) => (this.#sent.get(name) === state ? [] : [name]));
    if (outdated.length === 0 && states.size === this.#sent.size) return;
    const responses = await Promise.all(
      outdated.map((name) =>
        api.request({ method: 'GET', path: `/apis/apiextensions.k8s.io/v1/${definitionsPlural}/${name}` }),
      ),
    );
    const changed = responses.flatMap((response) =>
      isFailure(response) ? [] : [response.body as CustomResourceDefinition],
    );
    const count = await reader.call('clusterDefinitions', { names: [...states.keys()], changed });
    // A worker that has crashed starts without definitions.
    this.#sent = count === states.size && changed.length === outdated.length ? states : new Map([['', 'unknown']]);
    manifests.readCustomAgain();
  }
}
