// Runs the pods that come from files of the node or from a URL, also without an API server. Their mirror pods show them
// in the API.
// Models pkg/kubelet/config/common.go and pkg/kubelet/pod/mirror_client.go.
import { lastChange } from '../../../base/sim/last-changes.ts';
import { alongWith } from '../../../base/sim/further-causes.ts';
import { fieldErrorBody } from '../../../api/shared/errors/field-errors.ts';
import { keyOf, type OwnerReference } from '../../../api/shared/object/object.ts';
import { pods } from '../../../api/core/pod/kind.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import { MIRROR } from '../../../api/core/pod/validate/annotations.ts';
import { cloneValue } from '../../../api/shared/object/equal-and-clone.ts';
import { releaseOf } from '../../../api/shared/releases/process-release.ts';
import { readYaml } from '../../../api/shared/yaml/yaml-reader.ts';
import { checkCreate, conformToKind } from '../../../api/validate-object.ts';
import type { Context, Sim, Task } from '../../../base/sim/sim.ts';
import { sleep } from '../../../base/sim/task.ts';
import { sourceText } from '../../../base/text/file-text.ts';
import type { Bytes } from '../../../unix/open-file.ts';
import { writeJournal } from '../journal.ts';
import { hexIdentifier } from '../runtime/identifier.ts';
import { manifestRead } from './decisions.ts';
import { findDuplicates, recordDuplicates } from './duplicate-manifests.ts';
import { type Kubelet, newWorker, type PodWorker } from './kubelet-state.ts';
import { referencedResource } from './static-pod-references.ts';
import { recordWatched } from './status-manager.ts';

const HASH = 'kubernetes.io/config.hash';
const NO_EXECUTE = { operator: 'Exists', effect: 'NoExecute' } as const;
const RETRY_MS = 1_000;

/** What a file or a URL contains. */
export interface Manifests {
  /** The path or the URL. */
  readonly origin: string;
  readonly content: Bytes;
}

type Source = 'file' | 'http';

interface Parsed extends Manifests {
  /** Its pods, or why it has no valid one. */
  readonly found: readonly Pod[] | string;
}

interface Known extends Parsed {
  /** Another file has a pod with the same name, which runs instead. */
  readonly isIgnored: boolean;
  /** The UIDs of its pods that run. */
  readonly uids: readonly string[];
}

export class StaticPods {
  readonly #kubelet: Kubelet;
  /** By source, then by origin. */
  readonly #known = new Map<Source, ReadonlyMap<string, Known>>();

  constructor(kubelet: Kubelet) {
    this.#kubelet = kubelet;
  }

  /** Takes all manifests of a source: starts their new pods, and stops those that are gone. */
  set(source: Source, all: readonly Manifests[], ctx: Context): void {
    const before = this.#known.get(source);
    const now = new Map<string, Known>();
    const parsed = all.map((manifests): Parsed => {
      const known = before?.get(manifests.origin);
      if (known?.content === manifests.content) return known;
      return { ...manifests, found: podsOf(this.#kubelet, source, manifests) };
    });
    const ignored = source === 'file' ? this.#ignoredFiles(parsed) : [];
    for (const each of parsed) {
      const { origin, found } = each;
      const known = before?.get(origin);
      const isIgnored = ignored.includes(origin);
      const read = known === each && known.isIgnored === isIgnored ? known : this.#start(each, isIgnored, ctx);
      // The pods of a URL keep running while it has an error. Those of a file end.
      now.set(origin, source === 'http' && typeof found === 'string' ? { ...read, uids: known?.uids ?? [] } : read);
      if (typeof found === 'string') this.#logProblem(origin, found);
    }
    const kept = new Set([...now.values()].flatMap(({ uids }) => uids));
    for (const [origin, { uids }] of before ?? [])
      for (const uid of uids) if (!kept.has(uid)) this.#stop(uid, this.#afterEdit(origin, ctx));
    this.#known.set(source, now);
  }

  #ignoredFiles(parsed: readonly Parsed[]): readonly string[] {
    const duplicates = findDuplicates(
      parsed.flatMap(({ origin, found }) =>
        typeof found === 'string' ? [] : found.map((pod) => ({ path: origin, pod: keyOf(pod) })),
      ),
    );
    recordDuplicates(this.#kubelet.sim.machine, duplicates);
    return duplicates.flatMap(({ ignored }) => ignored);
  }

  /** The login that changed the file, or moved its folder, is a further cause. */
  #afterEdit(origin: string, { span }: Context): Context {
    const { sim, settings } = this.#kubelet;
    const edits = [origin, settings.staticPodPath].map(
      (path) => lastChange(sim, 'changed file', `${sim.machine.name}${path}`) ?? 0,
    );
    return alongWith({ span, background: false }, Math.max(...edits));
  }

  #logProblem(origin: string, problem: string): void {
    const error = JSON.stringify(`${origin}: couldn't parse as pod(${problem}), please check config file`);
    writeJournal(
      this.#kubelet.sim,
      'kubelet',
      'E',
      'file.go:187',
      () => `"Could not process manifest file" err=${error} path="${origin}"`,
    );
  }

