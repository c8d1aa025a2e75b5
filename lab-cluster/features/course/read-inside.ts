// Reads a task's field `inside`: the box that the cluster view opens.
import type { FieldReader } from '../../api/shared/yaml/field-reader.ts';
import { boxOfController, boxOfObject, isBoxAddress, podOrNodeBox } from '../../pictures/inside/box-address.ts';
import type { BoxAddress } from '../../pictures/inside/box-types.ts';
import { namedKind } from './selection.ts';

const RULE =
  'must be container, controller/NAME, or KIND/NAME of a pod, a workload or a node. "linux" may follow a pod or a workload, and "whole" a workload';

export function readInside(reader: FieldReader): BoxAddress | undefined {
  const text = reader.text('inside');
  if (text === undefined) return undefined;
  const [, object = '', side] = /^(\S+)(?: (linux|whole))?$/.exec(text) ?? [];
  const address = boxOfController(object) ?? addressOf(object, side);
  if (isBoxAddress(address) && (side === undefined || (side === 'whole' && address.kind === 'workload')))
    return address;
  if (isBoxAddress(address) && side === 'linux' && address.kind === 'pod') return { ...address, isLinux: true };
  reader.addProblem('inside', RULE);
  return undefined;
}

/** Without `whole`, a workload stands for one of its pods. */
function addressOf(object: string, side: string | undefined): BoxAddress | undefined {
  if (object === 'container') return { kind: object, name: '' };
  const [, word = '', namespace, name] = /^([^/]+)\/(?:([^/]+)\/)?([^/]+)$/.exec(object) ?? [];
  const kind = namedKind(word);
  const key = `${kind?.plural}/${namespace ?? 'default'}/${name}`;
  if (kind?.namespaced === true) return (side === 'whole' ? undefined : podOrNodeBox(key)) ?? boxOfObject(key);
  return kind === undefined || namespace !== undefined ? undefined : boxOfObject(`${kind.plural}/${name}`);
}
