// Shows objects of the cluster as read-only documents: their present or earlier YAML, their description, and a Secret's
// values. Open documents are updated. They are files of a file system, because VS Code restores the tabs of no other
// documents after a reload.
import type { KubernetesVersion } from '../project/kubernetes-version.ts';
import { vscode } from '../vscode.ts';
import { chosenRelease, type KubeObject, type ObjectList } from '../../lab-cluster/index.ts';
import { liveScheme } from '../../lab-cluster/manifests/validation/live-edit.ts';
import type { ManifestClient } from '../editor/manifest-client.ts';
import { describe } from '../kube/describe.ts';
import { isFailure, type KubeApi } from '../../lab-cluster/clients/kubectl/kube-api.ts';
import { refusal } from '../../lab-cluster/clients/kubectl/kubectl-words.ts';
import type { Change, LiveStore } from '../kube/live-store.ts';
import type { KubeEvent } from '../kube/shapes.ts';
import {
  collectionPath,
  objectPath,
  type ObjectRef,
  parseRef,
  refText,
} from '../../lab-cluster/clients/kubectl/resources.ts';
import { resourceByPlural } from '../kube/resources.ts';
import type { LabClient } from '../lab/lab-client.ts';
import { textOf } from '../lab/errors.ts';
import type { ServiceAddresses } from '../lab/service-addresses.ts';
import type { Columns } from '../layout/editor-columns.ts';
import { throttle } from '../lab/throttle.ts';
import { objectScheme as scheme } from './registry.ts';
import { secretValues } from './secret-values.ts';

const refreshMs = 500;

interface Sources {
  readonly api: KubeApi;
  readonly store: LiveStore;
  readonly reader: ManifestClient;
  readonly lab: LabClient;
  readonly columns: Columns;
  readonly addresses: ServiceAddresses;
  readonly kubernetes: KubernetesVersion;
  readonly untilBack: () => Promise<void>;
}

export class ObjectDocuments implements vscode.FileSystemProvider, vscode.Disposable {
  readonly #api: KubeApi;
  readonly #reader: ManifestClient;
  readonly #lab: LabClient;
  /** A tab that a reload has restored shows no values until the user asks again. */
  readonly #revealed = new Set<string>();
  readonly #columns: Columns;
  readonly #addresses: ServiceAddresses;
  readonly #kubernetes: KubernetesVersion;
  readonly #untilBack: () => Promise<void>;
  readonly #changed = new vscode.EventEmitter<vscode.FileChangeEvent[]>();
  /** VS Code reads a file again only if this time has grown. */
  #modifiedMs = Date.now();
  readonly #subscriptions: vscode.Disposable[];
  readonly #touched = new Set<string>();
  readonly #flush = throttle(refreshMs, () => this.#send());

