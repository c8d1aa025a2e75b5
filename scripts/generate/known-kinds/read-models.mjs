// Reads the kinds of the @kubernetes-models packages: each schema from its validator, and the descriptions from its
// type declaration.
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { correctedType } from './corrections.mjs';
import { readValidator } from './read-validators.mjs';

/**
 * Returns `{ group, version, kind, schema }` for each version of each kind. `modules` is the folder that has the
 * packages.
 */
export function readModels(modules, packages) {
  const declarations = new Map(packages.flatMap((name) => declarationsIn(path.join(modules, name))));
  const schemas = new Map();
  const read = (file) => {
    if (schemas.has(file)) return schemas.get(file);
    // A type that contains itself allows anything there, as in its real definition.
    schemas.set(file, {});
    const name = path.basename(file, '.js');
    const resolve = (other) => read(fileOfImport(other, file, modules));
    const plain = readValidator(readFileSync(file, 'utf8'), resolve);
    const schema = correctedType(name, described(plain, commentsOf(declarations.get(file) ?? ''), ''));
    schemas.set(file, schema);
    return schema;
  };
  return [...declarations].flatMap(([file, text]) => {
    const [, group, version] = /^ {4}"apiVersion": "(.+)\/(.+)";/m.exec(text) ?? [];
    const [, kind] = /^ {4}"kind": "(\w+)";/m.exec(text) ?? [];
    return group === undefined || kind.endsWith('List') ? [] : [{ group, version, kind, schema: read(file) }];
  });
}

export function fileOfImport(name, importer, modules) {
  return name.startsWith('.') ? path.join(importer, '..', name) : path.join(modules, `${name}.js`);
}

/** Pairs of a validator's file and the declaration of its type. */
function declarationsIn(folder) {
  const files = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((file) => file.endsWith('.d.ts'));
  return files.sort().flatMap((file) => {
    const text = readFileSync(path.join(folder, file), 'utf8');
    const code = text.includes('export interface')
      ? readFileSync(path.join(folder, file.replace(/d\.ts$/, 'js')), 'utf8')
      : '';
    const [validator] = /_schemas\/\w+\.js/.exec(code) ?? [];
    return validator === undefined ? [] : [[path.join(folder, validator), text.split('export declare class')[0]]];
  });
}

/**
 * The path of a field, such as `.spec.hosts` → its comment `text` and its own `fields`. The type itself has the empty
 * path.
 */
function commentsOf(declaration) {
  const comments = new Map();
  const open = [];
  const members = /(?:^ *\/\*\*\n((?: *\*(?!\/).*\n)*) *\*\/\n)?^(?:export interface|( +)"([^"]+)"\??:)/gm;
  for (const [, comment, indent = '', name = ''] of declaration.matchAll(members)) {
    while (open.at(-1)?.indent.length >= indent.length) open.pop();
    open.at(-1)?.fields.push(name);
    open.push({ indent, name, fields: [], text: comment?.replace(/^ *\* ?/gm, '') });
    comments.set(open.map((field) => field.name).join('.'), open.at(-1));
  }
  return comments;
}

function described(schema, comments, at) {
  const declared = comments.get(at)?.fields ?? [];
  // A validator lacks the fields that allow anything, and those with the name `description`.
  const lost = Object.fromEntries(declared.map((name) => [name, name === 'description' ? { type: 'string' } : {}]));
  const inner = (part) => {
    const fields = Object.entries({ ...lost, ...part.properties }).map(([name, field]) => [
      name,
      described(field, comments, `${at}.${name}`),
    ]);
    return {
      ...part,
      ...(part.properties && { properties: Object.fromEntries(fields) }),
      ...(part.items && { items: inner(part.items) }),
    };
  };
  return {
    ...(declared.length > 0 ? inner(schema) : schema),
    description: comments.get(at)?.text ?? schema.description,
  };
}
