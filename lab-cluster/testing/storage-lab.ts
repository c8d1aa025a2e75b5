// Helpers for whole-cluster tests of storage: creates claims, volumes, classes and pods, and reads their state and events.
import type { KubeEvent } from '../api/core/event/types.ts';
import type { PersistentVolumeClaim } from '../api/core/persistent-volume-claim/types.ts';
import type { PersistentVolume } from '../api/core/persistent-volume/types.ts';
import type { Pod } from '../api/core/pod/types.ts';
import { kindOf } from '../api/registry.ts';
import { pathOf } from '../api/kind.ts';
import type { ApiRequest, ObjectList } from '../api/shared/requests/request.ts';
import type { Cluster, KubeObject } from '../index.ts';
import { invariant } from '../base/sim/invariant.ts';

const SECOND_US = 1_000_000;

export class StorageLab {
  readonly cluster: Cluster;

  constructor(cluster: Cluster) {
    this.cluster = cluster;
  }

  run(seconds: number): void {
    this.cluster.runUntil(this.cluster.nowUs + Math.round(seconds * SECOND_US));
  }

  /** Sends a request as the administrator. Throws an error if the server rejects it. */
  send(method: ApiRequest['method'], path: string, body?: unknown): void {
    const headers = method === 'PATCH' ? { 'content-type': 'application/merge-patch+json' } : {};
    this.cluster.apply({ type: 'api', request: { method, path, headers, ...(body === undefined ? {} : { body }) } }, (output) => {
      if (output.type !== 'api') return;
      const { code } = output.response;
      invariant(code < 300, () => `${method} ${path}: ${JSON.stringify(output.response.body)}`);
    });
    this.run(0.05);
  }

  /** Creates an object. Those with a namespace go into `default`. */
  create(apiVersion: string, kind: string, name: string, fields: object): void {
    const found = kindOf(apiVersion, kind);
    invariant(found !== undefined, () => `no kind ${kind}`);
    this.send('POST', pathOf(found, found.namespaced ? 'default' : undefined), { apiVersion, kind, metadata: { name }, ...fields });
  }

  claim(name: string, spec: object = {}): void {
    const defaults = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };
    this.create('v1', 'PersistentVolumeClaim', name, { spec: { ...defaults, ...spec } });
  }

  volume(name: string, storage: string, spec: object = {}): void {
    const defaults = {
      capacity: { storage },
      accessModes: ['ReadWriteOnce'],
      storageClassName: 'manual',
      hostPath: { path: `/mnt/${name}` },
    };
    this.create('v1', 'PersistentVolume', name, { spec: { ...defaults, ...spec } });
  }

  storageClass(name: string, provisioner: string, fields: object = {}): void {
    this.create('storage.k8s.io/v1', 'StorageClass', name, { provisioner, ...fields });
  }

  /** A pod that mounts the claims at `/CLAIM` and runs a shell script. */
  pod(name: string, claims: readonly string[], script: string, spec: object = {}): void {
    const container = { name: 'c', image: 'busybox', command: ['sh', '-c', script] };
    const volumeMounts = claims.map((claim) => ({ name: claim, mountPath: `/${claim}` }));
    const volumes = claims.map((claimName) => ({ name: claimName, persistentVolumeClaim: { claimName } }));
    const defaults = { restartPolicy: 'Never', terminationGracePeriodSeconds: 0, containers: [{ ...container, volumeMounts }], volumes };
    this.create('v1', 'Pod', name, { spec: { ...defaults, ...spec } });
  }

  delete(plural: string, name: string): void {
    const isNamespaced = plural === 'persistentvolumeclaims' || plural === 'pods';
    this.send('DELETE', `/api/v1/${isNamespaced ? 'namespaces/default/' : ''}${plural}/${name}`);
  }

  claimNamed(name: string): PersistentVolumeClaim | undefined {
    return this.cluster.objectAt(`persistentvolumeclaims/default/${name}`) as PersistentVolumeClaim | undefined;
  }

  volumeNamed(name: string): PersistentVolume | undefined {
    return this.cluster.objectAt(`persistentvolumes/${name}`) as PersistentVolume | undefined;
  }

  podNamed(name: string): Pod | undefined {
    return this.cluster.objectAt(`pods/default/${name}`) as Pod | undefined;
  }

  list<T extends KubeObject>(path: string): readonly T[] {
    return (this.cluster.read({ method: 'GET', path }).body as ObjectList<T>).items;
  }

  /** What the container of a pod has printed. */
  logs(pod: string): string {
    let text = '';
    const path = `/api/v1/namespaces/default/pods/${pod}/log`;
    this.cluster.apply({ type: 'api', request: { method: 'GET', path } }, (output) => {
      if (output.type === 'api') text = output.response.raw?.text ?? '';
    });
    this.run(0.1);
    return text;
  }

  /** The events about an object, as `Reason: message`. */
  events(name: string): readonly string[] {
    return this.list<KubeEvent>('/api/v1/events')
      .filter(({ involvedObject }) => involvedObject.name === name)
      .map(({ reason = '', message = '' }) => `${reason}: ${message}`);
  }
}
