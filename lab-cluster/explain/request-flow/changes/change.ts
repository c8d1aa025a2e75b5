// One thing that an action has changed, and its claim to a place in the headline.
import type { FlowChange } from '../../../pictures/flow-types.ts';

/**
 * In the order of the headline. It always has room for a refusal and a loss, and takes a remark only if nothing else
 * has changed.
 */
export const WEIGHTS = ['refusal', 'cause', 'main', 'loss', 'effect', 'remark', 'detail'] as const;

export interface Change extends FlowChange {
  readonly weight: (typeof WEIGHTS)[number];
  /** The rule of Kubernetes behind it. */
  readonly note?: string | undefined;
}

/** A step that has found a change. Default: the step's own sentence and objects. */
export type StepChange = Pick<Change, 'about' | 'type' | 'weight'> & Partial<Change>;
