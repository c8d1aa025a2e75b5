// The requests with which the tools read, write, delete and wait for one object.
import type { Status } from '../../../api/shared/errors/status.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { ApiRequest, ApiResponse } from '../../../api/shared/requests/request.ts';
import { loadHelm } from '../../../clients/helm/load-helm.ts';
import { applyObject, type ApplyTarget } from '../../../clients/kubectl/apply-object.ts';
import { targetOf } from '../../../clients/kubectl/apply.ts';
import { isFailure, type BlockingApi } from '../../../clients/kubectl/kube-api.ts';
import {
  collectionPath,
  discoveredResource,
  discoveryRequest,
  objectPath,
  type Resource,
} from '../../../clients/kubectl/resources.ts';
import { type JsonMap, stringAt } from '../../../clients/kubectl/values.ts';
import { handedOverFields } from '../../../clients/kubectl/write/field-managers.ts';
import { itemsAt } from '../release.ts';
import type { Item } from './items.ts';
import type { Clock } from './step-types.ts';
import type { ToolRules } from './tool-rules.ts';

export interface Writing extends Pick<ToolRules, 'write' | 'manager' | 'validates' | 'forcesConflicts'> {
  /** What the unit has sent last, for Helm's patch. */
  readonly earlier?: unknown;
  readonly inherits?: readonly string[];
  readonly isDryRun?: boolean;
}

type Written = { readonly after: KubeObject } | { readonly status: Status };

const MIN_POLL_MS = 125;
const MAX_POLL_MS = 1000;
/** For a new Namespace or CRD. */
export const SETUP_MS = 10_000;

export class Writer {
  readonly api: BlockingApi;
  readonly clock: Clock;
  readonly #discovery = new Map<string, ApiResponse>();

  constructor(api: BlockingApi, clock: Clock) {
    this.api = api;
    this.clock = clock;
  }

  /** Custom kinds come and go. */
  forgetKinds(): void {
    this.#discovery.clear();
  }

