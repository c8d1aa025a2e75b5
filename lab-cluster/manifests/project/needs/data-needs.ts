// Finds the Secrets and ConfigMaps that are made elsewhere, with the keys that their users read.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { valueAt } from '../../../api/shared/schema/field-path.ts';
import { settingsOf } from '../../application/container-settings.ts';
import { imageOf } from '../../application/hazards/reading/image-facts.ts';
import { secretMakers } from '../../application/look-up.ts';
import type { Link } from '../../application/model-types.ts';
import { nearMisses } from '../../application/near-miss.ts';
import { dataOf } from '../../application/object-data.ts';
import { hasUnknownValues } from '../../application/sops.ts';
import { dataReferencesOf } from '../../application/references.ts';
import { grouped, type Surroundings } from '../../application/surroundings.ts';
import { type PlacedContainer, type Workload, workloadOf } from '../../application/workload.ts';
import { inventedValue } from './invented-values.ts';
import { keysMadeBy, nameOfMaker, namesakeOf, secretMakerOf } from './makers.ts';
import type { Need, Use } from './need-types.ts';
import { type Absent, type Survey, textsAt } from './survey.ts';

interface WantedKey {
  readonly key: string;
  readonly variable?: string | undefined;
}

const MADE_UP = 'with made-up values';
const PULL_KEY = '.dockerconfigjson';

export function dataNeeds(survey: Survey): readonly Need[] {
  const { around } = survey;
  const isNeeded = (link: Link): boolean =>
    referenceAt({ object: link.from, path: link.path })?.isOptional !== true ||
    secretMakerOf(link.wants, around) !== undefined;
  const generators = survey.workloads
    .flatMap(({ spec }) => spec.containers)
    .filter(({ image }) => image?.includes('kube-webhook-certgen'));
  const isGenerated = ({ name }: Absent): boolean =>
    generators.some(({ args }) => args?.includes(`--secret-name=${name}`));
  const secrets = survey.absent('Secret', isNeeded).filter((absent) => !isGenerated(absent));
  // With the Secret that was meant, the cluster shows the near miss.
  const meant = secrets.map((absent) => ({ ...absent, name: meantSecret(absent, around) }));
  const merged = [...grouped(meant, ({ namespace, name }) => [`${namespace}/${name}`]).values()].map((same) => ({
    ...(same[0] as Absent),
    neededBy: same.flatMap(({ neededBy }) => neededBy),
  }));
  const needs = [...merged, ...survey.absent('ConfigMap', isNeeded)].map((absent) => dataNeed(absent, around));
  return [
    ...needs,
    ...around.objects.filter(hasUnknownValues).map((object) => encryptedNeed(object, survey.namespaceOf(object))),
  ];
}

/** A SOPS file has known keys and unknown values. */
function encryptedNeed(object: KubeObject, namespace: string): Need {
  const { kind, metadata } = object;
  const keys = [...dataOf(object).keys()];
  const value = Object.fromEntries(keys.map((key) => [key, inventedValue(key)]));
  // Its stringData replaces the data of a Secret.
  const edits = kind === 'Secret' ? [{ op: 'set', path: ['stringData'], value } as const] : [];
  const madeFrom = { kind: 'SOPS file', name: metadata.name };
  const standIn = { behaviour: MADE_UP, isInvented: true };
  return {
    kind,
    namespace,
    name: metadata.name,
    keys,
    madeFrom,
    neededBy: [{ object, path: ['sops'], edits }],
    standIn,
  };
}

function meantSecret(absent: Absent, around: Surroundings): string {
  const made = around.index(secretMakers);
  const near = made.has(absent.name) ? [] : nearMisses(absent.name, made.keys());
  return (
    near.find(({ name, likeness }) => likeness === 'typo' && secretMakerOf({ ...absent, name }, around)) ?? absent
  ).name;
}

function dataNeed(absent: Absent, around: Surroundings): Need {
  const { kind, namespace, name, neededBy } = absent;
  const maker = kind === 'Secret' ? secretMakerOf(absent, around) : undefined;
  const made = maker && keysMadeBy(maker);
  const wanted = neededBy.flatMap((use) => keysOf(use, around));
  const all = [...(made?.keys ?? []), ...(made?.isComplete ? [] : wanted.map(({ key }) => key))];
  const keys = [...new Set(all)].filter((key) => /^(?!\.\.|\.$)[-.\w]+$/.test(key));
  const variablesOf = (key: string): readonly string[] =>
    wanted.flatMap((each) => (each.key === key ? (each.variable ?? []) : []));
  const values = Object.fromEntries(keys.map((key) => [key, inventedValue(key, variablesOf(key))]));
  const isTls = keys.includes('tls.crt') && keys.includes('tls.key');
  const type = keys.includes(PULL_KEY) ? 'kubernetes.io/dockerconfigjson' : isTls ? 'kubernetes.io/tls' : 'Opaque';
  const content = kind === 'Secret' ? { type, stringData: values } : { data: values };
  const issued = neededBy.flatMap(({ object: { metadata } }) =>
    Object.entries(metadata.annotations ?? {}).flatMap(([key, issuer]) =>
      /^cert-manager\.io\/(?:cluster-)?issuer$/.test(key)
        ? [{ kind: key.includes('cluster-') ? 'ClusterIssuer' : 'Issuer', name: issuer }]
        : [],
    ),
  );
  return {
    ...absent,
    keys,
    madeFrom: nameOfMaker(maker) ?? issued[0] ?? nameOfMaker(namesakeOf(absent, around)),
    standIn: {
      behaviour: MADE_UP,
      isInvented: neededBy.some((use) => referenceAt(use) !== undefined),
      manifests: [{ apiVersion: 'v1', kind, metadata: { name, namespace }, ...content }],
    },
  };
}

