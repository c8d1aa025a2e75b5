// Replaces what fails only because kubelab has left out another version, such as a shared route to the Services of
// prod.
import type { KubeObject } from '../../api/shared/object/object.ts';
import { listed } from '../../base/text/phrases.ts';
import { type Application, createApplication } from '../../manifests/application/application.ts';
import { objectOfManifest } from '../../manifests/application/manifest-object.ts';
import { nameKey, objectNameOf, titleOf } from '../../manifests/application/object-names.ts';
import { cached } from '../../manifests/project/files/listing.ts';
import { CONFIG_FILE } from '../../manifests/project/project-root.ts';
import { Release } from '../../manifests/project/release.ts';
import { defineWording, type Found } from './finding.ts';
import type { Written } from './trial.ts';

const OF_ABSENCE = ['broken', 'missing-service', 'missing-reference-grant'];

const diagnoses = defineWording({
  notUsed: ({ object, namespaces }: { object: KubeObject; namespaces: readonly string[] }) => ({
    text: `kubelab cannot judge ${titleOf(object)}, because it needs objects in ${listed(namespaces)} that belong to a version that was not used.`,
    advice: `To try that version, set \`prefer\` in ${CONFIG_FILE}`,
  }),
});

export function withoutFailuresOfOtherVersions(written: Written, causes: readonly Found[]): readonly Found[] {
  const { model } = written;
  const joined = cached(() => withOtherVersions(written));
  return causes.map((cause) => {
    const [object] = cause.objects.slice(0, 1).flatMap((name) => model.around.named(name));
    if (object === undefined || !OF_ABSENCE.includes(cause.name)) return cause;
    const namespaces = model.linksOf(object).flatMap(({ state, wants: { namespace } }) => {
      return state === 'whole' || namespace === undefined || namespace === object.metadata.namespace ? [] : [namespace];
    });
    if (namespaces.length === 0 || !isWholeIn(joined(), object, namespaces)) return cause;
    const { places, objects } = cause;
    const words = diagnoses.notUsed({ object, namespaces: [...new Set(namespaces)] });
    return {
      type: 'limit',
      name: 'outside-simulation',
      ...words,
      places,
      objects,
      identity: nameKey(objectNameOf(object)),
    };
  });
}

/** The object has no mistake, and finds all that it needs in these namespaces. */
function isWholeIn(model: Application, object: KubeObject, namespaces: readonly string[]): boolean {
  const links = model.linksOf(object).filter(({ wants }) => namespaces.includes(wants.namespace ?? ''));
  return model.mistakesOf(object).length === 0 && links.every(({ state }) => state === 'whole');
}

/** Only a version with a namespace of its own can run beside the chosen one. */
function withOtherVersions({ request: { project }, release: { namespace }, model }: Written): Application {
  const { objects, scope, unreadable, images, release } = model.around;
  const parts = project.applications.flatMap((each) => (each.reason === 'version' ? each.parts : []));
  const others = new Release(parts, namespace).objects
    .flatMap((manifest) => objectOfManifest(manifest, namespace, release) ?? [])
    .filter(({ metadata }) => model.around.selected(metadata.namespace, {}).length === 0);
  return createApplication({ objects: [...objects, ...others], scope, unreadable, images, release });
}