  #start(parsed: Parsed, isIgnored: boolean, ctx: Context): Known {
    const { sim, workers } = this.#kubelet;
    const { origin } = parsed;
    const span = sim.trace.start('sync', this.#afterEdit(origin, ctx), { verb: 'read', object: origin });
    const found = isIgnored ? [] : parsed.found;
    if (typeof found === 'string') {
      sim.trace.end(span, { ...manifestRead({ origin, pods: [], error: found }), code: 422 });
      return { ...parsed, isIgnored, uids: [] };
    }
    sim.trace.end(span, manifestRead({ origin, pods: found.map(({ metadata }) => metadata.name) }));
    for (const pod of found) {
      if (workers.get(pod.metadata.uid)?.gone === false) continue;
      const worker = newWorker(pod, span);
      worker.isStatic = true;
      workers.set(worker.uid, worker);
      this.#kubelet.sync(worker, span);
      sim.spawn(this.#createMirror(worker, span));
    }
    return { ...parsed, isIgnored, uids: found.map(({ metadata }) => metadata.uid) };
  }

  #stop(uid: string, ctx: Context): void {
    const worker = this.#kubelet.workers.get(uid);
    if (worker === undefined) return;
    worker.gone = true;
    worker.wanted = undefined;
    this.#kubelet.sync(worker, ctx);
    if (worker.mirrorUid !== undefined) this.#kubelet.sim.spawn(this.#deleteMirror(worker.pod, worker.mirrorUid, ctx));
  }

  /** Takes a mirror pod from the API. One without its static pod, or of an earlier version, is deleted. */
  see(mirror: Pod, ctx: Context): void {
    const worker = this.#kubelet.workers.get(mirror.metadata.annotations?.[MIRROR] ?? '');
    if (worker === undefined || worker.gone || mirror.metadata.deletionTimestamp !== undefined) {
      this.#kubelet.sim.spawn(this.#deleteMirror(mirror, mirror.metadata.uid, ctx));
      return;
    }
    const isNew = worker.mirrorUid !== mirror.metadata.uid;
    worker.mirrorUid = mirror.metadata.uid;
    if (isNew) worker.reportedVersion = 0;
    recordWatched(this.#kubelet, worker, mirror, ctx);
    if (isNew) this.#kubelet.sync(worker, ctx);
  }

  /** A client has deleted a mirror pod. That does not end the static pod, so it gets a new one. */
  lose(mirror: Pod, ctx: Context): void {
    for (const worker of this.#kubelet.workers.values()) {
      if (!worker.isStatic || worker.gone || worker.key !== `${mirror.metadata.namespace}/${mirror.metadata.name}`)
        continue;
      worker.mirrorUid = undefined;
      this.#kubelet.sim.spawn(this.#createMirror(worker, ctx));
    }
  }

  *#createMirror(worker: PodWorker, ctx: Context): Task<void> {
    const { client, sim } = this.#kubelet;
    for (let background = ctx.background; !worker.gone && worker.mirrorUid === undefined; background = true) {
      const { node } = this.#kubelet;
      if (node !== undefined) {
        const { name, namespace, labels, annotations } = worker.pod.metadata;
        const owner: OwnerReference = {
          apiVersion: 'v1',
          kind: 'Node',
          name: node.metadata.name,
          uid: node.metadata.uid,
          controller: true,
        };
        const metadata = { name, ...(namespace && { namespace }), ...(labels && { labels }), ownerReferences: [owner] };
        const { status: _, ...pod } = worker.pod;
        const created = yield* client.create(ctx, pods, {
          ...pod,
          metadata: { ...metadata, annotations: { ...annotations, [MIRROR]: worker.uid } },
        });
        // A mirror pod of an earlier version is deleted first.
        if (created.ok || created.status.reason === 'Invalid' || created.status.reason === 'Forbidden') return;
        // The mirror pod is still there if the manifest was away while the API server could not delete it.
        const old =
          created.status.reason === 'AlreadyExists' ? yield* client.get(ctx, pods, namespace, name) : undefined;
        if (old?.ok === true && !worker.gone) this.see(old.value, ctx);
      }
      yield* sleep(sim, RETRY_MS, background);
    }
  }

