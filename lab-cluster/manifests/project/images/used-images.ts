// Lists the images of manifests, with what their containers say about them. The manifests need not be valid.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { valueAt } from '../../../api/shared/schema/field-path.ts';
import { type ImageReference, parseImageReference } from '../../../components/node/images/image-reference.ts';
import { scriptOf } from '../../../components/node/images/script-of.ts';
import { grouped } from '../../application/surroundings.ts';
import { POD_PATHS } from '../../application/workload.ts';
import type { ImageUse } from '../../../clients/docker/project/project-order.ts';
import { looseList, type LooseMap, looseMap, looseText } from './loose-values.ts';

export interface UsedImage extends ImageUse {
  /** As the first manifest writes it. */
  readonly image: string;
  readonly reference: ImageReference;
  /** The names of its containers, and of the workloads whose first container it is. */
  readonly users: readonly string[];
  readonly ports: readonly number[];
  readonly isNeverPulled: boolean;
  /** The files that the containers' commands give to Python or Node.js. */
  readonly scripts: readonly string[];
}

interface Use {
  readonly container: LooseMap;
  readonly reference: ImageReference;
  readonly names: readonly string[];
}

export function usedImages(objects: readonly KubeObject[]): readonly UsedImage[] {
  return [...grouped(objects.flatMap(usesIn), ({ reference }) => [reference.full]).values()].flatMap((uses) => {
    const all = (...fields: readonly string[]): readonly unknown[] =>
      uses.flatMap(({ container }) => fields.flatMap((field) => looseList(container[field])));
    return uses.slice(0, 1).map(({ container, reference }) => ({
      image: looseText(container['image']),
      reference,
      users: [...new Set(uses.flatMap(({ names }) => names))],
      ports: all('ports').map((port) => Number(looseMap(port)['containerPort'])),
      isNeverPulled: all('imagePullPolicy').includes('Never'),
      scripts: uses.flatMap((use) => scriptOf(commandOf(use.container)) ?? []),
      hasOwnCommand: all('command', 'args').length > 0,
      hasHiddenSettings:
        all('envFrom', 'volumeMounts').length > 0 ||
        all('env').some(
          (variable) => 'valueFrom' in looseMap(variable) && /PORT/.test(looseText(looseMap(variable)['name'])),
        ),
      probedPaths: all('startupProbe', 'readinessProbe', 'livenessProbe').map((probe) =>
        looseText(valueAt(probe, ['httpGet', 'path'])),
      ),
    }));
  });
}

function commandOf(container: LooseMap): readonly string[] {
  return [...looseList(container['command']), ...looseList(container['args'])].map(looseText);
}

/** Custom kinds, such as Argo's Rollout, have their pods where a Deployment has them. */
function usesIn(object: KubeObject): readonly Use[] {
  const spec = looseMap(valueAt(object, [...(POD_PATHS.get(object.kind) ?? ['spec', 'template']), 'spec']));
  return [...looseList(spec['containers']), ...looseList(spec['initContainers'])]
    .map(looseMap)
    .flatMap((container, index) => {
      const reference = parseImageReference(looseText(container['image']));
      const names = [container['name'], ...(index === 0 ? [valueAt(object, ['metadata', 'name'])] : [])].map(looseText);
      return reference === undefined ? [] : [{ container, reference, names }];
    });
}
