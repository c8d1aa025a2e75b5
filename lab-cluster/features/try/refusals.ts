// Reports what helm or kubectl would not install, although the API server accepts each object.
import type { KubeObject, ObjectMeta } from '../../api/shared/object/object.ts';
import type { Path } from '../../api/shared/schema/field-path.ts';
import { objectNameOf } from '../../manifests/application/object-names.ts';
import { isAccepted } from '../../manifests/project/accepted.ts';
import { type Installer, isChart } from '../../manifests/project/installer.ts';
import { isClusterWide } from '../../manifests/project/needs/definition-needs.ts';
import { isNamed, type ReleasePart } from '../../manifests/project/release.ts';
import { entryFileOf } from '../../manifests/sources/source-of.ts';
import { defineWording, type Found } from './finding.ts';
import { identityOf, isDelivered, linesOfField, type Written } from './trial.ts';

const diagnoses = defineWording({
  releaseNotStored: ({ problem }: { problem: string }) => ({
    text: `helm install fails, because it cannot store the release: ${problem}`,
  }),
  foreignObject: ({ object, isNamespace }: { object: KubeObject; isNamespace: boolean }) => ({
    text: `${object.kind} ${object.metadata.name} makes helm install fail: every cluster already has it, and it does not belong to the release.`,
    advice: isNamespace ? 'Choose another namespace with -n' : 'Give it another name',
  }),
  refusedByTool: ({
    kind,
    metadata,
    isHelm,
    message,
  }: {
    kind: string;
    metadata: ObjectMeta;
    isHelm: boolean;
    message: string;
  }) => {
    const [command, advice] = isHelm
      ? (['helm install', 'Correct it: Helm 4 uses server-side apply, which is stricter than Helm 3'] as const)
      : (['kubectl apply', `Use kubectl ${metadata.name ? 'apply --server-side' : 'create'} for it`] as const);
    return {
      text: `${kind} ${metadata.name || metadata.generateName} makes ${command} fail: ${metadata.name ? message : 'it has generateName instead of a name.'}`,
      advice,
    };
  },
  nameTaken: ({ object }: { object: KubeObject }) => ({
    text: `${object.kind} ${object.metadata.name} was not applied, because the simulated cluster needs its own object of that name.`,
  }),
});

/** Call it before the cluster has stand-ins, which helm would take for foreign objects. */
export function chartRefusals(written: Written, installer: Installer): readonly Found[] {
  const causes: Found[] = [];
  for (const part of written.release.parts) {
    const { source, manifests } = part;
    if (!isChart(source) || isDelivered(written, part)) continue;
    const problem = installer.releaseProblem(source);
    if (problem !== undefined) {
      const places = [{ file: written.request.showPath(entryFileOf(source.rendered.source, source.files)), line: 1 }];
      causes.push(
        ...rejection(written, [], { type: 'mistake', ...diagnoses.releaseNotStored({ problem }), places, objects: [] }),
      );
    }
    for (const object of manifests.filter(isNamed))
      if (isInDefault(written, object) && installer.isForeign(source, object))
        causes.push(...foreignObject(written, object));
  }
  return causes;
}

/** Elsewhere, an existing object belongs to an add-on that the user's cluster may lack. */
function isInDefault({ release, model }: Written, object: KubeObject): boolean {
  const { name, namespace } = object.metadata;
  if (object.kind === 'Namespace') return name === 'default';
  return !isClusterWide(object, model.around) && (namespace || release.namespace) === 'default';
}

function foreignObject(written: Written, object: KubeObject): readonly Found[] {
  // Such a chart is usually meant for a namespace of its own, which the user has not named.
  const isNamespace = object.kind === 'Namespace';
  return rejection(written, [], {
    type: isNamespace ? 'warning' : 'mistake',
    question: 'predicted-failure',
    ...diagnoses.foreignObject({ object, isNamespace }),
    places: linesOfField(written, object, []),
    objects: [objectNameOf(object)],
  });
}

/**
 * For an object that `kubectl create` has stored. It is a warning, because the files do not say which command or Helm
 * installs them.
 */
export function toolRefusal(
  written: Written,
  { source, path, manifests }: ReleasePart,
  object: { readonly written: KubeObject; readonly stored: KubeObject },
  { message, field }: { readonly message: string; readonly field: Path },
): readonly Found[] {
  const { release, request } = written;
  const { kind, metadata } = object.written;
  const asWritten = manifests.find((each) => identityOf(each, release) === identityOf(object.written, release));
  const place = metadata.name
    ? release.placeOf(objectNameOf(object.written), field)
    : release.placeOfUnnamed(path, asWritten);
  const isHelm = isChart(source);
  return rejection(written, field, {
    type: 'warning',
    question: 'predicted-failure',
    ...diagnoses.refusedByTool({ kind, metadata, isHelm, message }),
    places: place === undefined ? [] : [{ file: request.showPath(place.path), line: place.line }],
    objects: [objectNameOf(object.stored)],
  });
}

export function takenName(written: Written, object: KubeObject): Found {
  const places = linesOfField(written, object, []);
  return {
    type: 'warning',
    name: 'outside-simulation',
    ...diagnoses.nameTaken({ object }),
    identity: 'name-taken',
    places,
    objects: [objectNameOf(object)],
  };
}

function rejection(
  { release, request: { ignored } }: Written,
  field: Path,
  cause: Omit<Found, 'name'>,
): readonly Found[] {
  const name = 'rejected';
  return isAccepted({ name, object: cause.objects[0], field }, { release, ignored }) ? [] : [{ ...cause, name }];
}