  *#deleteMirror({ metadata: { name, namespace } }: Pod, uid: string, ctx: Context): Task<void> {
    yield* this.#kubelet.client.delete(ctx, pods, namespace, name, { gracePeriodSeconds: 0, preconditions: { uid } });
  }
}

export function isMirrorPod({ metadata }: Pod): boolean {
  return metadata.annotations?.[MIRROR] !== undefined;
}

/** A file has one pod. A URL has a pod, a PodList or nothing. Returns the first error. */
function podsOf(
  { options: { nodeName: node }, sim }: Kubelet,
  source: Source,
  { origin, content }: Manifests,
): readonly Pod[] | string {
  if (source === 'http' && content === '') return [];
  const read = readYaml(sourceText(content));
  if (!read.ok) return `yaml: ${read.problem}`;
  const list = read.value as { readonly kind?: unknown; readonly items?: unknown } | null;
  const items =
    source === 'http' && list?.kind === 'PodList' && Array.isArray(list.items) ? (list.items as object[]) : undefined;
  const found: Pod[] = [];
  for (const value of items?.map((item) => ({ kind: 'Pod', ...item })) ?? [read.value]) {
    const uid = hexIdentifier(
      `static ${node} ${origin} ${items === undefined ? content : JSON.stringify(value)}`,
    ).slice(0, 32);
    const pod = podOf(value, { uid, node, source, sim });
    if (typeof pod === 'string') return pod;
    if (found.some((other) => keyOf(other) === keyOf(pod))) return `two pods have the name ${keyOf(pod)}`;
    found.push(pod);
  }
  return found;
}

interface Place {
  readonly uid: string;
  readonly node: string;
  readonly source: Source;
  readonly sim: Sim;
}

/** The pod in a manifest, with what the kubelet adds. Returns the error if there is none. */
function podOf(manifest: unknown, { uid, node, source, sim }: Place): Pod | string {
  const value = manifest as {
    readonly kind?: unknown;
    readonly spec?: object | null;
    readonly metadata?: object | null;
  } | null;
  if (value?.kind !== 'Pod' || !value.spec || !value.metadata) return 'it is no Pod';
  const conformed = conformToKind(pods, cloneValue(value), releaseOf(sim));
  if (!conformed.ok) return conformed.problem;
  const { metadata, spec } = conformed.value.object as Pod;
  const referenced = releaseOf(sim).has('PreventStaticPodAPIReferences') ? referencedResource(spec) : undefined;
  if (referenced !== undefined) return `static pods may not reference ${referenced}`;
  const annotations = {
    ...metadata.annotations,
    [HASH]: uid,
    'kubernetes.io/config.seen': sim.clock.timestamp,
    'kubernetes.io/config.source': source,
  };
  const named = {
    ...metadata,
    name: `${metadata.name}-${node}`,
    namespace: metadata.namespace ?? 'default',
    uid,
    annotations,
  };
  // Only pods from files stay on a node that is not ready.
  const tolerations = source === 'file' ? [...(spec.tolerations ?? []), NO_EXECUTE] : spec.tolerations;
  const pod = {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: named,
    spec: { ...spec, nodeName: node, tolerations },
  } as unknown as Pod;
  const [error] = checkCreate(pods, pod, releaseOf(sim)).errors;
  return error === undefined ? pod : `${error.field}: ${fieldErrorBody(error)}`;
}
