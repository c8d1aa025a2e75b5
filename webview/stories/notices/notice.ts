// One entry of the card's list of problems: a verdict of the cluster, a rejected request, a fault, or a process that is
// down.
import type { Problem as Note } from '../../../lab-cluster/pictures/diagram-types.ts';
import type { FaultMark, ProblemRow } from '../../../lab-cluster/index.ts';
import type { AnswerLink } from '../../../lab-cluster/base/text/answer-links.ts';
import type { Remedy } from '../../../lab-cluster/base/text/remedy.ts';

export interface Notice {
  /** The object that the cluster can explain, or empty. */
  readonly object: string;
  /** Names are between two asterisks. */
  readonly text: string;
  /** The words of the component that observed it. */
  readonly saw: string;
  /** What the cluster does next without the user. */
  readonly decided: string;
  /** What a component wrote about it. If empty, the trace has it. */
  readonly wrote: string;
  /** The object whose manifest can solve the problem. Empty if there is none, or if the editor underlines the error. */
  readonly manifest: string;
  /** The object with the faulty field, if it is another one, such as a policy that drops its calls. */
  readonly blamed?: string;
  /** What the user can do about an observed failure. */
  readonly advice?: string;
  readonly remedy?: Remedy | undefined;
  readonly reading?: AnswerLink;
  /** The faulty field, as `FaultyLines` names it. */
  readonly field?: string;
  /** For a broken link, which no component has observed: the name of its field, and what the user can do. */
  readonly link?: { readonly field: string; readonly repair: string; readonly row?: ProblemRow; readonly note?: Note };
  /** It stands for one of the root causes that the tree, the Problems view and `kubelab why` count. */
  readonly isCounted?: true;
  /** The API server rejected the user's request. */
  readonly isRefusal?: boolean;
  /** The process that has the problem. */
  readonly component?: string;
  /** The process that the user can restart, or empty. */
  readonly process: string;
  /** The active fault that it describes. */
  readonly fault?: FaultMark;
}

export const blankNotice = { object: '', saw: '', decided: '', wrote: '', manifest: '', process: '' } as const;