function referenceAt({ object, path }: Use): ReturnType<typeof dataReferencesOf>[number] | undefined {
  const workload = workloadOf(object);
  return workload && dataReferencesOf(workload).find((reference) => reference.path.join() === path.join());
}

function keysOf(use: Use, around: Surroundings): readonly WantedKey[] {
  const { object, path } = use;
  const plain = (keys: readonly string[]): readonly WantedKey[] => keys.map((key) => ({ key }));
  if (path.includes('imagePullSecrets')) return plain([PULL_KEY]);
  if (path.includes('annotations')) return plain([String(path.at(-1)).endsWith('/auth-secret') ? 'auth' : 'ca.crt']);
  const workload = workloadOf(object);
  if (workload === undefined)
    return plain(path.includes('tls') ? ['tls.crt', 'tls.key'] : textsAt(valueAt(object, path.slice(0, -1)), 'key'));
  const keys = (referenceAt(use)?.keys ?? []).map(({ key }) => key);
  const itemOf = (list: string): unknown => valueAt(object, path.slice(0, path.indexOf(list) + 2));
  if (path.includes('env')) return keys.map((key) => ({ key, variable: textsAt(itemOf('env'), 'name')[0] }));
  const placed = workload.containers.find((each) => each.path.every((step, index) => path[index] === step));
  if (placed === undefined)
    return plain(keys.length > 0 ? keys : filesRead(workload, textsAt(itemOf('volumes'), 'name')[0], around));
  const [prefix = ''] = textsAt(itemOf('envFrom'), 'prefix');
  return variablesRead(workload, placed, around).flatMap((variable) =>
    variable.startsWith(prefix) ? [{ key: variable.slice(prefix.length), variable }] : [],
  );
}

/** The unset variables that the manifest expands, and those without which the image does not start. */
function variablesRead(workload: Workload, placed: PlacedContainer, around: Surroundings): readonly string[] {
  const { container } = placed;
  const set = new Set([...settingsOf(workload, placed, around).variables.keys(), ...textsAt(container, 'env.*.name')]);
  const texts = ['command.*', 'args.*', 'env.*.value'].flatMap((path) => textsAt(container, path));
  const ofProbes = ['startup', 'readiness', 'liveness'].flatMap((probe) =>
    textsAt(container, `${probe}Probe.exec.command.*`),
  );
  const references = /(?<=\$\()[A-Z][A-Z\d_]*(?=\))|(?<=\$\{?)[A-Z_]+_(?:USER|USERNAME|PASSWORD|DB|DATABASE)\b/g;
  const read = ([...texts, ...ofProbes].join(' ').match(references) ?? []).filter(
    (name) => !set.has(name) && !name.includes('_SERVICE_'),
  );
  const has = (name: string): boolean => set.has(name) || read.includes(name);
  for (const { when, effect } of imageOf(container, around).traits?.conditions ?? []) {
    const [first = ''] = when.unset;
    const applies =
      effect === 'exit' && (when.set.length === 0 || when.set.some(has)) && Object.keys(when.env).length === 0;
    if (applies && /PASS|USER|EULA|_URL$|KEY/.test(first) && !when.unset.some(has)) read.push(first);
  }
  return read;
}

/** The files of a volume that a mount, a variable, the command line or another file names. */
function filesRead(workload: Workload, volume: string | undefined, around: Surroundings): readonly string[] {
  return workload.containers.flatMap((placed) => {
    const { variables, words, files } = settingsOf(workload, placed, around);
    const texts = [...variables.values(), ...words, ...files.values()].flatMap(({ text, isSecret }) =>
      isSecret ? [] : [text],
    );
    const mounts = (placed.container.volumeMounts ?? []).filter(({ name }) => name === volume);
    return mounts.flatMap(({ subPath, mountPath }) => {
      if (subPath) return [subPath];
      const folder = `${mountPath.replace(/\/$/, '')}/`;
      const named = texts
        .flatMap((text) => text.split(folder).slice(1))
        .flatMap((rest) => /^[-.\w]+(?![-.\w/$*])/.exec(rest)?.[0] ?? []);
      return [
        ...named,
        ...(folder === '/etc/nginx/conf.d/' ? ['default.conf'] : folder === '/etc/nginx/' ? ['nginx.conf'] : []),
      ];
    });
  });
}
