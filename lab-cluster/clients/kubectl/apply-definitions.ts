// Lets one apply create a CustomResourceDefinition and objects of its kind. Stock kubectl needs a second run for that.
import type { CustomResourceDefinition } from '../../api/apiextensions/custom-resource-definition/types.ts';
import type { KubeApi } from './kube-api.ts';
import { stringAt, valueAt } from './values.ts';

/** The manifests that define the kind of another one. */
export function neededDefinitions(manifests: readonly unknown[]): ReadonlySet<unknown> {
  const groupOf = (manifest: unknown): string | undefined => stringAt(manifest, 'apiVersion')?.split('/')[0];
  const used = new Set(manifests.map((manifest) => `${groupOf(manifest)} ${stringAt(manifest, 'kind')}`));
  const defined = (spec: unknown): string => `${stringAt(spec, 'group')} ${stringAt(valueAt(spec, ['names']), 'kind')}`;
  const definitions = manifests.filter((manifest) => stringAt(manifest, 'kind') === 'CustomResourceDefinition');
  return new Set(definitions.filter((definition) => used.has(defined(valueAt(definition, ['spec'])))));
}

/** Resolves when each definition is served, has lost its names to another one, or is gone, or when the watch ends. */
export function untilEstablished(api: KubeApi, applied: readonly CustomResourceDefinition[]): Promise<void> {
  const waiting = new Set(applied.filter((definition) => !isDecided(definition)).map(({ metadata }) => metadata.name));
  if (waiting.size === 0) return Promise.resolve();
  return new Promise((resolve) => {
    const session = api.watch('/apis/apiextensions.k8s.io/v1/customresourcedefinitions', {
      frames(frames) {
        for (const { type, object } of frames) {
          const definition = object as CustomResourceDefinition;
          if (type === 'DELETED' || (type !== 'ERROR' && type !== 'BOOKMARK' && isDecided(definition)))
            waiting.delete(definition.metadata.name);
        }
        if (waiting.size > 0) return;
        session.cancel();
        resolve();
      },
      closed: resolve,
    });
  });
}

function isDecided({ status }: CustomResourceDefinition): boolean {
  const final = (type: string): string => (type === 'Established' ? 'True' : type === 'NamesAccepted' ? 'False' : '');
  return status.conditions?.some((condition) => condition.status === final(condition.type)) === true;
}
