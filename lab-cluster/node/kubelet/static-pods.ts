// Runs the pods that stand in files of the node, also without an API server. Their mirror pods show them in the API.
// Models pkg/kubelet/config/file_linux.go, common.go and pkg/kubelet/pod/mirror_client.go.
import type { OwnerReference } from '../../api/shared/object/object.ts';
import { pods } from '../../api/core/pod/kind.ts';
import type { Pod } from '../../api/core/pod/types.ts';
import { MIRROR } from '../../api/core/pod/validate/annotations.ts';
import { cloneValue } from '../../api/shared/object/equal-and-clone.ts';
import { readYaml } from '../../api/shared/yaml/yaml-reader.ts';
import { checkCreate, conformToKind } from '../../api/validate-object.ts';
import type { Context, Sim, Task } from '../../sim/sim.ts';
import { sleep } from '../../sim/task.ts';
import { toText } from '../../unix/bytes.ts';
import type { Bytes } from '../../unix/open-file.ts';
import { filesOf } from '../../unix/files/volume-files.ts';
import { hasHostFiles, hostFiles } from '../pod-volumes.ts';
import { hexIdentifier } from '../runtime/identifier.ts';
import { durationUs, type KubeletConfiguration } from './configuration.ts';
import { type Kubelet, newWorker, type PodWorker } from './kubelet-state.ts';
import { recordReported } from './status-manager.ts';

const HASH = 'kubernetes.io/config.hash';
const NO_EXECUTE = { operator: 'Exists', effect: 'NoExecute' } as const;
const RETRY_MS = 1_000;

interface Manifest {
  readonly content: Bytes;
  /** Of its pod. */
  readonly uid: string;
}

export class StaticPods {
  readonly #kubelet: Kubelet;
  readonly #settings: KubeletConfiguration;
  /** The content of each manifest at the last look, by its path. */
  #seen = new Map<Bytes, Manifest>();

  constructor(kubelet: Kubelet, settings: KubeletConfiguration) {
    this.#kubelet = kubelet;
    this.#settings = settings;
  }

  /** Simplified: upstream also gets notice of each change at once. */
  *run(start: Context): Task<void> {
    const everyMs = durationUs(this.#settings.fileCheckFrequency) / 1000;
    for (let ctx = start; ; ctx = { span: start.span, background: true }) {
      this.#look(ctx);
      yield* sleep(this.#kubelet.sim, everyMs, true);
    }
  }

  #look(ctx: Context): void {
    const { machine } = this.#kubelet.sim;
    if (!hasHostFiles(machine)) return;
    const folder = this.#settings.staticPodPath;
    const files = filesOf(hostFiles(machine), { nowS: 0 });
    const names = files.list(folder);
    const seen = new Map<Bytes, Manifest>();
    for (const name of names.ok ? names.value : []) {
      const path = `${folder}/${name}`;
      const content = name.startsWith('.') ? undefined : files.readFile(path);
      if (content?.ok !== true) continue;
      const known = this.#seen.get(path);
      const uid = known?.content === content.value ? known.uid : this.#start(path, content.value, ctx);
      if (uid !== undefined) seen.set(path, { content: content.value, uid });
    }
    const uids = new Set([...seen.values()].map(({ uid }) => uid));
    for (const { uid } of this.#seen.values()) if (!uids.has(uid)) this.#stop(uid, ctx);
    this.#seen = seen;
  }

  /** Returns the uid of the pod, or undefined if the file has no valid one. */
  #start(path: Bytes, content: Bytes, ctx: Context): string | undefined {
    const { options, sim, workers } = this.#kubelet;
    const span = sim.trace.start('sync', { span: ctx.span, background: false }, { verb: 'read', object: path });
    const uid = hexIdentifier(`static ${options.nodeName} ${path} ${content}`).slice(0, 32);
    const pod = podOf(content, { uid, node: options.nodeName, sim });
    if (typeof pod === 'string') {
      sim.trace.end(span, { saw: `${path} has no valid pod: ${pod}`, decided: 'Ignore the file', code: 422 });
      return undefined;
    }
    sim.trace.end(span, { saw: `${path} is new or has changed`, decided: `Run pod ${pod.metadata.name}` });
    const worker = newWorker(pod, span);
    worker.isStatic = true;
    workers.set(uid, worker);
    this.#kubelet.sync(worker, span);
    sim.spawn(this.#createMirror(worker, span));
    return uid;
  }

  #stop(uid: string, { span }: Context): void {
    const worker = this.#kubelet.workers.get(uid);
    if (worker === undefined) return;
    const ctx: Context = { span, background: false };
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
    recordReported(this.#kubelet, worker, mirror, ctx);
    if (isNew) this.#kubelet.sync(worker, ctx);
  }

  /** A client has deleted a mirror pod. That does not end the static pod, so it gets a new one. */
  lose(mirror: Pod, ctx: Context): void {
    for (const worker of this.#kubelet.workers.values()) {
      if (!worker.isStatic || worker.gone || worker.key !== `${mirror.metadata.namespace}/${mirror.metadata.name}`) continue;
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

interface Place {
  readonly uid: string;
  readonly node: string;
  readonly sim: Sim;
}

/** The pod in a manifest, with what the kubelet adds. Returns the error if there is none. */
function podOf(content: Bytes, { uid, node, sim }: Place): Pod | string {
  const read = readYaml(toText(content));
  if (!read.ok) return read.problem;
  const value = read.value as { readonly kind?: unknown; readonly spec?: object; readonly metadata?: object } | null;
  if (value?.kind !== 'Pod' || typeof value.spec !== 'object' || typeof value.metadata !== 'object') return 'it is no Pod';
  const conformed = conformToKind(pods, cloneValue(value));
  if (!conformed.ok) return conformed.problem;
  const { metadata, spec } = conformed.value.object as Pod;
  const annotations = {
    ...metadata.annotations,
    [HASH]: uid,
    'kubernetes.io/config.seen': sim.clock.timestamp,
    'kubernetes.io/config.source': 'file',
  };
  const named = { ...metadata, name: `${metadata.name}-${node}`, namespace: metadata.namespace ?? 'default', uid, annotations };
  const tolerations = [...(spec.tolerations ?? []), NO_EXECUTE];
  const pod = { apiVersion: 'v1', kind: 'Pod', metadata: named, spec: { ...spec, nodeName: node, tolerations } } as unknown as Pod;
  const [error] = checkCreate(pods, pod).errors;
  return error === undefined ? pod : `${error.field}: ${error.detail}`;
}
