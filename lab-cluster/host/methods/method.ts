// Defines the type of lab methods: requests that the owner of a cluster sends to its worker. One file defines one
// method.
import type { Lab } from '../lab.ts';
import type { Checks, ParamsOf } from './checks.ts';

export interface Method<Name extends string, Params extends Checks, Result> {
  readonly name: Name;
  /** A request with other parameters is rejected before `run`, because a rewind would apply an invalid input again. */
  readonly params: Params;
  /**
   * Whether a request writes API objects. It then fails if they cannot be saved. Other changes, such as killing a
   * process, still succeed.
   */
  readonly writesObjects?: (params: ParamsOf<Params>) => boolean;
  /** Returns the answer or a promise of it; an error becomes the answer of the request. */
  readonly run: (lab: Lab, params: ParamsOf<Params>) => Result;
}

/** The types of `LabMethods` in the protocol come from this definition. */
export function defineMethod<const Name extends string, Params extends Checks, Result>(
  method: Method<Name, Params, Result>,
): Method<Name, Params, Result> {
  return method;
}
