// What a request flow is derived from: the trace, and the stored objects with their history.
import type { Application } from '../../manifests/application/application.ts';
import type { KubeObject } from '../../api/shared/object/object.ts';
import type { Micros, SpanEnd, SpanId } from '../../base/sim/sim.ts';
import type { Access } from '../../components/apiserver/authz/access.ts';
import type { PodRecord } from '../../components/node/pod-records.ts';
import type { CycleInput } from '../../components/scheduler/framework.ts';
import type { NodeLoad } from '../../components/scheduler/node-loads.ts';
import type { ExplainSource } from '../view-model/explain.ts';
import type { SpanRow } from '../view-model/picture-types.ts';
import type { Why } from '../judge/why.ts';
import type { DeniedAccess } from './subjects/denied-access.ts';

export interface FlowSource extends Pick<ExplainSource, 'catalog' | 'span' | 'detail' | 'versions' | 'schedulerTable'> {
  readonly nowUs: Micros;
  /** What the span decided. Empty if it has not ended. */
  endOf(span: SpanId): SpanEnd;
  withCause(span: SpanRow, cause: SpanId): SpanRow;
  /** Oldest first. */
  spansFrom(fromUs: Micros, ring: 'foreground' | 'background'): Iterable<SpanRow>;
  /** `pods/default/web` for its key in etcd. */
  objectOfKey(key: string): string | undefined;
  /** What the scheduler counted on each node when it decided with this input. */
  nodeLoads(input: CycleInput): readonly NodeLoad[];
  podRecords(uid: string): readonly PodRecord[];
  machineOf(process: string): string | undefined;
  objectAt<T extends KubeObject>(object: string, timeUs: Micros): T | undefined;
  listAt<T extends KubeObject>(plural: string, timeUs: Micros): readonly T[];
  /**
   * Undefined if the object did not exist, or if a task hides causes from the learner. For a past moment, the judge has
   * neither whole logs nor the state of the machines. So a verdict that rests on those can lose its cause later.
   */
  why(object: string, timeUs: Micros): Why | undefined;
  /** Why RBAC did not allow it. Undefined if a task hides causes. */
  deniedAccess(access: Access, timeUs: Micros, asked: 'request' | 'question'): DeniedAccess | undefined;
  application(timeUs: Micros): Application;
  /** Whether the simulation only assumes how the pod behaves. */
  isAssumed(pod: KubeObject): boolean;
}
