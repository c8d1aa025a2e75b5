// Computes the completions at a position of a YAML file, best first: whole objects, fields, or values. Pure.
import { fieldsAt, formAt, typedOf } from '../../../api/field-lookup.ts';
import { describeField } from '../../../api/describe-field.ts';
import type { FieldFacts } from '../../../api/shared/schema/schema-lookup.ts';
import { usualApiVersion } from '../../../clients/kubectl/resources.ts';
import { stringAt } from '../../../clients/kubectl/values.ts';
import type { FieldPath, Range } from '../field-ranges.ts';
import { scalarText } from '../yaml-edits.ts';
import { type Cursor, cursorAt } from './cursor.ts';
import { customSnippet } from './custom-examples.ts';
import { defaultsIn, defaultText } from './defaults.ts';
import { dotted } from './known-objects.ts';
import { kindsWithPods } from '../../application/workload.ts';
import { type Offer, originOf, type Question, typeOffers, valueOffers } from './offers.ts';
import { labelsReference } from './references.ts';
import { type ObjectSnippet, objectSnippets, proposedText } from './snippets.ts';
import { type Surroundings, targetsOf } from './surroundings.ts';
import { usualKeys } from './usual-values.ts';

/** The offers replace the range. */
export interface Completions extends Range {
  readonly offers: readonly Offer[];
}

/** The schema calls these optional, but the server rejects a manifest without them. The pattern matches `Kind:path`. */
const NEEDED = new RegExp(
  [
    ':(?:apiVersion|kind|metadata)$',
    '^CustomResourceDefinition:spec\\.versions\\.schema(?:\\.openAPIV3Schema)?$',
    '^CustomResourceDefinition:(?!.*\\.(?:anyOf|oneOf|allOf|not)\\.).*\\.openAPIV3Schema\\.(?:.*\\.)?type$',
    `^(?:${kindsWithPods.join('|')}|Service|Ingress|PersistentVolume|PersistentVolumeClaim|HorizontalPodAutoscaler):spec$`,
    '^Service:spec\\.ports$',
    '^PersistentVolumeClaim:spec\\.(?:accessModes|resources)$',
    '^PersistentVolume:spec\\.(?:accessModes|capacity)$',
    '^(?:Job|CronJob):.*template\\.spec\\.restartPolicy$',
    '^CronJob:spec\\.jobTemplate\\.spec$',
    '^(?:Deployment|StatefulSet|DaemonSet|ReplicaSet):spec\\.template(?:\\.metadata(?:\\.labels)?)?$',
  ].join('|'),
);

/** The server writes these fields, so they come last. */
const SERVER_FIELD =
  /^status$|metadata\.(?:uid|resourceVersion|generation|creationTimestamp|deletionTimestamp|deletionGracePeriodSeconds|managedFields|selfLink)$/;

/** The API has these fields, but the server rejects them. */
const REFUSED =
  /^JSONSchemaProps\.(?:id|\$\w+|patternProperties|dependencies|additionalItems|definitions|uniqueItems)$/;

export function completionsAt(text: string, offset: number, around: Surroundings): Completions {
  const cursor = cursorAt(text, offset);
  if (cursor === undefined) return { start: offset, end: offset, offers: [] };
  const offers = new Map<string, Offer>();
  for (const offer of offersAt(text, cursor, around)) if (!offers.has(offer.name)) offers.set(offer.name, offer);
  return { ...cursor.word, offers: [...offers.values()] };
}

function offersAt(text: string, cursor: Cursor, around: Surroundings): readonly Offer[] {
  const { object, path, at } = cursor;
  if (cursor.isAlone)
    return [...[...objectSnippets, ...customSnippets(around)].map(snippetOffer), ...headerOffers(cursor)];
  const kind = stringAt(object, 'kind');
  const apiVersion = stringAt(object, 'apiVersion') ?? usualApiVersion(kind ?? '');
  // Other YAML files have keys named `kind`, too.
  const hasOnlyHeader = Object.keys(object).every((key) => ['apiVersion', 'kind', 'metadata', 'spec'].includes(key));
  const isTypeField = at === 'value' && path.length === 1 && (path[0] === 'kind' || path[0] === 'apiVersion');
  if (isTypeField)
    return hasOnlyHeader || apiVersion !== undefined || 'metadata' in object
      ? typeOffers(cursor, around.catalogFor)
      : [];
  if (kind === undefined || apiVersion === undefined) {
    return at === 'key' && path.length === 0 && (apiVersion !== undefined || 'metadata' in object)
      ? headerOffers(cursor)
      : [];
  }
  const question = { text, cursor, type: typedOf({ apiVersion, kind }, around.catalogFor), around };
  if (at === 'key') return keyOffers(question);
  const isBareList = typeof path.at(-1) === 'string' && describeField(question.type, path)?.isList === true;
  return isBareList
    ? valueOffers(question, [...path, 0]).map((offer) => ({ ...offer, insert: `[${offer.insert}]` }))
    : valueOffers(question, path);
}

