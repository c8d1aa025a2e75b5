// Replacements: each copies the value of one field into fields of other objects.
import { escapedForHtml } from '../../../../api/shared/go/go-values.ts';
import { sortedJson } from '../../values.ts';
import type { Context } from '../context.ts';
import { during, fail, refuse } from '../failure.ts';
import { decode, placed, spotOf } from '../reading/decode.ts';
import { type Folder, inlineSource, readFile } from '../reading/folder.ts';
import {
  type FieldOptions,
  REPLACEMENT,
  type Replacement,
  type ReplacementTarget,
  type Selector,
} from '../reading/kustomization-types.ts';
import { allIdsOf, hasType, type Id, idText, type Resource, type Resources, scopeOf } from '../resources.ts';
import {
  copyOf,
  isNull,
  type Node,
  scalar,
  type Scalar,
  sizeOf,
  type Spot,
  textAt,
  typeOfPlain,
  valueOf,
} from '../tree/nodes.ts';
import { parseDocuments } from '../tree/parse.ts';
import { changeFields, sourceField, stepsOfPath, type TargetSearch } from './field-paths.ts';
import { configuring } from './patches.ts';
import { candidatesFor, idTest, metadataTest } from './selectors.ts';

/** An entry is a replacement, or names a file with one or more. */
export function applyReplacements(folder: Folder, resources: Resources, entry: Replacement): void {
  for (const replacement of configuring('ReplacementTransformer', undefined, () => replacementsOf(folder, entry)))
    during(spotOf(replacement), () => {
      const { source, sourceValue, targets } = replacement;
      if ((source === undefined && sourceValue === undefined) || targets === undefined || targets.length === 0)
        fail('replacements must specify a source and at least one target');
      if (source !== undefined && sourceValue !== undefined)
        fail('value and resource selectors are mutually exclusive');
      const value =
        source === undefined
          ? scalar(sourceValue ?? '', spotOf(replacement, 'sourceValue'), 'untyped')
          : during(spotOf(source), () => valueOfSource(resources, source));
      const key = source === undefined ? 'sourceValue' : source.fieldPath || 'metadata.name';
      for (const target of targets)
        during(spotOf(target), () => copyToTarget(folder.ctx, resources, target, value, key));
    });
}

function replacementsOf(folder: Folder, entry: Replacement): readonly Replacement[] {
  if (!entry.path) return [entry];
  if (entry.source !== undefined || entry.targets !== undefined)
    fail('cannot specify both path and inline replacement');
  const [node] = parseDocuments(readFile(folder, entry.path, spotOf(entry, 'path')), '1.1');
  if (node === undefined || node.form === 'scalar')
    fail(`unsupported replacement type encountered within replacement path: ${isNull(node) ? 'invalid' : 'string'}`);
  return (node.form === 'list' ? node.items : [node]).map((item) => decode(item, REPLACEMENT, 'lenient'));
}

function isSelected(id: Id, selector: Partial<Id>): boolean {
  const { name, namespace } = selector;
  return hasType(id, selector) && (!name || name === id.name) && (!namespace || namespace === scopeOf(id));
}

function valueOfSource(resources: Resources, source: NonNullable<Replacement['source']>): Node {
  const { delimiter = '', index = 0, create = false } = source.options ?? {};
  const described = [
    idText(source),
    source.fieldPath,
    (delimiter || create) && `${delimiter}(${index}), create=${create}`,
  ]
    .filter(Boolean)
    .join(':');
  const candidates = source.name ? resources.named(source.name) : resources.all;
  const [found, second] = candidates.filter((one) => allIdsOf(one).some((id) => isSelected(id, source)));
  if (found === undefined) fail(`nothing selected by ${described}`);
  if (second !== undefined) fail(`multiple matches for selector ${described}`);
  const path = source.fieldPath || 'metadata.name';
  const spot = spotOf(source, 'fieldPath');
  const field = during(
    spot,
    () => sourceField(found.node, stepsOfPath(path)),
    (message) => `error looking up replacement source: ${message}`,
  );
  const isEmpty =
    field?.form === 'map' ? field.fields.size === 0 : field?.form === 'list' ? field.items.length === 0 : isNull(field);
  if (field === undefined || isEmpty)
    fail(`fieldPath \`${path}\` is missing for replacement source ${idText(source)}`, spot);
  if (delimiter === '') return field;
  if (field.form !== 'scalar') fail('delimiter option can only be used with scalar nodes');
  const shown = textAt(found.node, 'kind') === 'Secret' ? 'of the Secret' : field.text;
  return {
    ...field,
    text: field.text.split(delimiter)[index] ?? fail(`options.index ${index} is out of bounds for value ${shown}`),
  };
}

