// Finds the custom resource from which an operator makes a Secret or a Service, and the keys that it gives the Secret.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { valueAt } from '../../../api/shared/schema/field-path.ts';
import { secretMakers } from '../../application/look-up.ts';
import type { ObjectName } from '../../application/model-types.ts';
import { grouped, isInNamespace, kindKeyOf, type Surroundings } from '../../application/surroundings.ts';
import { textsAt } from './survey.ts';

/** These route, observe or configure, and make nothing that is named after them. */
const MAKES_NOTHING =
  /Route|Monitor|Rule|Policy|Middleware|Repository|Issuer|Certificate|Secret|Store|Backup|Kustomization|Project|Scaled|Virtual|Gateway|Config|Item|Rollout|Transport/;

export function secretMakerOf({ namespace, name }: ObjectName, around: Surroundings): KubeObject | undefined {
  return around
    .index(secretMakers)
    .get(name)
    ?.find((maker) => isInNamespace(maker, namespace));
}

/**
 * Operators and charts begin the names of what they make with the name of their object: `db-rw` for the Cluster `db`.
 */
export function namesakeOf({ namespace, name }: ObjectName, around: Surroundings): KubeObject | undefined {
  const words = name.split('-');
  return words
    .flatMap((_, index) => around.index(possibleMakers).get(words.slice(0, words.length - index).join('-')) ?? [])
    .find((maker) => {
      const [target] = [...textsAt(maker, 'spec.destination.namespace'), ...textsAt(maker, 'spec.targetNamespace')];
      return target === undefined ? isInNamespace(maker, namespace) : target === namespace;
    });
}

function possibleMakers({ objects }: Surroundings): ReadonlyMap<string, readonly KubeObject[]> {
  // The files have all objects of an Argo CD Application for a folder.
  const isMaker = (object: KubeObject): boolean =>
    kindKeyOf(object) !== object.kind &&
    !MAKES_NOTHING.test(object.kind) &&
    textsAt(object, 'spec.source.path').length === 0;
  return grouped(objects.filter(isMaker), ({ metadata }) => [metadata.name]);
}

/** With `isComplete`, a pod that reads another key has a mistake. */
export function keysMadeBy(maker: KubeObject): { readonly keys: readonly string[]; readonly isComplete: boolean } {
  const at = (...paths: readonly string[]): readonly string[] =>
    paths.flatMap((path) => textsAt(maker, `spec.${path}`));
  if (maker.kind === 'Certificate') return { keys: ['tls.crt', 'tls.key', 'ca.crt'], isComplete: false };
  if (maker.kind === 'SealedSecret')
    return { keys: at('encryptedData.#', 'template.data.#'), isComplete: at('encryptedData.#').length > 0 };
  const keys = at('data.*.secretKey', 'target.template.data.#', 'secretObjects.*.data.*.key');
  const hasMore =
    (valueAt(maker, ['spec', 'dataFrom']) ?? valueAt(maker, ['spec', 'target', 'template', 'templateFrom'])) !==
    undefined;
  return {
    keys,
    isComplete:
      maker.kind === 'ExternalSecret' && keys.length > 0 && !hasMore && at('target.creationPolicy')[0] !== 'Merge',
  };
}

export function nameOfMaker(maker: KubeObject | undefined): ObjectName | undefined {
  return maker && { kind: maker.kind, namespace: maker.metadata.namespace, name: maker.metadata.name };
}
