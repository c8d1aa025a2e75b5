// Finds the needs that a pipeline or the platform meets: images that no registry has, and the default StorageClass.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { STAND_IN_IMAGES } from '../../../api/shared/object/stand-in.ts';
import { valueAt, type Path } from '../../../api/shared/schema/field-path.ts';
import type { Application } from '../../application/application.ts';
import { imageVolumesOf } from '../../application/hazards/reading/mounts.ts';
import type { FieldEdit } from '../../application/model-types.ts';
import { workloadOf } from '../../application/workload.ts';
import type { Need, Use } from './need-types.ts';
import { mergedNeeds, modelWithNeeds, type NeedsInput } from './needs.ts';
import { classStandIn } from './storage-needs.ts';
import { itemsAt } from '../release.ts';

const IS_DEFAULT = 'storageclass.kubernetes.io/is-default-class';

interface ImageField {
  readonly image: string | undefined;
  readonly path: Path;
  readonly policy: string | undefined;
  readonly policyPath: Path;
}

/** The images of containers and of volumes. */
function imageFieldsOf(object: KubeObject): readonly ImageField[] {
  const workload = workloadOf(object);
  if (workload === undefined) return [];
  return [
    ...workload.containers.map(({ container, path }) => ({
      image: container.image,
      path: [...path, 'image'],
      policy: container.imagePullPolicy,
      policyPath: [...path, 'imagePullPolicy'],
    })),
    ...imageVolumesOf(workload).map(({ source, path }) => ({
      image: source.reference,
      path: [...path, 'reference'],
      policy: source.pullPolicy,
      policyPath: [...path, 'pullPolicy'],
    })),
  ];
}

export function imageNeeds(model: Application): readonly Need[] {
  const { objects, images } = model.around;
  const needs = objects.flatMap((object) =>
    imageFieldsOf(object).flatMap(({ image = '', path, policy, policyPath }): readonly Need[] => {
      const found = images.find(image);
      if (found !== undefined && 'definition' in found && found.definition.project !== undefined) return [];
      const isUnpublished = found !== undefined && 'missing' in found && !['tag', 'withdrawn'].includes(found.missing);
      if (!isUnpublished && policy !== 'Never') return [];
      const isMisspelt = model
        .mistakesOf(object)
        .some(({ repair }) => repair.edits?.some((edit) => edit.path.join() === path.join()));
      const name =
        image
          .toLowerCase()
          .match(/[a-z\d]+/g)
          ?.join('-') ?? 'image';
      const edits: FieldEdit[] = [{ op: 'set', path: policyPath, value: 'IfNotPresent' }];
      if (isUnpublished) edits.push({ op: 'set', path, value: `${STAND_IN_IMAGES}/${name}:1` });
      return isMisspelt ? [] : [{ kind: 'image', name: image, neededBy: [{ object, path, edits }], standIn: {} }];
    }),
  );
  return mergedNeeds(needs);
}

/** The stand-in is only for a cluster without a default class. */
export function defaultClassNeeds({ around }: Application): readonly Need[] {
  const claims: readonly Use[] = [
    ...around.ofKind('PersistentVolumeClaim').map((object) => ({ object, path: ['spec'] })),
    ...around.ofKind('StatefulSet').flatMap((object) =>
      itemsAt(object, ['spec', 'volumeClaimTemplates']).map((_, index) => ({
        object,
        path: ['spec', 'volumeClaimTemplates', index, 'spec'],
      })),
    ),
  ];
  const neededBy = claims.filter(({ object, path }) =>
    ['storageClassName', 'volumeName'].every((field) => valueAt(object, [...path, field]) === undefined),
  );
  if (
    neededBy.length === 0 ||
    around.ofKind('StorageClass').some(({ metadata }) => metadata.annotations?.[IS_DEFAULT] === 'true')
  )
    return [];
  return [
    { kind: 'StorageClass', name: '', neededBy, standIn: classStandIn('default-disks', { [IS_DEFAULT]: 'true' }) },
  ];
}

/**
 * A program that can't start on a cloud's disk may well start on the folders of kind or minikube, and no file says
 * which the user has. The warning about it is then an open question, and the run gets folders, so that it can test the
 * rest.
 */
export function withKinderDisks(needs: readonly Need[], model: Application): readonly Need[] {
  const isUndecided = ({ kind, name }: Need): boolean =>
    kind === 'StorageClass' && (name === '' || name === 'standard');
  const hasWarning = (object: KubeObject): boolean => model.mistakesOf(object).some(({ restsOnDisk }) => restsOnDisk);
  if (!needs.some(isUndecided) || !model.around.objects.some(hasWarning)) return needs;
  return needs.map((need) => {
    if (!isUndecided(need)) return need;
    const standIn =
      need.name === '' ? classStandIn('default-local', { [IS_DEFAULT]: 'true' }) : classStandIn(need.name);
    return { ...need, standIn: { ...standIn, isKinder: true } };
  });
}

/** All needs of manifests that come without their repository. */
export function needsAlone(input: NeedsInput): readonly Need[] {
  const { application, needs } = modelWithNeeds(input);
  return [...needs, ...defaultClassNeeds(application), ...imageNeeds(application)];
}
