// Sprig's functions for lists. None of them changes its argument.
import { checkListLength } from '../../go-template/limits.ts';
import { defineFunction, failCall, type TemplateFunctions } from '../../go-template/template-function.ts';
import { type GoList, type GoValue, isList, nilIfEmpty, typed } from '../../go-template/values.ts';
import { int64Of, isDeepEqual, itemsOf } from './convert.ts';
import { isEmpty } from './defaults.ts';
import { withMustNames } from './must.ts';

const list = defineFunction(['...any'], (...items) => items);
const append = defineFunction(['any', 'any'], (items, item) =>
  together([itemsOf(items, 'Cannot push on type %s'), [item]]),
);

export const listFunctions: TemplateFunctions = {
  list,
  tuple: list,
  concat: defineFunction(['...any'], (...lists) =>
    nilIfEmpty(together(lists.map((each) => itemsOf(each, 'Cannot concat type %s as list')))),
  ),
  ...withMustNames({
    append,
    push: append,
    prepend: defineFunction(['any', 'any'], (items, item) =>
      together([[item], itemsOf(items, 'Cannot prepend on type %s')]),
    ),
    first: defineFunction(['any'], (items) => itemsOf(items, 'Cannot find first on type %s')[0] ?? null),
    last: defineFunction(['any'], (items) => itemsOf(items, 'Cannot find last on type %s').at(-1) ?? null),
    rest: defineFunction(['any'], (items) => shortened(itemsOf(items, 'Cannot find rest on type %s'), 1, undefined)),
    initial: defineFunction(['any'], (items) => shortened(itemsOf(items, 'Cannot find initial on type %s'), 0, -1)),
    reverse: defineFunction(['any'], (items) => itemsOf(items, 'Cannot find reverse on type %s').toReversed()),
    compact: defineFunction(['any'], (items) =>
      itemsOf(items, 'Cannot compact on type %s').filter((item) => !isEmpty(item)),
    ),
    uniq: defineFunction(['any'], (items) => unique(itemsOf(items, 'Cannot find uniq on type %s'))),
    without: defineFunction(['any', '...any'], (items, ...unwanted) =>
      itemsOf(items, 'Cannot find without on type %s').filter((item) => !has(unwanted, item)),
    ),
    has: defineFunction(
      ['any', 'any'],
      (item, items) => items !== null && has(itemsOf(items, 'Cannot find has on type %s'), item),
    ),
    slice: defineFunction(['any', '...any'], slice),
    chunk: defineFunction(['int', 'any'], (size, items) => chunks(itemsOf(items, 'Cannot chunk type %s'), size)),
  }),
};

function together(lists: readonly (readonly GoValue[])[]): GoList {
  checkListLength(lists.reduce((length, each) => length + each.length, 0));
  return ([] as GoValue[]).concat(...lists);
}

function shortened(items: readonly GoValue[], start: number, end: number | undefined): GoList {
  return items.length === 0 ? nilIfEmpty<GoList>([]) : items.slice(start, end);
}

function has(items: readonly GoValue[], item: GoValue): boolean {
  return items.some((each) => isDeepEqual(each, item));
}

function unique(items: readonly GoValue[]): GoList {
  const scalars = new Set<GoValue>();
  const others: GoValue[] = [];
  return items.filter((item) => {
    if (typeof item !== 'object') return scalars.size < scalars.add(item).size;
    return !has(others, item) && others.push(item) > 0;
  });
}

/** It replaces Go's builtin of this name, so Helm cannot slice a text. */
function slice(value: GoValue, ...bounds: GoValue[]): GoValue {
  const items = itemsOf(value, 'list should be type of slice or array but %s');
  if (items.length === 0) return null;
  const [start = 0, end = items.length] = bounds.map((bound) => Number(int64Of(bound)));
  if (start < 0 || end < start || end > items.length) failCall('reflect.Value.Slice: slice index out of bounds');
  const part: GoList = items.slice(start, end);
  return isList(value) && value.goType !== undefined ? typed(value.goType, part) : part;
}

function chunks(items: readonly GoValue[], size: number): GoList {
  if (size <= 0) failCall('runtime error: makeslice: len out of range');
  const parts = Array.from({ length: Math.ceil(items.length / size) }, (_, index) =>
    items.slice(index * size, (index + 1) * size),
  );
  return typed<GoList>('[][]interface {}', parts);
}
