// What the methods of one of the library's clusters share.
import type { Lab } from '../../host/lab.ts';
import { type KubeObject, objectText } from '../../index.ts';
import type { KubernetesObject } from './public-types.ts';
import type { Waits } from './waits.ts';

export interface LibraryContext {
  readonly lab: Lab;
  readonly waits: Waits;
  readonly warn: (message: string) => void;
}

/** The object as a client receives it. The caller may change the copy. */
export function publicCopy(object: KubeObject): KubernetesObject {
  return JSON.parse(objectText(object)) as KubernetesObject;
}