  constructor({ api, store, reader, lab, columns, addresses, kubernetes, untilBack }: Sources) {
    this.#untilBack = untilBack;
    this.#kubernetes = kubernetes;
    this.#columns = columns;
    this.#addresses = addresses;
    this.#api = api;
    this.#reader = reader;
    this.#lab = lab;
    this.#subscriptions = [
      vscode.workspace.registerFileSystemProvider(scheme, this, { isCaseSensitive: true, isReadonly: true }),
      vscode.Disposable.from(
        store.onChange((changes) => this.#note(changes)),
        addresses.onChange(() => this.#touch((path) => path.startsWith('/describe/services/'))),
      ),
    ];
  }

  readonly onDidChangeFile = this.#changed.event;

  /** Opens the YAML of an object, now or at an earlier revision. */
  async openYaml(ref: ObjectRef, revision?: number): Promise<void> {
    await this.#open(yamlUri(ref, revision), 'yaml');
  }

  async openDescription(ref: ObjectRef): Promise<void> {
    await this.#open(vscode.Uri.from({ scheme, path: `/describe/${refText(ref)}.txt` }), 'plaintext');
  }

  async openValues(ref: ObjectRef): Promise<void> {
    this.#revealed.add(refText(ref));
    await this.#open(vscode.Uri.from({ scheme, path: `/values/${refText(ref)}.txt` }), 'plaintext');
  }

  stat({ path }: vscode.Uri): vscode.FileStat {
    const type = /\.(?:yaml|txt)$/.test(path) ? vscode.FileType.File : vscode.FileType.Directory;
    return { type, ctime: 0, mtime: this.#modifiedMs, size: 0 };
  }

  async readFile(uri: vscode.Uri): Promise<Uint8Array> {
    await this.#untilBack();
    return new TextEncoder().encode(await this.textAt(uri));
  }

  readDirectory(): [string, vscode.FileType][] {
    return [];
  }

  watch(): vscode.Disposable {
    return vscode.Disposable.from();
  }

  readonly writeFile = refuse;
  readonly createDirectory = refuse;
  readonly delete = refuse;
  readonly rename = refuse;

  async textAt(uri: vscode.Uri): Promise<string> {
    const revision = /^revision=(\d+)$/.exec(uri.query)?.[1];
    const [, view = '', text = ''] = /^\/(yaml|describe|values)\/(.*?)(?:@\d+)?\.(?:yaml|txt)$/.exec(uri.path) ?? [];
    const ref = parseRef(text);
    if (ref === undefined) return '# There is no such object.\n';
    try {
      return await this.#text(view, ref, revision);
    } catch (error) {
      // Without a cluster, the document shows the error. It is read again when there is a cluster.
      return `# ${textOf(error)}\n`;
    }
  }

  async #text(view: string, ref: ObjectRef, revision: string | undefined): Promise<string> {
    if (view === 'describe')
      return describe(
        this.#api,
        ref,
        this.#lab.nowMs(),
        this.#addresses.of(`${ref.namespace}/${ref.name}`),
        chosenRelease(this.#kubernetes.usual),
      );
    const object = await this.#read(ref, revision);
    if (typeof object === 'string') return object;
    if (view !== 'values') return this.#reader.call('render', { object });
    return this.#revealed.has(refText(ref))
      ? secretValues(object)
      : '# To see the values, choose “Reveal Secret” again.\n';
  }

  dispose(): void {
    this.#flush.dispose();
    vscode.Disposable.from(...this.#subscriptions, this.#changed).dispose();
  }

  async #read(ref: ObjectRef, revision: string | undefined): Promise<KubeObject | string> {
    const resource = resourceByPlural(ref.plural);
    if (resource === undefined) return `# ${ref.plural} is not a resource in this cluster.\n`;
    if (revision !== undefined) return this.#readPast(ref, revision);
    const response = await this.#api.request({ method: 'GET', path: objectPath(resource, ref.namespace, ref.name) });
    return isFailure(response) ? `# ${refusal(response.body)}\n` : (response.body as KubeObject);
  }

  /** Reads an earlier revision with a list, because a GET of an object always returns the newest one. */
  async #readPast(ref: ObjectRef, revision: string): Promise<KubeObject | string> {
    const resource = resourceByPlural(ref.plural);
    if (resource === undefined) return `# ${ref.plural} is not a resource in this cluster.\n`;
    const query = {
      fieldSelector: `metadata.name=${ref.name}`,
      resourceVersion: revision,
      resourceVersionMatch: 'Exact',
    };
    const response = await this.#api.request({ method: 'GET', path: collectionPath(resource, ref.namespace), query });
    if (isFailure(response)) return `# ${refusal(response.body)}\n`;
    const object = (response.body as ObjectList).items.find((item) => item.metadata.name === ref.name);
    if (object === undefined) return `# At revision ${revision} there was no ${refText(ref)}.\n`;
    // The items of a list may lack apiVersion and kind, because the list has them.
    return { ...object, apiVersion: object.apiVersion ?? resource.version, kind: object.kind ?? resource.kind };
  }

  async #open(uri: vscode.Uri, language: string): Promise<void> {
    const document = await vscode.workspace.openTextDocument(uri);
    if (document.languageId !== language) await vscode.languages.setTextDocumentLanguage(document, language);
    this.#announce([uri]);
    await vscode.window.showTextDocument(document, { preview: true, viewColumn: await this.#columns.forFiles() });
  }

  #note(changes: readonly Change[]): void {
    const shown = changes.map(pathOfChanged);
    this.#touch((path) => shown.some((part) => path.includes(part)));
  }

  /** Reads the open documents of the present again whose path matches. */
  #touch(matches: (path: string) => boolean): void {
    for (const { uri } of vscode.workspace.textDocuments) {
      if (uri.scheme === scheme && uri.query === '' && matches(uri.path)) this.#touched.add(uri.toString());
    }
    if (this.#touched.size > 0) this.#flush();
  }

  #send(): void {
    this.#announce([...this.#touched].map((uri) => vscode.Uri.parse(uri)));
    this.#touched.clear();
  }

  #announce(uris: readonly vscode.Uri[]): void {
    this.#modifiedMs += 1;
    this.#changed.fire(uris.map((uri) => ({ type: vscode.FileChangeType.Changed, uri })));
  }
}

function refuse(uri: vscode.Uri): never {
  throw vscode.FileSystemError.NoPermissions(uri);
}

/** Whether it is one of these documents, or an object that is open for editing. */
export function showsObject(uri: vscode.Uri): boolean {
  return uri.scheme === scheme || uri.scheme === liveScheme;
}

/** The document with the YAML of an object, now or at an earlier revision. */
export function yamlUri(ref: ObjectRef, revision?: number): vscode.Uri {
  const [at, query] = revision === undefined ? ['', ''] : [`@${revision}`, `revision=${revision}`];
  // The name of a role may contain `?` and `#`.
  return vscode.Uri.from({ scheme, path: `/yaml/${refText(ref)}${at}.yaml`, query });
}

/**
 * The part of a document's path that names the changed object. An event changes the description of the object that it
 * is about.
 */
function pathOfChanged({ plural, object }: Change): string {
  if (plural === 'events') {
    const event: KubeEvent = object;
    const { namespace, name } = event.involvedObject ?? {};
    return `/${namespace}/${name}.txt`;
  }
  const { namespace, name } = object.metadata;
  return `/${refText({ plural, name, ...(namespace !== undefined && { namespace }) })}.`;
}
