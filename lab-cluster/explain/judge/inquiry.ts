// Answers the questions about other objects that come up during one question, such as those about the pods of a
// Deployment.
import type { Pod } from '../../api/core/pod/types.ts';
import type { KubeObject } from '../../api/shared/object/object.ts';
import { explain } from './causes/explain.ts';
import { observe } from './facts/gather-facts.ts';
import { observeOtherContainers } from './facts/pods/other-containers.ts';
import { type Ask, type Finding, isFailure, type WhySource } from './question.ts';

/** Protects against long chains of objects that wait for each other. */
const MAX_DEPTH = 6;

/**
 * Examines each object once. An object that is still being examined has no finding, so objects that call each other
 * cause no loop.
 */
export class Inquiry {
  readonly #source: WhySource;
  readonly #findings = new Map<KubeObject, Finding | undefined>();
  #depth = 0;

  constructor(source: WhySource, asked: KubeObject) {
    this.#source = source;
    this.#findings.set(asked, undefined);
  }

  /** Runs the first two steps for another object. */
  readonly ask: Ask = (object) => {
    if (this.#depth >= MAX_DEPTH || this.#findings.has(object)) return this.#findings.get(object);
    this.#findings.set(object, undefined);
    this.#depth++;
    const finding = this.explain(object, observe(object, this.#source, this.ask));
    this.#depth--;
    return finding;
  };

  /** Finds the cause of an observation, and keeps it for later questions about the object. */
  explain(object: KubeObject, observation: Finding | undefined): Finding | undefined {
    const first = observation && explain(observation, object, this.#source, this.ask);
    const finding = (first && this.#provenBeside(first, object)) ?? first;
    this.#findings.set(object, finding);
    return finding;
  }

  /** A placeholder's open question must not hide the failure of another container in the same pod. */
  #provenBeside({ disagreement, container, symptom }: Finding, object: KubeObject): Finding | undefined {
    const doubtful = container ?? symptom?.container;
    if (object.kind !== 'Pod' || disagreement === undefined || doubtful === undefined) return undefined;
    for (const observed of observeOtherContainers(object as Pod, doubtful, this.#source, this.ask)) {
      const finding = explain(observed, object, this.#source, this.ask);
      if (isFailure(finding) && finding.disagreement === undefined && finding.type !== 'transient') return finding;
    }
    return undefined;
  }

  /** The objects examined so far that have a problem. */
  failingObjects(): readonly KubeObject[] {
    return [...this.#findings].flatMap(([object, finding]) =>
      finding !== undefined && isFailure(finding) ? [object] : [],
    );
  }
}
