// Defines subresources: a name below an object, the verbs that it supports, and the kind of its bodies.
import type { Kind } from '../../../api/kind.ts';
import type { Operation } from '../operation.ts';

/** A query parameter of a read. */
export interface ReadParameter {
  readonly name: string;
  readonly type: 'string' | 'integer' | 'boolean';
  readonly description: string;
}

export interface BodyKind {
  readonly group: string;
  readonly version: string;
  readonly kind: string;
}

export interface Subresource {
  /** The name in the path, for example `scale`. Kinds that have the subresource list this name. */
  readonly name: string;
  /** What the lab leaves out compared to Kubernetes, in a sentence for learners. Undefined if nothing. */
  readonly simplified?: string;
  /** The kind of its bodies, if it is not the kind of the object. It may depend on that kind. */
  readonly bodyKind?: BodyKind | ((owner: Kind) => BodyKind);
  /** Set if a read answers with plain text: the query parameters of that read. */
  readonly text?: readonly ReadParameter[];
  /** Set if a request opens a session instead of reading or writing: its query parameters. */
  readonly connects?: readonly ReadParameter[];
  readonly get?: Operation;
  readonly create?: Operation;
  readonly update?: Operation;
  readonly patch?: Operation;
  readonly delete?: Operation;
}

/** Does not register the subresource. Add it to `registry.ts`. */
export function defineSubresource(definition: Subresource): Subresource {
  return Object.freeze(definition);
}
