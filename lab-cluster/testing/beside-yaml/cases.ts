// Turns a manifest into questions for an editor: hidden keys and values to complete, and typical mistakes to find.
import { isMap, isScalar, isSeq } from 'yaml';
import { keyText, parseYaml } from '../../clients/kubectl/yaml-documents.ts';
import { dotted } from '../../manifests/validation/assist/known-objects.ts';
import { type FieldPath, type Range, rangeOf } from '../../manifests/validation/field-ranges.ts';
import type { OpenApi } from './openapi.ts';

/** An entry of a map in block style. */
interface Entry {
  readonly path: FieldPath;
  readonly key: Range;
  readonly value: Range;
  /** The text of a value that is a single word. */
  readonly word: string | undefined;
}

export interface Hidden {
  readonly what: 'keys' | 'enumerated values' | 'names and labels' | 'images';
  readonly path: FieldPath;
  readonly text: string;
  readonly offset: number;
  readonly expected: string;
}

export interface Mistake {
  readonly what: string;
  readonly text: string;
}

function entriesOf(node: unknown, path: FieldPath): readonly Entry[] {
  if (isSeq(node)) return node.items.flatMap((item, index) => entriesOf(item, [...path, index]));
  if (!isMap(node) || node.flow === true) return [];
  return node.items.flatMap((pair) => {
    const [key, value, below] = [rangeOf(pair.key), rangeOf(pair.value), [...path, keyText(pair) ?? '']];
    const word = isScalar(pair.value) && /^\S+$/.test(pair.value.source ?? '') ? pair.value.source : undefined;
    return key === undefined || value === undefined
      ? []
      : [{ path: below, key, value, word }, ...entriesOf(pair.value, below)];
  });
}

function replaced(text: string, { start, end }: Range, inserted: string): string {
  return text.slice(0, start) + inserted + text.slice(end);
}

function wholeEntry(text: string, { key, value }: Entry): Range {
  return { start: key.start, end: text.slice(0, value.end).trimEnd().length };
}

const ENUMERATED =
  /(?:^kind|^apiVersion|Policy|\.protocol|\.type|\.operator|\.effect|\.scheme|\.pathType|Mode|\.sessionAffinity|\.kind)$/;
const NAMING =
  /(?:Ref|configMap|volumeMounts|service|subjects|imagePullSecrets)\.name$|KeyRef\.key$|(?:secret|claim|serviceAccount|Class|service)Name$|\.targetPort$|port\.number$|\.matchLabels\.|^spec\.selector\./;

/**
 * Each key of a typed map is hidden with its value, except for its first letter. Values are hidden only where an editor
 * could know them.
 */
export function hiddenParts(text: string, type: string, api: OpenApi): readonly Hidden[] {
  return entriesOf(parseYaml(text).contents, []).flatMap((entry): Hidden[] => {
    const { path, key, value, word } = entry;
    const name = String(path.at(-1));
    const isField = api.schemaAt(type, path.slice(0, -1))?.properties?.[name] !== undefined;
    const asKey = {
      what: 'keys',
      path,
      text: replaced(text, wholeEntry(text, entry), name.charAt(0)),
      offset: key.start + 1,
      expected: name,
    } as const;
    const field = dotted(path);
    const isEnumerated = isField && ENUMERATED.test(field) && !/^\d/.test(word ?? '');
    const what =
      name === 'image' && isField
        ? 'images'
        : isEnumerated
          ? 'enumerated values'
          : NAMING.test(field)
            ? 'names and labels'
            : undefined;
    const asValue: Hidden[] =
      what && word ? [{ what, path, text: replaced(text, value, ''), offset: value.start, expected: word }] : [];
    return [...(isField ? [asKey] : []), ...asValue];
  });
}

type Seed = readonly [what: string, field: RegExp, change: (text: string, entry: Entry) => string];

const setTo = (word: string) => (text: string, entry: Entry) => replaced(text, entry.value, word);

/** The API server rejects each of these, whatever else the manifest says. */
const SEEDS: readonly Seed[] = [
  [
    'misspelt key',
    /^(?:spec\.\w{5,}|data|rules|subjects)$/,
    (text, { key }) => replaced(text, { start: key.start + 2, end: key.start + 3 }, ''),
  ],
  ['number for a text', /\.env\.value$|^metadata\.labels\./, setTo('8080')],
  ['text for a number', /^spec\.replicas$|\.containerPort$|^spec\.ports\.port$/, setTo('"80"')],
  [
    'required field missing',
    /\.containers\.name$|^spec\.ports\.port$|^roleRef\.name$/,
    (text, entry) => replaced(text, wholeEntry(text, entry), ''),
  ],
  [
    'dash of a list missing',
    /\.containers\.\w+$/,
    (text, { key }) => text.slice(0, key.start).replace(/- $/, '  ') + text.slice(key.start),
  ],
  ['wrong apiVersion', /^apiVersion$/, setTo('extensions/v1beta1')],
  [
    'wrong case of an enumerated value',
    /\.(?:imagePullPolicy|protocol|restartPolicy|pathType)$/,
    (text, entry) => setTo(entry.word?.toLowerCase() ?? 'x')(text, entry),
  ],
  ['invalid name', /\.containers\.name$|^spec\.ports\.name$/, setTo('My_App')],
  ['selector does not match the template', /^Workload:spec\.selector\.matchLabels\./, setTo('something-else')],
  ['invalid quantity', /\.resources\.\w+\.(?:memory|storage)$/, setTo('128MB')],
  ['port out of range', /\.containerPort$|^spec\.ports\.port$/, setTo('80800')],
  ['mount without a volume', /^(?:Pod|Deployment|DaemonSet):.*\.volumeMounts\.name$/, setTo('no-such-volume')],
];

/** One text for each mistake that fits the manifest. */
export function mistakesIn(text: string, kind: string): readonly Mistake[] {
  const entries = entriesOf(parseYaml(text).contents, []);
  const prefixes = ['', `${kind}:`, ...(/^(?:Deployment|\w+Set)$/.test(kind) ? ['Workload:'] : [])];
  return SEEDS.flatMap(([what, field, change]) => {
    const entry = entries.find(({ path }) => prefixes.some((prefix) => field.test(prefix + dotted(path))));
    const changed = entry === undefined ? text : change(text, entry);
    return changed === text ? [] : [{ what, text: changed }];
  });
}
