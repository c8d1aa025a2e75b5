// What the installer is asked to deliver, and what it did with each object.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { Path } from '../../../api/shared/schema/field-path.ts';
import type { ObjectName } from '../../application/model-types.ts';
import type { Delivery, Unit, UnmodelledOption } from './delivery-types.ts';

/** All waiting goes through `runUntil`, at most a second at a time. */
export interface Clock {
  readonly dateMs: number;
  readonly nowUs: number;
  runUntil(us: number): unknown;
}

export interface DeliverOptions {
  /**
   * Returns the manifest to send. Undefined leaves the object out: it has no step, and is neither written nor pruned.
   */
  readonly adapt?: (manifest: KubeObject) => unknown;
  /** Called at once after each step. The object of a hook still exists then. */
  readonly onStep?: (step: Step) => void;
  /**
   * Asked about an object that the tool waits for, when it has failed or the time is up. True means that only the
   * simulation is to blame, and the tool goes on. Default: false.
   */
  readonly excuses?: (live: KubeObject) => boolean;
  /**
   * Jobs and Pods that are hooks stay after they have ended, whatever their policy says, so that they can be judged
   * later.
   */
  readonly keepsHookPods?: boolean;
  /** Shortens each wait. Default: the tool's own timeout. */
  readonly maxWaitMs?: number;
  /** Decides the random values of charts. `establish` and `deliver` draw different ones from the same seed. */
  readonly seed?: number;
}

/**
 * `unit removed` includes a renamed release, Application or Kustomization. `forced`: the tool could not create it
 * again.
 */
export type Removal = 'removed' | 'unit removed' | 'rolled back' | 'forced';

export type StepResult =
  | { readonly type: 'created'; readonly after: KubeObject }
  | { readonly type: 'updated' | 'unchanged' | 'recreated'; readonly before: KubeObject; readonly after: KubeObject }
  /**
   * The API server has accepted the deletion. Finalizers can delay it, and what the object contains or owns has no
   * step.
   */
  | {
      readonly type: 'deleted';
      readonly before: KubeObject;
      readonly why: Removal;
      /** The unit that has it now. If nothing orders the two units, that one may come first and save it. */
      readonly movesTo?: Unit;
    }
  | {
      readonly type: 'left behind';
      readonly before: KubeObject;
      /**
       * `emptied`: Argo CD does not prune all objects of an Application. `crds`: Argo CD prunes no CRD, and Helm none
       * of `crds/`.
       */
      readonly why: 'no pruning' | 'emptied' | 'protected' | 'unit removed' | 'hook' | 'crds';
      /** The annotation that protects it. */
      readonly option?: string;
    }
  | {
      readonly type: 'rejected';
      /** `tool`: the tool itself refuses, such as Helm for an object of another release. */
      readonly by: 'server' | 'tool';
      /** The established version was rejected in the same words, so this stops nothing. */
      readonly isShared: boolean;
      readonly message: string;
      readonly field: Path;
      /** Each of the server's errors. */
      readonly causes?: readonly { readonly message: string; readonly field: Path }[] | undefined;
      readonly before?: KubeObject | undefined;
    }
  /**
   * Only for an object whose manifest is new, changed or removed. `ignored`: an annotation tells the tool to skip it.
   */
  | {
      readonly type: 'not applied';
      readonly why:
        | 'earlier failure'
        | 'dependency'
        | 'suspended'
        | 'crds'
        | 'ignored'
        | 'ignored fields'
        | 'install hook';
    }
  | {
      readonly type: 'hook';
      /** In the tool's words, such as `pre-upgrade` or `PreSync`. */
      readonly event: string;
      /** `failed` and `timed out` stop the unit. */
      readonly result: 'succeeded' | 'failed' | 'timed out' | 'excused';
      readonly before?: KubeObject | undefined;
      readonly after: KubeObject;
    }
  /** The tool has waited in vain for an object that it wrote, and stops the unit. */
  | { readonly type: 'not ready'; readonly after: KubeObject }
  /** The object was left as it is, or created if it is new. */
  | { readonly type: 'not judged'; readonly option: UnmodelledOption };

export type Step = StepResult & {
  /** Undefined only if a whole unit is rejected, such as a chart that does not render. */
  readonly object: ObjectName | undefined;
  /** Before `adapt`. For an object that has left the files, that of the old version. */
  readonly manifest: unknown;
  /** The file, chart or overlay, as in `ReleasePart`. */
  readonly path: string;
  readonly delivery: Delivery;
  readonly atUs: number;
};