  /** Returns the reason if no request can be made for it. */
  target({
    sent,
    object,
  }: Pick<Item, 'sent'> & { readonly object: Pick<Item['object'], 'namespace'> }): ApplyTarget | string {
    const target = targetOf(sent, this.#resourceOf(sent), { source: '', namespace: object.namespace ?? 'default' });
    return typeof target === 'string' ? target.replace(/^.*"": /, '').replace(/\n.*/, '') : target;
  }

  read(target: ApplyTarget | string): KubeObject | undefined {
    return typeof target === 'string' || target.name === '' ? undefined : this.#find(pathOf(target));
  }

  write(target: ApplyTarget, live: KubeObject | undefined, writing: Writing): Written {
    const { write, manager: fieldManager, validates, isDryRun } = writing;
    const { resource, namespace, manifest, name } = target;
    const query = {
      fieldManager,
      fieldValidation: validates ? 'Strict' : 'Ignore',
      ...(isDryRun && { dryRun: 'All' }),
    };
    const send = (method: ApiRequest['method'], type: string, body: unknown, more = {}): Written => {
      const path = method === 'POST' ? collectionPath(resource, namespace) : pathOf(target);
      const headers = { 'content-type': `application/${type}` };
      const response = this.api.requestOrThrow({
        method,
        path,
        query: { ...query, ...more },
        headers,
        body: JSON.stringify(body),
      });
      return isFailure(response) ? { status: response.body } : { after: response.body as KubeObject };
    };
    if (name !== '' && write === 'client') return this.#applyOnClient(target, live, query);
    if (name !== '' && write === 'server') {
      const managers = itemsAt(live, ['metadata', 'managedFields']).flatMap(
        (entry) => stringAt(entry, 'manager') ?? [],
      );
      const inherited = managers.filter((manager) => writing.inherits?.some((prefix) => manager.startsWith(prefix)));
      const handOver = live && !isDryRun ? handedOverFields(live, fieldManager, inherited) : undefined;
      if (handOver !== undefined) send('PATCH', 'json-patch+json', handOver);
      return send('PATCH', 'apply-patch+yaml', manifest, { force: String(writing.forcesConflicts) });
    }
    if (live === undefined) return send('POST', 'json', manifest);
    if (write === 'patch') {
      const { earlier } = writing;
      const { type, patch } = loadHelm().patchOf(target, (earlier ?? manifest) as JsonMap, live, {
        mergesCustomKinds: earlier === undefined,
      });
      return Object.keys(patch).length === 0 ? { after: live } : send('PATCH', type, patch);
    }
    const { resourceVersion } = (this.read(target) ?? live).metadata;
    return send('PUT', 'json', { ...manifest, metadata: { ...(manifest['metadata'] as JsonMap), resourceVersion } });
  }

  /** Returns the server's refusal. */
  delete(target: ApplyTarget, propagationPolicy: string): Status | undefined {
    const body = { kind: 'DeleteOptions', apiVersion: 'v1', propagationPolicy };
    const response = this.api.requestOrThrow({
      method: 'DELETE',
      path: pathOf(target),
      headers: { 'content-type': 'application/json' },
      body,
    });
    return isFailure(response) && response.code !== 404 ? response.body : undefined;
  }

  ensureNamespace(name: string): void {
    if (this.#find(`/api/v1/namespaces/${name}`) !== undefined) return;
    const body = { apiVersion: 'v1', kind: 'Namespace', metadata: { name } };
    const response = this.api.requestOrThrow({
      method: 'POST',
      path: '/api/v1/namespaces',
      headers: { 'content-type': 'application/json' },
      body,
    });
    if (!isFailure(response)) this.untilAdmitsPods(name);
  }

  untilAdmitsPods(namespace: string): void {
    this.until(SETUP_MS, () => this.#find(`/api/v1/namespaces/${namespace}/serviceaccounts/default`) !== undefined);
  }

  untilGone(target: ApplyTarget, limitMs: number): boolean {
    return this.until(limitMs, () => this.read(target)?.metadata.deletionTimestamp === undefined);
  }

  /** False if the time is up. */
  until(limitMs: number, isDone: () => boolean): boolean {
    for (let waitedMs = 0; !isDone();) {
      if (waitedMs >= limitMs) return false;
      const ms = Math.min(Math.max(waitedMs, MIN_POLL_MS), MAX_POLL_MS);
      this.clock.runUntil(this.clock.nowUs + ms * 1000);
      waitedMs += ms;
    }
    return true;
  }

  #resourceOf(manifest: unknown): Resource | undefined {
    const [apiVersion, kind] = [stringAt(manifest, 'apiVersion'), stringAt(manifest, 'kind')];
    if (!apiVersion || !kind) return undefined;
    const answer = this.#discovery.get(apiVersion) ?? this.api.requestOrThrow(discoveryRequest(apiVersion));
    this.#discovery.set(apiVersion, answer);
    return discoveredResource(answer, apiVersion, kind);
  }

  #find(path: string): KubeObject | undefined {
    const response = this.api.requestOrThrow({ method: 'GET', path });
    return isFailure(response) ? undefined : (response.body as KubeObject);
  }

  #applyOnClient(target: ApplyTarget, live: KubeObject | undefined, query: Readonly<Record<string, string>>): Written {
    const steps = applyObject(target, query);
    // Its first request reads the object, which the caller has done.
    steps.next();
    let step = steps.next({ code: live === undefined ? 404 : 200, body: live } as ApiResponse);
    while (step.done !== true)
      step = steps.next(typeof step.value === 'string' ? undefined : this.api.requestOrThrow(step.value));
    return step.value;
  }
}

function pathOf({ resource, namespace, name }: ApplyTarget): string {
  return objectPath(resource, namespace, name);
}
