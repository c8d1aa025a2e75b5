// Finds what the cluster must already have for an application. A near miss is a mistake of the model, and never a need.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { ImageCatalogue } from '../../../components/node/images/image-catalogue.ts';
import { type Application, createApplication } from '../../application/application.ts';
import { objectOfManifest } from '../../application/manifest-object.ts';
import type { ObjectName } from '../../application/model-types.ts';
import { grouped } from '../../application/surroundings.ts';
import { isNamed } from '../release.ts';
import { dataNeeds } from './data-needs.ts';
import { definitionNeeds, operatorSettingNeeds } from './definition-needs.ts';
import { deviceClaimNeeds } from './device-claim-needs.ts';
import { identityNeeds, namespaceNeeds } from './identity-needs.ts';
import type { Need } from './need-types.ts';
import { nodeNeeds } from './node-needs.ts';
import { routeNeeds } from './route-needs.ts';
import { serviceNeeds } from './service-needs.ts';
import { storageNeeds } from './storage-needs.ts';
import { Survey, type SurveyOptions } from './survey.ts';
import type { Release } from '../../../api/shared/releases/release.ts';

export interface NeedsInput extends SurveyOptions {
  /** As written. */
  readonly manifests: readonly unknown[];
  readonly kubernetes?: Release;
  readonly images?: ImageCatalogue | undefined;
}

const FINDERS = [
  definitionNeeds,
  operatorSettingNeeds,
  storageNeeds,
  routeNeeds,
  dataNeeds,
  identityNeeds,
  serviceNeeds,
  nodeNeeds,
  deviceClaimNeeds,
];

export function needsOf(input: NeedsInput): readonly Need[] {
  return modelWithNeeds(input).needs;
}

/** The model has the objects as the API server would store them, each in its namespace. */
export function modelWithNeeds(input: NeedsInput): {
  readonly application: Application;
  readonly needs: readonly Need[];
} {
  const { manifests, namespace, images } = input;
  const objects: KubeObject[] = [];
  const unreadable: ObjectName[] = [];
  for (const manifest of manifests) {
    const object = objectOfManifest(manifest, namespace, input.kubernetes);
    if (object !== undefined) objects.push(object);
    else if (isNamed(manifest)) unreadable.push({ kind: manifest.kind, name: manifest.metadata.name });
  }
  const application = createApplication({
    objects,
    unreadable,
    scope: 'files',
    release: input.kubernetes,
    ...(images && { images }),
  });
  return { application, needs: needsOfModel(application, input) };
}

/** For a caller that has the model of the files already. */
export function needsOfModel(application: Application, options: SurveyOptions): readonly Need[] {
  const survey = new Survey(application, options);
  const needs = FINDERS.flatMap((find) => find(survey));
  return mergedNeeds([...namespaceNeeds(survey, needs), ...needs]);
}

/** Each need once, with all that use it. */
export function mergedNeeds(needs: readonly Need[]): readonly Need[] {
  const groups = grouped(needs, ({ kind, namespace, name }) => [`${kind}/${namespace}/${name}`]);
  return [...groups.values()].map((same) => ({
    ...(same[0] as Need),
    neededBy: same.flatMap(({ neededBy }) => neededBy),
  }));
}
