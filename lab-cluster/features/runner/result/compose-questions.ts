// Asks about the variables that the compose file sets and the source code needs, but a manifest lacks.
import { listed } from '../../../base/text/phrases.ts';
import { safe } from '../../../base/text/repair-harm.ts';
import type { ComposedService, ImageDefinition } from '../../../components/node/images/image-definition.ts';
import { settingsOf } from '../../../manifests/application/container-settings.ts';
import { objectNameOf, titleOf } from '../../../manifests/application/object-names.ts';
import type { Surroundings } from '../../../manifests/application/surroundings.ts';
import { type PlacedContainer, type Workload, workloadOf } from '../../../manifests/application/workload.ts';
import { isAccepted } from '../../../manifests/project/accepted.ts';
import { type FileQuestion, idOf, type QuestionedFiles } from './file-question.ts';

type Difference = Pick<FileQuestion, 'because' | 'advice' | 'field' | 'parts'>;

interface Composed {
  readonly workload: Workload;
  readonly placed: PlacedContainer;
  readonly image: Pick<ImageDefinition, 'env'>;
  readonly service: ComposedService;
}

const NAME = 'differs-from-compose';

export function composeQuestions({ model: { around }, release, ignored }: QuestionedFiles): readonly FileQuestion[] {
  return composedContainers(around).flatMap((composed) => {
    const object = objectNameOf(composed.workload.object);
    return missingVariables(composed, around)
      .filter(({ field }) => !isAccepted({ name: NAME, object, field }, { release, ignored }))
      .map(
        (difference): FileQuestion => ({
          ...difference,
          type: 'disagreement',
          id: idOf(NAME, object, difference.field),
          name: NAME,
          what: `${titleOf(object)} may fail`,
          places: [release.placeOf(object, difference.field) ?? []].flat(),
          objects: [object],
        }),
      );
  });
}

/** A container with a command of its own may run another program of the image. */
function composedContainers(around: Surroundings): readonly Composed[] {
  const workloads = around.objects.flatMap((object) => workloadOf(object) ?? []);
  return workloads.flatMap((workload) =>
    workload.containers.flatMap((placed) => {
      const found = around.images.find(placed.container.image ?? '');
      const image = found !== undefined && 'definition' in found ? found.definition : undefined;
      const service = image?.project?.composed;
      if (
        image === undefined ||
        service === undefined ||
        (placed.container.command ?? placed.container.args) !== undefined
      )
        return [];
      return [{ workload, placed, image, service }];
    }),
  );
}

function missingVariables({ workload, placed, image, service }: Composed, around: Surroundings): readonly Difference[] {
  const { variables, hasAllVariables } = settingsOf(workload, placed, around);
  const { env = [], envFrom = [] } = placed.container;
  if (!hasAllVariables && envFrom.length > 0) return [];
  const set = new Set([...variables.keys(), ...env.map(({ name }) => name), ...Object.keys(image.env)]);
  const missing = service.variables.filter(({ name }) => !set.has(name));
  const [first] = missing;
  if (first === undefined) return [];
  const names = missing.map(({ name }) => name);
  const because = `its code reads ${listed(names)}, which ${service.file}:${first.line} sets but container ${placed.container.name} doesn't`;
  return [
    { because, advice: safe(`Set ${listed(names)} under env`).text, field: [...placed.path, 'env'], parts: names },
  ];
}
