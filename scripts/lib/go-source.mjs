// Reads the type definitions of a Go package: structs with their tags and markers, and named types with their
// constants.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

/**
 * `constants` have a type and a `text`, or `same`: the name of another constant. `imports` has the path of each package
 * by its name.
 */
export function readGoPackage(folder) {
  const found = { structs: new Map(), named: new Map(), constants: new Map(), imports: new Map() };
  for (const file of readdirSync(folder).sort()) {
    if (!file.endsWith('.go') || /_test\.go$|^generated|^zz_/.test(file)) continue;
    readFile(readFileSync(join(folder, file), 'utf8'), found);
  }
  return found;
}

const CONSTANT = /^\s*(?:const )?(\w+)(?: +(\w+))? +(?:\w+ +)?= (?:(\w+)\()?(?:"([^"]*)"|([\w.]+))\)?(?: *\/\/.*)?$/;

function readFile(source, { structs, named, constants, imports }) {
  for (const [, alias, path] of source.matchAll(/^\t(?:(\w+) )?"(k8s\.io\/[^"]+)"$/gm))
    imports.set(alias ?? path.split('/').at(-1), path);
  let markers = [];
  let struct;
  for (const line of source.split('\n')) {
    const comment = /^\s*\/\/ ?(?:\+([\w:]+)(?:=(.*))?)?/.exec(line);
    if (comment !== null) {
      if (comment[1] !== undefined) markers.push({ name: comment[1], value: comment[2] ?? '' });
      continue;
    }
    // A marker may be separated from its type or field by a blank line.
    if (line.trim() === '') continue;
    const [, opened, empty] = /^type (\w+) struct ?\{(\})?$/.exec(line) ?? [];
    const [, name, underlying] = /^type (\w+) ([\w.[\]*]+)$/.exec(line) ?? [];
    const [, constant, type, convertedTo, text, same] = CONSTANT.exec(line) ?? [];
    const field = struct === undefined ? undefined : readField(line, markers);
    if (opened !== undefined) {
      structs.set(opened, { markers, fields: [] });
      struct = empty === undefined ? structs.get(opened) : undefined;
    } else if (name !== undefined) named.set(name, { underlying, markers });
    else if (constant !== undefined && struct === undefined)
      constants.set(constant, { type: type ?? convertedTo, text, same });
    else if (line === '}') struct = undefined;
    else if (field !== undefined) struct.fields.push(field);
    markers = [];
  }
}

/** Undefined for a field that is not in JSON. An embedded struct has no JSON name. */
function readField(line, markers) {
  const [, type, tags] = /^\s+(?:\w+\s+)?([\w.[\]*]+)\s+`(.*)`/.exec(line) ?? [];
  if (tags === undefined) return undefined;
  const tag = (name) => new RegExp(`\\b${name}:"([^"]*)"`).exec(tags)?.[1];
  const [json = '', ...options] = (tag('json') ?? '').split(',');
  if (json === '-') return undefined;
  const number = /^\w+,(\d+)/.exec(tag('protobuf') ?? '')?.[1];
  return {
    json,
    type,
    number,
    omitEmpty: options.includes('omitempty'),
    patchStrategy: tag('patchStrategy'),
    patchMergeKey: tag('patchMergeKey'),
    markers,
  };
}
