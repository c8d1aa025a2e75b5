// The state of the open box, and which box a part of the picture or a step opens.
import type { FlowStep } from '../../lab-cluster/pictures/flow-types.ts';
import { boxOfObject } from '../../lab-cluster/pictures/inside/box-address.ts';
import type { BoxAddress, BoxLink } from '../../lab-cluster/pictures/inside/box-types.ts';
import type { Box } from '../../lab-cluster/pictures/inside/box.ts';
import { placeOf } from './places.ts';
import type { WhatIfOffer } from '../../lab-cluster/pictures/inside/what-if/change-types.ts';
import type { WhatIfStart, WhatIfState } from '../../lab-cluster/pictures/inside/what-if/what-if-types.ts';
import type { TrialQuestion } from '../protocol.ts';
import type { Basis } from './basis.ts';

export interface OpenedBox {
  readonly address: BoxAddress;
  /** The newest answer. Until the first one, the view shows its usual picture. */
  readonly box?: Box | undefined;
  /** The cluster has no record of the box at this moment. */
  readonly isMissing?: boolean;
  /** A lesson's box opens as soon as it exists, and follows its workload from pod to pod. */
  readonly isOfLesson?: boolean;
  /** It was open before a reload, perhaps in another cluster. */
  readonly isRestored?: boolean;
  /** The box from which the user came. Back leads to it. */
  readonly via?: BoxLink | undefined;
  readonly isUnfolded?: boolean;
  /** The lanes keep their scale while the user drags the handle. */
  readonly heldScale?: { readonly fromUs: number; readonly toUs: number } | undefined;
  /** The key of a part. */
  readonly selected?: string | undefined;
}

export interface OpenWhatIf extends WhatIfRun {
  /** The box and the moment at which it was opened. */
  readonly about: { readonly address: BoxAddress; readonly timeUs?: number };
  readonly offer: WhatIfOffer;
  readonly field: string;
  /** By field. They replace the suggested values. */
  readonly typed: Readonly<Record<string, string>>;
}

/** The What if of an edit needs no box. */
export interface Trial extends WhatIfRun {
  readonly question: TrialQuestion;
  /** The title of the lesson task in which it was tried. A saved trial must not run in another lesson's cluster. */
  readonly task?: string | undefined;
}

export interface WhatIfRun {
  readonly basis: Basis;
  /** Where its last run began. */
  readonly start?: WhatIfStart | undefined;
  /** Undefined until the user runs it. */
  readonly state?: WhatIfState | undefined;
  /** The name of the file that can take the change, or empty. Undefined until that is known. */
  readonly file?: string | undefined;
  /** What has happened to the file or the clipboard, as a sentence. */
  readonly done?: string | undefined;
  /** The handle. Default: at the end. */
  readonly atUs?: number | undefined;
}

/** `name` is an object or a component. */
export function boxFor(name: string): BoxAddress | undefined {
  const ofObject = boxOfObject(name);
  if (ofObject !== undefined) return ofObject;
  const { kind, node, key } = placeOf(name);
  if (node !== '') return { kind: 'node', name: node };
  if (kind === 'scheduler') return { kind, name: '' };
  if (kind === 'manager') return { kind: 'controller', name: '' };
  return (kind === 'controller' && key === name) || kind === 'cloud' || kind === 'driver'
    ? { kind: 'controller', name }
    : undefined;
}

/** The box in which the step happens, with its subject. Undefined if no box would show that subject. */
export function boxOfStep({ actors: [actor], objects, isVerdict, span, atUs }: FlowStep): BoxAddress | undefined {
  const pod = actor.pod ?? objects.find((object) => object.startsWith('pods/'));
  const follows = pod === undefined ? {} : { follows: pod };
  const { part, machine } = actor;
  if (isVerdict === true) return boxOfObject(pod ?? objects[0] ?? '');
  if (part === 'scheduler') return { kind: part, name: '', ...follows };
  if (actor.controller !== undefined) return { kind: 'controller', name: actor.controller, step: { span, atUs } };
  if (part === 'controllers' || part === 'cloud')
    return { kind: 'controller', name: actor.name ?? '', step: { span, atUs } };
  if ((part === 'pod' || part === 'kubelet') && pod !== undefined) return boxOfObject(pod);
  if (machine === undefined) return undefined;
  const node = { kind: 'node', name: machine } as const;
  if (part === 'kubelet' || part === 'runtime') return { ...node, ...follows };
  // A named actor here is the network plugin, whose policies no box draws.
  const service =
    part === 'proxy' && actor.name === undefined ? objects.find((object) => object.startsWith('services/')) : undefined;
  return service === undefined ? undefined : { ...node, follows: service };
}
