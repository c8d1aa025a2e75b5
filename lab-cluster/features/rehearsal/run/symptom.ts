// What a run has seen go wrong. A symptom has only facts; `causes/` explains it.
import type { Pod } from '../../../api/core/pod/types.ts';
import type { Service } from '../../../api/core/service/types.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { Path } from '../../../api/shared/schema/field-path.ts';
import type { Micros } from '../../../base/sim/sim.ts';
import type { LoggedRequest } from '../../../components/network/logged-request.ts';
import type { Link } from '../../../manifests/application/model-types.ts';
import type { PlacedContainer, Workload } from '../../../manifests/application/workload.ts';
import type { Failure } from '../../runner/answers.ts';
import type { Pending } from '../../runner/watch/pending.ts';
import type { FilePlace } from '../rehearsal-types.ts';
import type { Obstacle } from './obstacles.ts';

/** What a scenario does to pods. */
export type Disturbance = 'none' | 'update' | 'eviction' | 'power-loss' | 'scaling' | 'deletion';

export type Symptom =
  | Loss
  /**
   * A workload does not get all its pods ready, or another object is broken. `isHook`: helm has waited for it in vain.
   */
  | { readonly type: 'stuck'; readonly object: KubeObject; readonly isHook?: true }
  /** `manifest` is for one without a name. */
  | {
      readonly type: 'rejected';
      readonly object: KubeObject | undefined;
      readonly field: Path;
      readonly message: string;
      readonly manifest?: unknown;
    }
  /** At rest, a request to this entrance or a login of this workload has failed. */
  | { readonly type: 'bad-answer'; readonly object: KubeObject; readonly failure: Failure }
  /** The Namespace comes after `first`, an object in it. */
  | { readonly type: 'late-namespace'; readonly object: KubeObject; readonly first: KubeObject }
  | { readonly type: 'not-evicted'; readonly object: KubeObject; readonly pod: Pod }
  /** `keptClaim`: the old and the new pod both had the data folder at the same place of this claim. */
  | {
      readonly type: 'data-lost';
      readonly object: KubeObject;
      readonly data: DataFolder;
      readonly keptClaim: string | undefined;
    }
  /** After an upgrade, a path no longer leads to the same folder of a writable claim. No marker has shown a loss. */
  | {
      readonly type: 'mount-changed';
      readonly object: KubeObject;
      readonly container: string;
      readonly claim: string | undefined;
      readonly path: string;
      /** The workload that runs the container now, and whether that is another one. */
      readonly next: KubeObject | undefined;
      readonly isReplaced: boolean;
    }
  /** No pod listens at a further port of a Service. */
  | {
      readonly type: 'closed-port';
      readonly object: KubeObject;
      readonly link: Exclude<Link, { readonly state: 'whole' }>;
    }
  /** A workload got no requests at this port. Without a port, no part of the application got any. */
  | { readonly type: 'unasked'; readonly object: KubeObject; readonly port: number | undefined }
  /** A preStop hook has run a command that the real image may lack. */
  | { readonly type: 'assumed-hook'; readonly object: KubeObject; readonly placed: PlacedContainer }
  /** The reader of the project could not supply a part. */
  | {
      readonly type: 'left-out';
      readonly object: undefined;
      readonly part: { readonly text: string };
      readonly place: FilePlace | undefined;
    }
  /** Something was still open when the watch after the start ended. */
  | { readonly type: 'pending'; readonly object: KubeObject; readonly pending: Pending }
  /** The rehearsal could not try something. */
  | { readonly type: 'untried'; readonly object: KubeObject | undefined; readonly obstacle: Obstacle };

export type SymptomOf<Type extends Symptom['type']> = Extract<Symptom, { readonly type: Type }>;

/** A request has failed. */
export interface Loss {
  readonly type: 'loss';
  /** The workload that should have answered. Without one, the Service. */
  readonly object: KubeObject;
  readonly workload: Workload | undefined;
  readonly service: Service;
  readonly atUs: Micros;
  readonly endUs: Micros;
  /**
   * `no-pods`: the Service had no ready pod. `ending`: the request went to a deleted pod, or to its node. `closed`: a
   * pod that counted as ready refused it.
   */
  readonly fate: 'dead-machine' | 'no-pods' | 'ending' | 'closed' | 'other';
  /** The pod that it was sent to, in its newest version, and the port there. */
  readonly pod: Pod | undefined;
  readonly port: number;
  /** `refused`, `status 503`. */
  readonly failure: string;
  readonly request?: LoggedRequest;
  /** No request has failed, because ending pods still answered while the Service had no ready one. */
  readonly isRace?: true;
}

export type WorkloadLoss = Loss & { readonly workload: Workload };

export interface DataFolder {
  readonly placed: PlacedContainer;
  readonly folder: string;
  /** The program is not known to keep data there. */
  readonly isGuessed: boolean;
}
