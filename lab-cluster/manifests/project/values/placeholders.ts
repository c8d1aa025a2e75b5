// Finds what a pipeline, envsubst or Flux fills in a document, and gives each its value or a stand-in.
import { isScalar } from 'yaml';
import { checkManifest } from '../../../api/check-manifest.ts';
import { resourceByKind } from '../../../clients/kubectl/resources.ts';
import { isTooDense, parseYaml, readDocument, type YamlDocument } from '../../../clients/kubectl/yaml-documents.ts';
import { type FieldPath, pathAt, placeOf } from '../../validation/field-ranges.ts';
import type { Fill, Variables } from '../project-types.ts';
import { filledText } from './fills.ts';
import { standInOfImagePart, standInValue, wordOf } from './stand-in-values.ts';

export type { Variables };

const OF_FLUX = /\$\$(?=\{)|\$\{[A-Za-z_](?:[^{}\n]|\{\w*\}){0,200}\}/g;
/** Also what Flux cannot parse. Models `parseFunc` of its envsubst. */
const ANY_OF_FLUX = /\$\$|\$\{[^}\n]{0,200}\}/g;
const PARSED_BY_FLUX = /^\$(?:\$|\{(?:#\w+\}|\w+[:=,^/#%}]))/;
const FORMS = [
  /\$?\{\{[^{}\n]{1,200}\}\}/,
  /\$\{[A-Za-z_][^{}\n]{0,200}\}|\$\([\w.]{1,80}\)|\$[A-Za-z_]\w+/,
  /#\{[\w.]{1,80}\}#?|__[A-Za-z]\w{0,80}?__|%%?[A-Z_]{3,80}%%?|@[A-Z_]{3,80}@/,
  // A regular expression names a group with `(?<name>`.
  /<(?<!\?P?<)<?[^<>\n"]{1,120}>>?/,
  /\{(?<=: ["']?\{)[A-Z_]{3,80}\}|[{[](?<=image: \S{2,200})[\w-]{1,80}[}\]]/,
  /[xX*TR[](?<=: ["']?.)(?:[xX*]{2,}|ODO\w*|R?EDACTED\]?)(?!\w)/,
  /\b[A-Z_]{0,40}(?:YOUR|REPLACE|CHANGE_?ME|PLACEHOLDER|BASE64)[\w-]*/,
  /\b(?:your|replace|change|base64)[_-][\w-]+/,
  // What `sed` replaces in a host, a namespace or an image.
  /\b(?=[A-Z])(?<=(?:host:|namespace:| -) ["']?)[A-Z_.]{0,40}(?:HOST|DOMAIN|NAMESPACE)[A-Z_.]*/,
  /\b[A-Z](?<=image: \S{1,200})(?:[A-Z\d_]{2,}|[A-Z\d_-]{2,}[A-Z])(?![\w-])/,
];
const OF_PIPELINES = new RegExp(FORMS.map(({ source }) => source).join('|'), 'g');
/** Any text is valid in these fields, and programs have their own uses for such signs. */
const FREE_TEXT =
  /(?:^|\.)(?:annotations|stringData|command|args|httpHeaders|subPathExpr|parameters|validations|sops|key)(?:\.|$)|env\.\d+\.(?:name|value)$/;
/** Custom kinds have templates of their own in many other fields. */
const OF_CUSTOM_KINDS =
  /^metadata\.|^spec\.url$|(?:hostnames?|hosts?|dnsNames|replicas|instances|port|secretName|Refs?(?:\.\d+)?\.name)(?:\.\d+)?$/;
const OF_ENVSUBST = /^\$(?:\{[A-Za-z_]\w*\}|[A-Z_][A-Z\d_]*)$/;
const MAX_PLACEHOLDERS = 2000;

export function mayHavePlaceholder(text: string): boolean {
  return text.includes('${') || text.search(OF_PIPELINES) >= 0;
}

/** `text` is one document. */
export function fillsIn(text: string, variables: Variables): readonly Fill[] {
  const isFlux = variables.filler !== 'pipeline';
  if (isNeverFilled(text)) return [];
  const matches = [...text.matchAll(isFlux ? OF_FLUX : OF_PIPELINES)].slice(0, MAX_PLACEHOLDERS);
  const found = matches.map(({ index: start, 0: name }) => ({
    start,
    end: start + name.length,
    name,
    value: valueOf(name, variables),
  }));
  const known = found.flatMap(({ start, end, value }) => (value === undefined ? [] : [{ start, end, text: value }]));
  if (known.length === found.length || !variables.hasStandIns || isTooDense(text)) return known;
  const masked = filledText(
    text,
    found.map((each) => ({ ...each, text: 'x'.repeat(each.name.length) })),
  );
  const tree = parseYaml(masked);
  const open = found.flatMap(({ start, end, name, value }) => {
    const spot = value === undefined ? spotOf(tree, masked, start, end) : undefined;
    return spot === undefined ? [] : [{ start, end, name, spot }];
  });
  const standIns = open.flatMap(({ start, end, name, spot }) => {
    if (!needsStandIn(tree, spot, name, isFlux)) return [];
    const fallback = /^\$\{\w+:?[-=]([^$]*)\}$/.exec(name)?.[1];
    // A default, or a word without brackets, may be a real password.
    const isPrivate = spot.path[0] === 'data' && !/^(?:<|[$#{]\{)/.test(name);
    const placeholder = isPrivate ? spot.path.join('.') : name.replace(/(?<=^\$\{\w+):?[-=].*/, '}');
    return [{ start, end, text: fallback ?? standInAt(spot, name), placeholder, spot }];
  });
  if (standIns.length === 0) return known;
  // The envsubst that this document needs also fills its variables and arguments. Any text is valid there, so they stay
  // as written.
  const needsEnvsubst = !isFlux && standIns.some(({ start, end }) => OF_ENVSUBST.test(text.slice(start, end)));
  const kept = open
    .filter(({ name, spot }) => needsEnvsubst && OF_ENVSUBST.test(name) && isSetting(spot))
    .map(({ start, end, name }) => ({ start, end, text: name, placeholder: name }));
  const sorted = (fills: readonly Fill[]): readonly Fill[] =>
    [...known, ...kept, ...fills].sort((a, b) => a.start - b.start);
  const invalid = invalidFields(filledText(text, sorted(standIns)));
  const rejected = isFlux ? [] : invalidFields(filledText(text, known));
  return sorted(
    standIns.map(({ spot: { path, before, after }, ...fill }) => {
      const field = path.join('.');
      const isRejected = rejected?.some((each) => `${field}.`.startsWith(`${each}.`)) ?? true;
      // Where no stand-in fits, the field gets its default.
      const isUnfit = before + after === '' && invalid?.includes(field) === true;
      return { ...fill, text: isUnfit ? '' : fill.text, isRejected: isRejected || (!isFlux && !isBuiltIn(tree)) };
    }),
  );
}

function isNeverFilled(text: string): boolean {
  return /^kind: CustomResourceDefinition/m.test(text) || /fluxcd\.io\/substitute: ["']?disabled/.test(text);
}

/**
 * The first use of each variable that Flux empties or cannot parse. With unknown sources, only of those that the
 * document sets itself.
 */
export function emptiedIn(
  text: string,
  { filler, values }: Variables,
): readonly { name: string; isMalformed: boolean; start: number; end: number }[] {
  if (filler === 'pipeline' || !text.includes('${') || isNeverFilled(text)) return [];
  const seen = new Set<string>();
  return [...text.matchAll(ANY_OF_FLUX)]
    .slice(0, MAX_PLACEHOLDERS)
    .flatMap(({ index: start, 0: whole }): ReturnType<typeof emptiedIn> => {
      const name = /^\$\{(\w+)\b(?!:[-=?+]|=)/.exec(whole)?.[1];
      const range = { start, end: start + whole.length };
      if (!PARSED_BY_FLUX.test(whole))
        return seen.size < seen.add(whole).size ? [{ name: whole, isMalformed: true, ...range }] : [];
      if (name === undefined || values.has(name) || seen.size === seen.add(name).size) return [];
      const setting = new RegExp(`\\s${name}=(?!.*\\{${name})|\\bfor ${name} in |name: ${name}\\s+valueFrom:`);
      // No source can define the `${1}` of a script or a regular expression.
      return filler === 'flux' || /^\d/.test(name) || setting.test(text)
        ? [{ name, isMalformed: false, ...range }]
        : [];
    });
}

/** Only the template's own tool can run its conditions, loops and Go's fields. */
export function hasTemplateLogic(text: string): boolean {
  if (!/\{%|\{\{-? *(?:\.(?:Values|Release|Chart)\b|(?:if|range|with|include|template|toYaml) )/.test(text))
    return false;
  return /^ {0,4}name: .*\{\{-? *(?:\.|include )/m.test(text) || !readDocument(text).ok;
}

function valueOf(placeholder: string, variables: Variables): string | undefined {
  const { values, filler } = variables;
  if (placeholder === '$$') return '$';
  if (filler === 'pipeline')
    return values.get(
      /^\$\{(\w+):?[-=?]/.exec(placeholder)?.[1] ?? placeholder.replace(/^(?:\W|__)+|(?:\W|__)+$/g, ''),
    );
  const [, name = '', operator, argument = ''] = /^\$\{(\w+)(:?[-=])?(.*)\}$/.exec(placeholder) ?? [];
  const value = values.get(name);
  if (value === undefined && values.has(name)) return undefined;
  if (operator !== undefined) return value || (argument.startsWith('${') ? valueOf(argument, variables) : argument);
  if (value === undefined && filler === 'flux') variables.unset?.add(name);
  if (value === undefined) return filler === 'flux' ? '' : undefined;
  const [, every, old, replacement = ''] = /^\/(\/?)([^/]+)\/(.*)$/.exec(argument) ?? [];
  if (old !== undefined) return every ? value.replaceAll(old, replacement) : value.replace(old, replacement);
  // Simplified: the other string functions give a stand-in.
  return argument === '' ? value : undefined;
}

interface Spot {
  readonly path: FieldPath;
  /** The rest of the scalar, without its quotes. */
  readonly before: string;
  readonly after: string;
  readonly isPlain: boolean;
}

/** Undefined in a comment or a key. */
function spotOf(tree: YamlDocument, text: string, start: number, end: number): Spot | undefined {
  const { path } = pathAt(tree, start);
  const { node, value } = placeOf(tree, path);
  if (!isScalar(node) || value === undefined || start < value.start || end > value.end) return undefined;
  const [before, after] = [
    text.slice(value.start, start).replace(/^(?:["']|[|>]-?\s+)/, ''),
    text.slice(end, value.end).replace(/["'\s]$/, ''),
  ];
  return { path, before, after, isPlain: node.type === 'PLAIN' };
}

function needsStandIn(
  tree: YamlDocument,
  { path, before, after, isPlain }: Spot,
  name: string,
  isFlux: boolean,
): boolean {
  const field = path.join('.');
  // These signs cannot begin a scalar.
  if (isPlain && before === '' && /^[{%@#]/.test(name)) return true;
  // A password that is not encoded can contain any of these signs.
  if (path[0] === 'data') return tree.get('kind') === 'Secret' && before + after === '' && !/^\$\w*[a-z]/.test(name);
  // `your-app` is a valid name, and `1.0-SNAPSHOT` a valid tag.
  if (/^[a-z*]/.test(name) || FREE_TEXT.test(field)) return false;
  if (/^[A-Z]/.test(name) && before.includes(':')) return /_|TAG|VERSION|PLACEHOLDER/.test(name);
  if (isFlux || isBuiltIn(tree)) return true;
  return OF_CUSTOM_KINDS.test(field) && (path[0] === 'metadata' || !/^(?:\{\{|\$\()/.test(name));
}

/** The value of a variable, or an argument. A text with spaces is a script, which has variables of its own. */
function isSetting({ path, before, after }: Spot): boolean {
  return /\.(?:env\.\d+\.value|(?:command|args)\.\d+)$/.test(path.join('.')) && !/\s/.test(before + after);
}

function standInAt({ path, before, after }: Spot, name: string): string {
  if (path[0] === 'data') return String(standInValue(path, name));
  if (path.at(-1) === 'image') return standInOfImagePart(name, before, after);
  if (FREE_TEXT.test(path.join('.'))) return wordOf(name);
  const whole = String(standInValue(path, name));
  if (before === '' && /^(?:[KMGT]i?|m)$/.test(after)) return after.startsWith('G') ? '1' : '512';
  if (before === '' && (after === '' || /^(?:\/|192\.)/.test(whole)))
    return after === '' ? whole : whole.replace('/24', '');
  return after === '' && before.endsWith('.') && whole.endsWith('.example.com') ? whole : wordOf(name);
}

function isBuiltIn(tree: YamlDocument): boolean {
  return resourceByKind(String(tree.get('apiVersion')), String(tree.get('kind'))) !== undefined;
}

/** Undefined for text that cannot be parsed. */
function invalidFields(text: string): readonly string[] | undefined {
  const read = readDocument(text);
  return read.ok
    ? checkManifest(read.value).flatMap(({ severity, path }) => (severity === 'error' ? [path.join('.')] : []))
    : undefined;
}