/** A custom kind with the name of another kind gets its group into the snippet's name. */
function customSnippets({ catalogFor }: Surroundings): readonly ObjectSnippet[] {
  const taken = new Set(objectSnippets.map(({ name }) => name));
  return catalogFor().customKinds.flatMap((kind) => {
    // A hundred bundled kinds would bury the usual ones.
    if (kind.custom?.isPreferred !== true || kind.custom.spec.isBundled === true) return [];
    const name = taken.has(kind.kind) ? `${kind.kind} (${kind.group})` : kind.kind;
    taken.add(name);
    return [{ ...customSnippet(kind, kind.custom), name }];
  });
}

function snippetOffer({ name, purpose, body }: ObjectSnippet): Offer {
  return {
    name,
    type: 'snippet',
    detail: purpose,
    documentation: `\`\`\`yaml\n${proposedText(body)}\`\`\``,
    insert: body,
  };
}

function headerOffers(cursor: Cursor): readonly Offer[] {
  const missing = ['apiVersion', 'kind'].filter((name) => !cursor.siblings.has(name));
  return missing.map((name) => ({
    name,
    type: 'field',
    detail: 'string, required',
    insert: keyText(cursor, name, ' '),
  }));
}

function keyOffers(question: Question): readonly Offer[] {
  const { cursor, type } = question;
  const form = formAt(type, cursor.path);
  if (form === 'map') return entryOffers(question);
  // Directly below the key of a list, an offer begins the first item.
  const dash = form === 'list' ? '- ' : '';
  const path = dash === '' ? cursor.path : [...cursor.path, 0];
  const offers = formAt(type, path) === 'scalar' ? valueOffers(question, path) : fieldOffers(question, path, dash);
  return offers.map((offer) => ({ ...offer, insert: dash + offer.insert }));
}

function fieldOffers({ cursor, type }: Question, path: FieldPath, dash: string): readonly Offer[] {
  const defaults = defaultsIn(type, cursor.object, path);
  // The editor itself indents new lines like the current one, so `below` adds only the difference.
  const below = `\n${' '.repeat(cursor.lead.trimStart().length + dash.length + 2)}`;
  const isInFlow = /[{,]\s*$/.test(cursor.lead);
  const isRequired = ({ name, required }: FieldFacts): boolean =>
    (required && !/[tT]emplate\.metadata$/.test(dotted(path))) ||
    NEEDED.test(`${type.custom === undefined ? type.kind : ''}:${dotted([...path, name])}`);
  const rank = (field: FieldFacts): number =>
    isRequired(field) ? 0 : SERVER_FIELD.test(dotted([...path, field.name])) ? 2 : 1;
  return fieldsAt(type, path)
    .filter((field) => !cursor.siblings.has(field.name) && !REFUSED.test(`${field.owner}.${field.name}`))
    .sort((a, b) => rank(a) - rank(b))
    .map((field) => {
      const fallback = defaults.get(field.name);
      const written = field.description === undefined ? field.name : scalarText(field.name);
      const hasDefault = fallback !== undefined && typeof fallback !== 'object';
      const opening = field.isList ? `${below}- ` : field.hasFields || field.type.startsWith('map[') ? below : ' ';
      return {
        name: field.name,
        type: 'field',
        detail: `${field.type}${isRequired(field) ? ', required' : hasDefault ? `, default ${defaultText(fallback)}` : ''}`,
        documentation: describeField(type, [...path, field.name])?.description ?? '',
        insert: keyText(cursor, written, isInFlow ? ' ' : opening),
      };
    });
}

/** The entries of a map with free keys: labels that exist, with their values, and usual keys. */
function entryOffers({ text, cursor, type, around }: Question): readonly Offer[] {
  const { object, path, siblings, rest } = cursor;
  const reference = labelsReference(object, path);
  const labels = (reference === undefined ? [] : targetsOf(reference, object, text, around)).flatMap(
    (found): Offer[] => {
      const { label = '', value } = found;
      const insert = keyText(cursor, label, ` ${scalarText(String(value))}`);
      return siblings.has(label)
        ? []
        : [
            {
              name: rest.startsWith(':') ? label : `${label}: ${value}`,
              type: 'reference',
              detail: originOf(found),
              insert,
            },
          ];
    },
  );
  const keys = usualKeys(type.kind, dotted(path)).filter((name) => !siblings.has(name));
  return [
    ...labels,
    ...keys.map((name): Offer => ({ name, type: 'field', detail: '', insert: keyText(cursor, name, ' ') })),
  ];
}

/** A key that already has its colon keeps its value. */
function keyText({ rest }: Cursor, name: string, following: string): string {
  return rest.startsWith(':') ? name : `${name}:${following}`;
}
