// Reads admission policies and their bindings from the folder in `staticManifestsDir`. The API can neither show nor
// remove them.
// Models apiserver/pkg/admission/plugin/{manifest,policy/manifest,policy/config}.
import type { PolicyBinding } from '../../../api/admissionregistration/bindings.ts';
import type { AdmissionPolicy } from '../../../api/admissionregistration/policies.ts';
import { STATIC_SUFFIX } from '../../../api/admissionregistration/static-names.ts';
import { kindOf } from '../../../api/registry.ts';
import { printFieldErrors } from '../../../api/shared/errors/field-errors.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { isPlainObject } from '../../../api/shared/object/plain-object.ts';
import { validateObjectMeta } from '../../../api/shared/object/validate-metadata.ts';
import { readYaml } from '../../../api/shared/yaml/yaml-reader.ts';
import { conformToKind } from '../../../api/validate-object.ts';
import { klogLine } from '../running/program-log.ts';
import { fail, type Start } from '../start.ts';

type Fields = Readonly<Record<string, unknown>>;
type Manifest = AdmissionPolicy & PolicyBinding;
type Files = readonly (readonly [path: string, text: string])[];

/** Returns a function for the present objects. Undefined if the configuration has no effect. */
export function readPolicyFolder(
  start: Start,
  plugin: string,
  configuration: Fields | undefined,
): (() => readonly KubeObject[]) | undefined {
  if (configuration === undefined || !plugin.endsWith('AdmissionPolicy') || !start.release.has('ReservedStaticNames'))
    return undefined;
  const refuse = (problem: string): never =>
    fail(`failed to apply admission: couldn't init admission plugin "${plugin}": ${problem}`);
  const { apiVersion, kind, staticManifestsDir: folder, ...unknown } = configuration;
  if (apiVersion !== 'apiserver.config.k8s.io/v1' || kind !== `${plugin}Configuration`)
    refuse(`no kind "${String(kind)}" is registered for version "${String(apiVersion)}"`);
  for (const field of Object.keys(unknown)) refuse(`strict decoding error: unknown field "${field}"`);
  if (typeof folder !== 'string' || folder === '') return undefined;
  if (!start.release.has('ManifestBasedAdmissionControlConfig'))
    refuse(
      'staticManifestsDir: Forbidden: staticManifestsDir requires the ManifestBasedAdmissionControlConfig feature gate to be enabled',
    );
  const invalid = (why: string): never => refuse(`staticManifestsDir: Invalid value: "${folder}": ${why}`);
  if (!folder.startsWith('/')) invalid('must be an absolute file path');
  // Simplified: a server on the user's computer cannot list folders.
  if (start.openLog !== undefined) return undefined;
  const files =
    filesIn(start, folder) ??
    invalid(start.open(folder) ? 'must be a directory' : `unable to read: stat ${folder}: no such file or directory`);
  const first = load(start, plugin, files);
  if (typeof first === 'string')
    fail(
      `failed to apply admission: failed to initialize admission plugin "${plugin}": failed to load static policy manifests from "${folder}": ${first}`,
    );
  let [objects, seen] = [first, files.join()];
  return () => {
    const now = filesIn(start, folder);
    if (now === undefined || now.join() === seen) return objects;
    seen = now.join();
    const next = load(start, plugin, now);
    // After a faulty edit, the last valid policies stay in force.
    if (typeof next !== 'string') objects = next;
    else
      start.container.print(
        klogLine(start.sim, 'E', 'source.go:157', `"reloading manifest config" err=${JSON.stringify(next)}`),
      );
    return objects;
  };
}

function filesIn({ container, open }: Start, folder: string): Files | undefined {
  const mounted = container.mounted(folder);
  const names = mounted?.files.list(mounted.path);
  if (names?.ok !== true) return undefined;
  const paths = names.value
    .filter((name) => /\.(?:ya?ml|json)$/i.test(name))
    .map((name) => `${folder.replace(/\/+$/, '')}/${name}`);
  return paths.sort().map((path) => [path, open(path)?.text() ?? '']);
}

/** Returns the error as a text. The plugin has the name of its kind of policy. */
function load(start: Start, plugin: string, files: Files): readonly Manifest[] | string {
  const objects: Manifest[] = [];
  const paths = new Map<string, string>();
  for (const [path, text] of files) {
    for (const document of text.split(/^---.*$/m).map(readYaml)) {
      const failed = (problem: string): string => `error loading ${path}: ${problem}`;
      if (!document.ok) return failed(`yaml: ${document.problem}`);
      for (const item of itemsOf(document.value)) {
        const object = decode(start, plugin, item);
        if (typeof object === 'string') return failed(object);
        const { name } = object.metadata;
        const earlier = paths.get(`${object.kind} ${name}`);
        const problem =
          earlier === undefined
            ? limitOfFiles(object, path)
            : `duplicate name "${name}" found in file "${path}" (previously seen in "${earlier}")`;
        if (problem !== undefined) return failed(problem);
        paths.set(`${object.kind} ${name}`, path);
        objects.push(object);
      }
    }
  }
  const loose = objects.find(({ kind, spec }) => kind !== plugin && !paths.has(`${plugin} ${spec.policyName}`));
  if (loose === undefined) return objects.sort((left, right) => (left.metadata.name < right.metadata.name ? -1 : 1));
  return `binding "${loose.metadata.name}" references policy "${loose.spec.policyName}" which does not exist in the manifest directory`;
}

function itemsOf(value: unknown): readonly Fields[] {
  if (!isPlainObject(value)) return value === undefined || value === null ? [] : [{}];
  return Array.isArray(value['items']) ? value['items'].flatMap(itemsOf) : [value];
}

function decode({ release }: Start, plugin: string, value: Fields): Manifest | string {
  const { apiVersion, kind: named } = value;
  if (typeof named !== 'string') return "Object 'Kind' is missing in the file";
  const kind = kindOf(String(apiVersion), named);
  if (kind === undefined) return `no kind "${named}" is registered for version "${String(apiVersion)}"`;
  if (!named.startsWith(plugin)) return `unsupported resource type *v1.${named}`;
  const read = conformToKind(kind, { ...value, metadata: value['metadata'] ?? {} }, release);
  if (!read.ok) return read.problem;
  const { object, unknown } = read.value;
  if (unknown.length > 0) return `strict decoding error: ${unknown.join(', ')}`;
  kind.setDefaults?.(object, release);
  // The rules for updates are those for new objects, but allow the reserved names.
  const errors = [
    ...validateObjectMeta(kind, object.metadata),
    ...(kind.validateUpdate?.(object, object, release) ?? []),
  ];
  return errors.length === 0
    ? (object as Manifest)
    : `${named} "${object.metadata.name ?? ''}": ${printFieldErrors(errors)}`;
}

/** Files must work without etcd, so they cannot refer to stored objects. */
function limitOfFiles({ kind, metadata: { name }, spec }: Manifest, path: string): string | undefined {
  if (!name.endsWith(STATIC_SUFFIX))
    return `"${name}" in file "${path}" must have a name ending with "${STATIC_SUFFIX}"`;
  if (spec.paramKind !== undefined) return `${kind} "${name}": spec.paramKind is not supported for static manifests`;
  if (spec.policyName?.endsWith(STATIC_SUFFIX) === false)
    return `binding "${name}": spec.policyName "${spec.policyName}" must end with "${STATIC_SUFFIX}"`;
  return spec.paramRef && `binding "${name}": spec.paramRef is not supported for static manifests`;
}
