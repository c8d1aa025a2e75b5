// The settings of one source of an Application, as Argo CD's repository server sees them.
import { isMap, stringAt, valueAt } from '../../../clients/kubectl/values.ts';
import { readDocument } from '../../../clients/kubectl/yaml-documents.ts';
import type { FieldPath } from '../../validation/field-ranges.ts';
import { kustomizationIn } from '../../sources/source-of.ts';
import type { Reading } from '../applications/reading.ts';
import type { UnmodelledOption } from '../delivery/delivery-types.ts';
import { merged } from './application-sets.ts';
import { Declared } from './declared.ts';

export interface Target {
  readonly object: Declared;
  /** The path of the source in the object. */
  readonly source: FieldPath;
  readonly folder: string;
  readonly namespace: string | undefined;
}

/** The fields that are modelled, or that change no object. */
const KNOWN_FIELDS = {
  helm: `valueFiles parameters releaseName values valuesObject version passCredentials ignoreMissingValueFiles skipCrds skipTests
    skipSchemaValidation namespace`,
  kustomize: `namePrefix nameSuffix images commonLabels commonAnnotations version forceCommonLabels forceCommonAnnotations namespace
    replicas patches components ignoreMissingComponents labelWithoutSelector labelIncludeTemplates`,
  directory: 'recurse include exclude jsonnet',
};

/** Two files in the folder override the source. Argo CD's image updater writes the second one. */
export function withOverrides({ files }: Reading, target: Target): Target {
  const { object, source, folder } = target;
  const texts = ['', `-${object.name}`].flatMap((suffix) => files.text(`${folder}/.argocd-source${suffix}.yaml`) ?? []);
  if (texts.length === 0) return target;
  const own = object.at(...source);
  const patched = texts.reduce((base, text) => merged(base, valueAt(readDocument(text), ['value'])), own);
  const spec = {
    source: patched,
    sources: object.list('spec', 'sources').map((each) => (each === own ? patched : each)),
  };
  return { ...target, object: new Declared(merged(object.value, { spec }), object.file, object.generator) };
}

/** Settings for kustomize win over a Chart.yaml. */
export function typeOf({ files }: Reading, { object, source, folder }: Target): keyof typeof KNOWN_FIELDS {
  if (object.text(...source, 'chart') !== undefined) return 'helm';
  const isOverlay = kustomizationIn(folder, files) !== undefined;
  if (isOverlay && object.fieldsAt(...source, 'kustomize').length > 0) return 'kustomize';
  return files.text(`${folder}/Chart.yaml`) !== undefined ? 'helm' : isOverlay ? 'kustomize' : 'directory';
}

export function unmodelledSettings(reading: Reading, target: Target): readonly UnmodelledOption[] {
  const { object, source, namespace } = target;
  const type = typeOf(reading, target);
  const isUnmodelled = (field: string): boolean => {
    const text = JSON.stringify(object.at(...source, type, field));
    return (
      (field === 'namespace' && type === 'helm' && object.text(...source, type, field) !== namespace) ||
      (field === 'valueFiles' && /[*?]/.test(text)) ||
      (field === 'parameters' &&
        object.list(...source, type, field).some((entry) => forcedName(entry)?.includes('['))) ||
      (/^(?:valueFiles|parameters|images|commonLabels)$/.test(field) && /\$\{?ARGOCD_/.test(text))
    );
  };
  // Argo CD would read the folder as that other type, which mostly fails.
  const misfits = Object.keys(KNOWN_FIELDS).filter(
    (other) => other !== type && object.fieldsAt(...source, other).length > 0,
  );
  return [
    ...misfits.map((other) => object.option(...source, other)),
    ...object.unknownOptions([...source, type], KNOWN_FIELDS[type]),
    ...object
      .fieldsAt(...source, type)
      .flatMap((field) => (isUnmodelled(field) ? [object.option(...source, type, field)] : [])),
  ];
}

/** The name of a parameter that only `forceString` keeps a string. */
export function forcedName(parameter: unknown): string | undefined {
  const isForced = isMap(parameter) && parameter['forceString'] === true;
  return isForced && /^(?:true|false|null|[-+]?\d+)$/i.test(stringAt(parameter, 'value') ?? '')
    ? stringAt(parameter, 'name')
    : undefined;
}