function selectedBy(
  ctx: Context,
  resources: Resources,
  { select, reject = [] }: ReplacementTarget,
): readonly Resource[] {
  if (select === undefined) fail('target must specify resources to select');
  // Since 5.8 the names are regular expressions.
  const testOf = (selector: Selector): ((id: Id) => boolean) =>
    ctx.options.version === '5.7' ? (id) => isSelected(id, selector) : idTest(selector);
  const [isMeant, isMarked] = [testOf(select), metadataTest(select)];
  const rejectedIds = reject
    .filter((one) => one.group || one.version || one.kind || one.name || one.namespace)
    .map(testOf);
  const rejectedMarks = reject.filter((one) => one.labelSelector || one.annotationSelector).map(metadataTest);
  return candidatesFor(resources, select).filter((resource) => {
    const ids = allIdsOf(resource);
    return (
      ids.some(isMeant) &&
      isMarked(resource) &&
      !rejectedIds.some((test) => ids.some(test)) &&
      !rejectedMarks.some((test) => test(resource))
    );
  });
}

function copyToTarget(ctx: Context, resources: Resources, target: ReplacementTarget, value: Node, key: string): void {
  const options = target.options ?? {};
  const paths = target.fieldPaths?.length ? placed(target.fieldPaths) : [['metadata.name', spotOf(target)] as const];
  for (const resource of selectedBy(ctx, resources, target)) {
    for (const [path, entry] of paths) {
      const spot = { ...entry, copied: { key, spot: value.spot } };
      const search: TargetSearch = {
        create: options.create === true ? value.form : undefined,
        spot,
        change: (field) => {
          const changed = withValue(field, value, options, spot);
          ctx.countCopy(sizeOf(changed));
          return changed;
        },
        enter: ctx.options.version === '5.7' ? undefined : (text, steps) => changeInText(text as Scalar, steps, search),
      };
      const problem = `unable to find ${options.create === true ? 'or create ' : ''}field "${path}" in replacement target`;
      const reword = (message: string): string =>
        /^(?:yaml|delimiter|the build)/.test(message) ? message : `${problem}: ${message}`;
      if (during(entry, () => changeFields(resource.node, stepsOfPath(path), search), reword) === 0)
        fail(problem, entry);
    }
    resources.update(resource);
  }
}

/** A scalar keeps its type, and gets only the text. */
function withValue(field: Node, value: Node, { delimiter, index = 0 }: FieldOptions, spot: Spot): Node {
  if (field.form !== 'scalar')
    return delimiter ? fail('delimiter option can only be used with scalar nodes') : copyOf(value, spot);
  let text = value.form === 'scalar' ? value.text : '';
  if (delimiter) {
    const parts = field.text.split(delimiter);
    parts.splice(Math.max(0, index), index < 0 ? 0 : 1, text);
    text = parts.join(delimiter);
  }
  const found = typeOfPlain(text);
  const fits =
    field.type === 'str' ||
    field.type === 'untyped' ||
    found === field.type ||
    (field.type === 'float' && found === 'int');
  // kustomize shows the text, which may come from a Secret.
  if (!fits)
    fail(
      `yaml: cannot decode !!${found} as a !!${field.type}: the replacement does not fit the type of the field`,
      spot,
    );
  return { ...field, text, spot };
}

/** Since 5.8 a path may go on in a text that is JSON or YAML. */
function changeInText(field: Scalar, steps: readonly string[], search: TargetSearch): number {
  const [document] = parseDocuments(inlineSource(field.text, field.spot), '1.2');
  const count = document === undefined ? 0 : changeFields(document, steps, { ...search, enter: undefined });
  if (document === undefined || count === 0) return 0;
  if (!/^\s*[[{]/.test(field.text))
    refuse('a replacement within a text of YAML is not implemented; within JSON it is', search.spot);
  const indentation = field.text.includes('\n') && field.text.includes('  ') ? 2 : 0;
  field.text = escapedForHtml(JSON.stringify(JSON.parse(sortedJson(valueOf(document))), undefined, indentation));
  field.spot = search.spot;
  return count;
}
