// A controller retries a refused pod on a timer, so no event links that retry to the user's change of a quota or
// another rule.
import type { SpanId } from '../../base/sim/sim.ts';
import type { SpanRow } from '../view-model/picture-types.ts';
import type { FlowSource } from './flow-source.ts';

const RULES =
  /^(?:(?:resourcequotas|limitranges|serviceaccounts|namespaces)\/([^/]+)|priorityclasses|runtimeclasses|validating|mutating)/;
const CREATORS = /^(?:replicasets|replicationcontrollers|statefulsets|daemonsets|jobs)\/([^/]+)\//;

interface RuleChange {
  readonly commit: SpanRow;
  /** The workloads that have had a pass since. */
  readonly passed: Set<string>;
}

export function isAdmissionRule(object: string): boolean {
  return RULES.test(object);
}

export class LiftedRefusals {
  readonly #source: FlowSource;
  /** The user's newest change to what admission reads, by namespace. The empty name stands for the cluster. */
  readonly #newest = new Map<string, RuleChange>();

  constructor(source: FlowSource) {
    this.#source = source;
  }

  /** The commit after which a refused workload tries again for the first time. It must see every span, oldest first. */
  causeOf(span: SpanRow): SpanId | undefined {
    if (span.kind === 'commit') this.#note(span);
    const namespace = span.kind === 'reconcile' && this.#newest.size > 0 ? CREATORS.exec(span.object)?.[1] : undefined;
    const change = namespace === undefined ? undefined : (this.#newest.get(namespace) ?? this.#newest.get(''));
    if (change === undefined || change.passed.has(span.object)) return undefined;
    change.passed.add(span.object);
    return this.#source.why(span.object, change.commit.startUs)?.cause?.name === 'pods-refused'
      ? change.commit.id
      : undefined;
  }

  #note(commit: SpanRow): void {
    const source = this.#source;
    const match = commit.revision > 0 && commit.code < 400 ? RULES.exec(source.objectOfKey(commit.object) ?? '') : null;
    const request = match && source.span(source.span(commit.cause)?.cause ?? 0);
    // Admission itself writes the usage of a quota, during the request for a pod.
    if (request?.component === 'kubectl' && isAdmissionRule(request.object))
      this.#newest.set(match?.[1] ?? '', { commit, passed: new Set() });
  }
}
