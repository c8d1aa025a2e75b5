// The terminal in which a recorded session is typed again. Each request runs the cluster until it is answered.
import { type Kind, pathOf } from '../../api/kind.ts';
import type { KubeObject } from '../../api/shared/object/object.ts';
import { BASE_RELEASE } from '../../api/shared/releases/release.ts';
import { userAgentOf } from '../../api/shared/requests/release.ts';
import type { ApiRequest, ApiResponse, ObjectList, UserInfo } from '../../api/shared/requests/request.ts';
import type { Cluster } from '../../index.ts';
import type { KubeApi } from '../../clients/kubectl/kube-api.ts';

/** No request takes longer. */
const ANSWER_LIMIT_US = 60_000_000;
const POLL_US = 50_000;

const PATCHES = {
  strategic: 'strategic-merge-patch',
  merge: 'merge-patch',
  json: 'json-patch',
  apply: 'apply-patch',
} as const;
export type PatchType = keyof typeof PATCHES;

export class Terminal {
  readonly cluster: Cluster;
  readonly namespace: string;
  /** The user who types. Absent: the administrator. */
  user: UserInfo | undefined;
  /** For the commands that the product has too. */
  readonly api: KubeApi = {
    request: (request) => Promise.resolve(this.send(request)),
    watch() {
      throw new Error('a recorded session needs no watch');
    },
  };

  constructor(cluster: Cluster, namespace: string) {
    this.cluster = cluster;
    this.namespace = namespace;
  }

  send(request: ApiRequest): ApiResponse {
    const { cluster, user } = this;
    const headers = { 'user-agent': userAgentOf(BASE_RELEASE, 'kubectl'), ...request.headers };
    let response: ApiResponse | undefined;
    cluster.apply({ type: 'api', request: { ...request, headers, ...(user && { user }) } }, (output) => {
      if (output.type === 'api') ({ response } = output);
    });
    const endUs = cluster.nowUs + ANSWER_LIMIT_US;
    while (response === undefined && cluster.nowUs < endUs) if (!cluster.step()) break;
    if (response === undefined) throw new Error(`no answer to ${request.method} ${request.path}`);
    return response;
  }

  /** Undefined if the object does not exist, or if the user cannot read it. */
  get<T extends KubeObject>(kind: Kind<T>, name: string): T | undefined {
    const response = this.send({ method: 'GET', path: this.pathOf(kind, name) });
    return response.code === 200 ? (response.body as T) : undefined;
  }

  create(kind: Kind, body: unknown, fieldManager = 'kubectl-create'): ApiResponse {
    return this.send({
      method: 'POST',
      path: this.pathOf(kind),
      query: { fieldManager, fieldValidation: 'Strict' },
      body,
    });
  }

  patch(path: string, body: unknown, fieldManager: string, type: PatchType = 'strategic'): ApiResponse {
    const headers = { 'content-type': `application/${PATCHES[type]}+${type === 'apply' ? 'yaml' : 'json'}` };
    return this.send({ method: 'PATCH', path, query: { fieldManager }, headers, body });
  }

  pathOf(kind: Kind, name?: string, subresource?: string): string {
    return pathOf(kind, this.namespace, name, subresource);
  }

  /** Reads without a request, so that waiting leaves no traces. */
  peek<T extends KubeObject>(kind: Kind<T>, name: string): T | undefined {
    const response = this.cluster.read({ method: 'GET', path: this.pathOf(kind, name) });
    return response.code === 200 ? (response.body as T) : undefined;
  }

  list<T extends KubeObject>(kind: Kind<T>): readonly T[] {
    const response = this.cluster.read({ method: 'GET', path: this.pathOf(kind) });
    return response.code === 200 ? (response.body as ObjectList<T>).items : [];
  }

  waitMs(ms: number): void {
    this.cluster.runUntil(this.cluster.nowUs + Math.round(ms * 1000));
  }

  /** Waits like `kubectl wait`, and gives up after `limitSeconds`. */
  waitUntil(isTrue: () => boolean, limitSeconds: number): void {
    const endUs = this.cluster.nowUs + limitSeconds * 1_000_000;
    while (this.cluster.nowUs < endUs && !isTrue())
      this.cluster.runUntil(Math.min(endUs, this.cluster.nowUs + POLL_US));
  }
}
