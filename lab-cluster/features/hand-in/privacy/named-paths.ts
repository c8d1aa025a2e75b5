// Finds the paths that a kustomization, a Dockerfile, a chart or a command line takes as input. A key or a destination
// is no input. Pure.
import { isPlainObject } from '../../../api/shared/object/plain-object.ts';
import { outlineOf } from '../../../manifests/project/images/dockerfile-outline.ts';
import { parseAllDocuments } from 'yaml';

/** The fields of a kustomization or of a builtin plugin that name files, in lower case. */
const PATH_FIELD =
  /^(?:resources|bases|components|crds|configurations|generators|transformers|validators|patchesstrategicmerge|files|envs?|paths?|targetfilepath|valuesfile|additionalvaluesfiles|charthome)$/;
/** The fields whose entries have paths of their own. */
const NESTED_FIELD =
  /^(?:(?:configmap|secret)generator|patches|patchesjson6902|replacements|openapi|helmcharts|helmglobals)$/;
const INPUT_FLAG =
  /\s(-[fk]|--(?:filename|kustomize|values|set-file|patch-file|from-file|from-env-file|cert|key))[ =]((?:"[^"]*"|'[^']*'|\S)+)/g;
const FILES_CALL = /\.Files\b(?:\.\w+\s+["`]([^"`]+)["`])?/g;
const MOUNT_FIELD = /\b(?:mountPath|subPath)\\?["']?:[ \t]*\\?["']?[\w./-]+/g;

export function kustomizeInputs(text: string): readonly string[] {
  try {
    return parseAllDocuments(text, { merge: true, uniqueKeys: false }).flatMap((document) => pathsIn(document.toJS()));
  } catch {
    // Kustomize rejects such a file before it reads any other.
    return [];
  }
}

/** The sources of COPY, ADD and bind mounts. They may have wildcards. */
export function dockerfileInputs(given: string): readonly string[] {
  const text = given.replace(/^[ \t]*#.*\n/gm, '').replace(/\\\s*\n/g, ' ');
  const mounts = valuesOf(/^[ \t]*RUN((?:[ \t]+--\S+)+)/gim, text).flatMap((flags) =>
    valuesOf(/--mount=(\S+)/g, flags),
  );
  const binds = mounts.map(withoutQuotes).filter((mount) => !/(?:^|,)(?:from=|type=(?!bind))/.test(mount));
  const sources = [
    ...outlineOf(text).sources,
    ...binds.flatMap((mount) => valuesOf(/(?:^|,)(?:source|src)=([^,]+)/g, mount)),
  ];
  const settings = valuesOf(/^[ \t]*(?:ARG|ENV)[ \t](.*)/gim, text).flatMap((line) => [
    ...line.matchAll(/(\w+)[= ](\S+)/g),
  ]);
  const variables = new Map(settings.map(([, name, value = '']) => [name, withoutQuotes(value)]));
  const valueOf = (_: string, name: string, fallback = ''): string => variables.get(name) ?? fallback;
  return sources.map((source) => source.replace(/\$\{?(\w+)(?::?-([^}]*))?\}?/g, valueOf).replace(/^\/+/, ''));
}

/**
 * The patterns that templates pass to `.Files`. If a template computes one, any text in an action or in the values
 * could be it.
 */
export function chartInputs(templates: readonly string[], values: readonly string[]): readonly string[] {
  const actions = templates.flatMap((text) => valuesOf(/\{\{((?:(?!\{\{).)*?)\}\}/gs, text));
  const patterns = actions.flatMap((action) => valuesOf(FILES_CALL, action));
  if (!patterns.includes('')) return patterns;
  const readsMount = actions.some((action) => /\.Files\b.*(?:mountPath|subPath)/s.test(action));
  return [...actions, ...(readsMount ? values : values.map(withoutMounts))].flatMap(wordsOf);
}

/** The files after the flags of a kubectl or helm command. */
export function flagInputs(command: string): readonly string[] {
  return [...command.matchAll(INPUT_FLAG)].flatMap(([, flag, value = '']) => {
    const items = withoutQuotes(value).split(',');
    return flag === '--from-file' || flag === '--set-file' ? items.map(withoutKey) : items;
  });
}

export function withoutInputFlags(command: string): string {
  return command.replace(INPUT_FLAG, ' ');
}

/** A mount names a path in a container. */
export function withoutMounts(text: string): string {
  return text.replace(MOUNT_FIELD, '');
}

/** Everything in a YAML text or a script that could be a path. Comments don't count, and a path may have spaces. */
export function wordsOf(text: string): readonly string[] {
  const code = text.replace(/(?:^|\s)#.*$/gm, '');
  const plain = code.split(/[\s"'`,;=()[\]<>|&]+/);
  const quoted = [...valuesOf(/"([^"\n]+)"/g, code), ...valuesOf(/'([^'\n]+)'/g, code)];
  const items = valuesOf(/^[ \t]*- +(.+)$/gm, code);
  return [...plain, ...[...quoted, ...items].map((word) => withoutKey(word.trim()))].filter((word) => word !== '');
}

export function valuesOf(pattern: RegExp, text: string): readonly string[] {
  return Array.from(text.matchAll(pattern), ([, value = '']) => value);
}

export function withoutQuotes(word: string): string {
  return word.replace(/["']/g, '');
}

function pathsIn(value: unknown): readonly string[] {
  if (Array.isArray(value)) return value.flatMap(pathsIn);
  if (!isPlainObject(value)) return [];
  return Object.entries(value).flatMap(([name, content]) => {
    const field = name.toLowerCase();
    if (NESTED_FIELD.test(field)) return pathsIn(content);
    const texts = PATH_FIELD.test(field) ? [content].flat().filter((item) => typeof item === 'string') : [];
    if (field === 'files') return texts.map(withoutKey);
    // A plugin can stand in place of its path.
    return texts.flatMap((text) => (/\bapiVersion["']?:/.test(text) ? kustomizeInputs(text) : text));
  });
}

/** In `key=path`, the key is only the name in the ConfigMap or Secret. */
function withoutKey(source: string): string {
  return source.replace(/^[^=]*=/, '');
}
