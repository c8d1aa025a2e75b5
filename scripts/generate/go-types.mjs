// Writes lab-cluster/api/shared/schema/go-types.json: the fields of Kubernetes' Go types. Needed only for a new
// Kubernetes version.
// Usage: node scripts/generate/go-types.mjs FOLDER. For each minor, such as 1.36, FOLDER has a folder with checkouts of
// the repositories below.
import { existsSync, readdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { readGoPackage } from '../lib/go-source.mjs';
import { mergeMinors } from '../lib/merge-minors.mjs';

const outFile = join(dirname(fileURLToPath(import.meta.url)), '../../lab-cluster/api/shared/schema/go-types.json');

/**
 * The packages of all stable API groups. If two packages have a type of the same name, the first one keeps the short
 * name.
 */
const PACKAGES = [
  'k8s.io/api/core/v1',
  'k8s.io/apimachinery/pkg/apis/meta/v1',
  ...[
    'admissionregistration',
    'apps',
    'authentication',
    'authorization',
    'autoscaling',
    'batch',
    'certificates',
    'coordination',
  ].map(v1),
  ...[
    'discovery',
    'events',
    'flowcontrol',
    'networking',
    'node',
    'policy',
    'rbac',
    'resource',
    'scheduling',
    'storage',
  ].map(v1),
  'k8s.io/api/autoscaling/v2',
  'k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1',
  'k8s.io/kube-aggregator/pkg/apis/apiregistration/v1',
  'k8s.io/metrics/pkg/apis/metrics/v1beta1',
  'k8s.io/metrics/pkg/apis/metrics/v1',
  v1('storagemigration'),
];
/** Stable kinds have fields with types of these packages. Their own kinds are left out. */
const REFERENCED = ['k8s.io/api/scheduling/v1alpha3'];

/** Types with a special JSON format. */
const SCALARS = {
  'k8s.io/apimachinery/pkg/api/resource.Quantity': 'Quantity',
  'k8s.io/apimachinery/pkg/util/intstr.IntOrString': 'IntOrString',
  'k8s.io/apimachinery/pkg/runtime.RawExtension': 'any',
  'k8s.io/apimachinery/pkg/runtime.Object': 'any',
  'k8s.io/apimachinery/pkg/apis/meta/v1.Time': 'Time',
  'k8s.io/apimachinery/pkg/apis/meta/v1.MicroTime': 'MicroTime',
  'k8s.io/apimachinery/pkg/apis/meta/v1.FieldsV1': 'any',
  'k8s.io/apimachinery/pkg/apis/meta/v1.Duration': 'string',
  'k8s.io/apimachinery/pkg/types.UID': 'types.UID',
  'k8s.io/apimachinery/pkg/types.NodeName': 'types.NodeName',
  'k8s.io/apimachinery/pkg/types.NamespacedName': 'any',
  'k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1.JSON': 'JSON',
  'k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1.JSONSchemaPropsOrArray': 'JSONSchemaPropsOrArray',
  'k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1.JSONSchemaPropsOrBool': 'JSONSchemaPropsOrBool',
  'k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1.JSONSchemaPropsOrStringArray':
    'JSONSchemaPropsOrStringArray',
};
const PLAIN = new Set(['string', 'bool', 'int32', 'int64', 'float64', 'byte']);

const [folder] = process.argv.slice(2);
if (folder === undefined) throw new Error('usage: node scripts/generate/go-types.mjs FOLDER');
/** The packages of the minor that is being read, and the types that its kinds use. */
let packages;
let reached;
/** A type keeps the name that it had in its first minor. */
const names = new Map();
const minors = readdirSync(folder).sort();
const repositories = [...new Set(PACKAGES.map((path) => path.split('/').slice(0, 2).join('/')))];
const source = `types.go of ${repositories.join(', ')} (Apache-2.0, the Kubernetes authors)`;
writeFileSync(
  outFile,
  `${JSON.stringify({ source, minors, packages: mergeMinors(minors, minors.map(readMinor)) }, null, 1)}\n`,
);
console.log(`${outFile}: ${names.size} types`);

function readMinor(minor) {
  const folderOf = (path) => join(folder, minor, path.replace('k8s.io/', ''));
  const paths = [...PACKAGES, ...REFERENCED].filter((path) => existsSync(folderOf(path)));
  packages = new Map(paths.map((path) => [path, readGoPackage(folderOf(path))]));
  reached = new Set();
  for (const path of PACKAGES)
    for (const name of packages.get(path)?.structs.keys() ?? []) if (isRoot(path, name)) reach(path, name);
  return describePackages();
}

function v1(group) {
  return `k8s.io/api/${group}/v1`;
}

/** Whether a type is an object or options in a request or response. Lists are left out. */
function isRoot(path, name) {
  const { fields } = packages.get(path).structs.get(name);
  return (
    fields.some(({ type }) => /(^|\.)TypeMeta$/.test(type)) &&
    !(name.endsWith('List') && fields.some(({ json }) => json === 'items'))
  );
}

function reach(path, name) {
  const key = `${path}.${name}`;
  const found = packages.get(path);
  if (reached.has(key) || SCALARS[key] !== undefined || found === undefined) return;
  const { fields, underlying } = found.structs.get(name) ?? found.named.get(name) ?? {};
  if (fields === undefined && underlying === undefined) throw new Error(`${key} is not defined in its package`);
  reached.add(key);
  for (const type of fields?.map((field) => field.type) ?? [underlying]) {
    for (const [named] of type.matchAll(/[\w.]+/g)) {
      const [inner, innerName] = resolve(path, named);
      if (inner !== undefined) reach(inner, innerName);
    }
  }
}

/**
 * Returns the import path and name of a type that a file in the package `path` uses. Built-in Go types have no path.
 */
function resolve(path, named) {
  const [first, second] = named.split('.');
  if (second !== undefined) return [packages.get(path).imports.get(first), second];
  return PLAIN.has(first) || first === 'map' ? [undefined, first] : [path, first];
}

/** The name of a type in this project. If an earlier package has a type of the same name, the group is put in front. */
function nameOf(path, name) {
  const key = `${path}.${name}`;
  if (SCALARS[key] !== undefined) return SCALARS[key];
  if (!names.has(key)) names.set(key, newName(path, name, key));
  return names.get(key);
}

function newName(path, name, key) {
  const [group, version] = path.split('/').slice(-2);
  if (version !== 'v1') return `${version}.${name}`;
  const others = [...reached].filter((other) => other.endsWith(`/v1.${name}`) && other !== key);
  return others.length === 0 || path === PACKAGES[0] || path === PACKAGES[1] ? name : `${group}.${name}`;
}

function typeOf(path, type) {
  return type.replaceAll('[]byte', 'bytes').replace(/[\w.]+/g, (named) => {
    const [inner, name] = resolve(path, named);
    return inner === undefined ? name : nameOf(inner, name);
  });
}

function fieldOf(path, { json, type, number, omitEmpty, patchStrategy, patchMergeKey, markers }) {
  const valuesOf = (name) => markers.filter((marker) => marker.name === name).map(({ value }) => value);
  if (json === '') return ['+' + typeOf(path, type), number].filter((part) => part !== undefined).join(' ');
  const isOptional = omitEmpty || valuesOf('optional').length > 0;
  const strategies = (patchStrategy ?? '').split(',');
  const [listType] = valuesOf('listType');
  const flags = [
    strategies.includes('merge') && `merge=${patchMergeKey ?? ''}`,
    strategies.includes('retainKeys') && 'retainKeys',
    strategies.includes('replace') && 'replace',
    listType === 'map' && `keys=${valuesOf('listMapKey').join(',')}`,
    listType === 'set' && 'set',
    // Other lists are atomic by default.
    listType === 'atomic' && type === '[]byte' && 'atomic',
    ...[...valuesOf('mapType'), ...valuesOf('structType')],
    valuesOf('default').length > 0 && `default=${defaultOf(path, valuesOf('default')[0])}`,
    markers.some((marker) => marker.name === 'unionDiscriminator') && 'discriminator',
  ];
  const isRequired = !isOptional || valuesOf('required').length > 0;
  return [`${json}${omitEmpty ? '?' : ''}${isRequired ? '!' : ''}`, number ?? '-', typeOf(path, type), ...flags]
    .filter(Boolean)
    .join(' ');
}

/** The default value as JSON. */
function defaultOf(path, text) {
  const [, constant] = /^ref\((.*)\)$/.exec(text) ?? [];
  return constant === undefined ? text : JSON.stringify(textOf(path, constant));
}

/** The text of a constant, which may refer to another constant. */
function textOf(path, named) {
  const [first, second] = named.split('.');
  const inner = second === undefined ? path : packages.get(path).imports.get(first);
  const { text, same } = packages.get(inner)?.constants.get(second ?? first) ?? {};
  return text ?? (same === undefined ? undefined : textOf(inner, same));
}

function describePackages() {
  const described = {};
  for (const [path, { structs, named, constants }] of packages) {
    const entry = { structs: {}, named: {}, atomic: [], unions: [] };
    for (const [name, { fields, markers }] of [...structs].sort()) {
      if (!reached.has(`${path}.${name}`)) continue;
      const typeName = nameOf(path, name);
      entry.structs[typeName] = fields.map((field) => fieldOf(path, field));
      if (markers.some((marker) => marker.name === 'structType' && marker.value === 'atomic'))
        entry.atomic.push(typeName);
      if (markers.some((marker) => marker.name === 'union')) entry.unions.push(typeName);
    }
    for (const [name, { underlying, markers }] of [...named].sort()) {
      if (!reached.has(`${path}.${name}`)) continue;
      const isEnum = markers.some((marker) => marker.name === 'enum');
      const texts = [...constants].filter(([, { type }]) => type === name).map(([constant]) => textOf(path, constant));
      entry.named[nameOf(path, name)] =
        `${isEnum ? 'enum' : 'type'} ${typeOf(path, underlying)} ${texts.join('|')}`.trimEnd();
    }
    described[path] = entry;
  }
  return described;
}
