// One object of the cluster that is open for editing. It remembers which versions the user has seen, and sends the
// user's text as an update. It does not depend on VS Code.
import type { ApiResponse, KubeObject, Status } from '../../lab-cluster/index.ts';
import { apiForAction, isFailure, type KubeApi } from '../../lab-cluster/clients/kubectl/kube-api.ts';
import { type ObjectRef, objectPath, type Resource } from '../../lab-cluster/clients/kubectl/resources.ts';
import { type JsonMap, stringAt } from '../../lab-cluster/clients/kubectl/values.ts';
import {
  changesOf,
  hasSameIntent,
  patchTypeOf,
  replacementOf,
} from '../../lab-cluster/manifests/validation/live-edit.ts';
import { readObject } from '../pods/container-ref.ts';
import type { SeenVersion } from './seen-versions.ts';
import { newAction } from '../kube/editor-action.ts';

/** Controllers may write the status between the read and the update. The update is then sent again. */
const maxAttempts = 8;
const maxSeenVersions = 50;
/** The editor drops a version that arrives while the user types, so a text may be based on the one before. */
const recentVersions = 3;

/** The user's decision about a conflict. It is valid only while the cluster has the object that the user compared. */
export interface Resolution {
  readonly choice: 'keep both' | 'overwrite';
  readonly compared: KubeObject;
}

export type SaveResult =
  | { readonly type: 'saved'; readonly isChanged: boolean }
  | { readonly type: 'refused'; readonly status: Status }
  | { readonly type: 'conflict'; readonly live: KubeObject; readonly canKeepBoth: boolean };

export class LiveObject {
  readonly ref: ObjectRef;
  readonly resource: Resource;
  readonly #api: KubeApi;
  /** The resourceVersion in a text → the state of the object that the author of this text knows. */
  readonly #seen: Map<string, KubeObject>;
  #newest: KubeObject | undefined;
  /** Whether a save has changed the object. The editor shows the user's text, even if the object changes back. */
  #hasChangedSinceRead = false;

  /** `earlier` has the versions that the user saw before a reload. */
  constructor(api: KubeApi, resource: Resource, ref: ObjectRef, earlier: readonly SeenVersion[]) {
    this.#seen = new Map(earlier);
    this.#api = api;
    this.resource = resource;
    this.ref = ref;
  }

  /** False while the editor shows a text that it has restored from its backup. */
  get isRead(): boolean {
    return this.#newest !== undefined;
  }

  /** The versions that the editor's text may be based on. */
  get recent(): readonly SeenVersion[] {
    return [...this.#seen].slice(-recentVersions);
  }

  /** Reads the object in order to show it. */
  async read(): Promise<KubeObject> {
    const object = await readObject<KubeObject>(this.#api, this.ref);
    this.#newest = object;
    this.#hasChangedSinceRead = false;
    this.#remember(object.metadata.resourceVersion, object);
    return object;
  }

  /** True if a save has changed the object since `read`, or if more than its status differs now. */
  async isOutdated(): Promise<boolean> {
    const live = await readObject<KubeObject>(this.#api, this.ref);
    return this.#hasChangedSinceRead || !hasSameIntent(this.#newest, live);
  }

  async save(edited: JsonMap, resolution?: Resolution): Promise<SaveResult> {
    const version = stringAt(edited['metadata'], 'resourceVersion') ?? this.recent.at(-1)?.[0] ?? '';
    for (let attempt = 1; ; attempt++) {
      const live = await readObject<KubeObject>(this.#api, this.ref);
      const seen = this.#seen.get(version) ?? (version === live.metadata.resourceVersion ? live : undefined);
      const choice =
        resolution !== undefined && hasSameIntent(resolution.compared, live) ? resolution.choice : undefined;
      if (choice === undefined && !hasSameIntent(seen, live))
        return { type: 'conflict', live, canKeepBoth: seen !== undefined };
      const isPatch = choice === 'keep both' && seen !== undefined;
      const response = await (isPatch
        ? this.#send('PATCH', patchTypeOf(live), changesOf(edited, seen, live))
        : this.#send('PUT', 'application/json', replacementOf(edited, live)));
      if (response.code === 409 && attempt < maxAttempts) continue;
      if (isFailure(response)) return { type: 'refused', status: response.body };
      const saved = response.body as KubeObject;
      // After a patch, the object has changes that the text lacks.
      if (!isPatch) this.#remember(version, saved);
      const isChanged = saved.metadata.resourceVersion !== live.metadata.resourceVersion;
      this.#hasChangedSinceRead ||= isChanged;
      return { type: 'saved', isChanged };
    }
  }

  #send(method: 'PUT' | 'PATCH', contentType: string, body: JsonMap): Promise<ApiResponse> {
    return apiForAction(this.#api, newAction('kubectl edit')).request({
      method,
      path: objectPath(this.resource, this.ref.namespace, this.ref.name),
      query: { fieldManager: 'kubectl-edit', fieldValidation: 'Strict' },
      headers: { 'user-agent': 'kubectl', 'content-type': contentType },
      body,
    });
  }

  #remember(version: string, object: KubeObject): void {
    this.#seen.delete(version);
    this.#seen.set(version, object);
    const [oldest] = this.#seen.keys();
    if (this.#seen.size > maxSeenVersions && oldest !== undefined) this.#seen.delete(oldest);
  }
}
