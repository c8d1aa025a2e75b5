// Turns the validators of the @kubernetes-models packages back into JSON schemas. The packages have only the code that
// Ajv has compiled, with one function for each schema. This reads that code as text, and never runs it.

const STRING = String.raw`"(?:[^"\\]|\\.)*"|'(?:[^'\\]|\\.)*'`;
const FUNCTION = /function (validate\d+)\(data,\{instancePath[^}]*\}=\{\}\)/;
const KEYWORD = new RegExp(
  String.raw`keyword:"(\w+)",params:\{(?:comparison:"[<>]=",)?(?:\w+:(${STRING}|[^}]*))?\}`,
  'g',
);
const CALL = new RegExp(String.raw`(validate\d+)\(data(?:\.([\w$]+)|\[(${STRING})\]|\[(i|key)\d+\])?,`, 'g');

/** The schema that a module validates. `resolve` gives the schema of a module that it imports. */
export function readValidator(code, resolve) {
  const pairs = (pattern) => new Map([...code.matchAll(pattern)].map(([, name, value]) => [name, value]));
  const imports = pairs(/import\{validate as (\w+)\}from"([^"]+)"/g);
  const lists = pairs(new RegExp(String.raw`(\w+_enum)=\[((?:${STRING}|[^\]])*)\]`, 'g'));
  const parts = code.split(FUNCTION);
  const read = (name) =>
    imports.has(name) ? resolve(imports.get(name)) : readFunction(parts[parts.indexOf(name) + 1], read, lists);
  const [, exported] = /export const validate=(\w+)/.exec(code) ?? [];
  if (exported === undefined)
    throw new Error('a module exports no validator: have the @kubernetes-models packages changed their layout?');
  return read(exported);
}

function readFunction(body, read, lists) {
  const schema = {};
  const parts = [];
  for (const [, name, plain, quoted, loop] of body.matchAll(CALL)) {
    if (loop !== undefined) schema[loop === 'i' ? 'items' : 'additionalProperties'] = read(name);
    else if ((plain ?? quoted) === undefined) parts.push(read(name));
    else (schema.properties ??= {})[plain ?? literal(quoted)] = read(name);
  }
  for (const [, keyword, value] of body.matchAll(KEYWORD)) {
    if (keyword === 'required') (schema.required ??= []).push(literal(value));
    else if (keyword === 'enum')
      schema.enum = (lists.get(value).match(new RegExp(`${STRING}|[^,]+`, 'g')) ?? []).map(literal);
    else if (keyword === 'oneOf' || keyword === 'anyOf') schema[keyword] = parts.splice(0);
    else if (keyword === 'not') schema.not = parts.pop();
    else schema[keyword] = literal(value);
  }
  // What is left are a named type and embedded structs.
  return parts.length === 1 && Object.keys(schema).length === 0 ? parts[0] : [...parts, schema].reduce(merged);
}

function merged(base, own) {
  if (base.allowsAnything) return base;
  return {
    ...base,
    ...own,
    ...(base.properties && { properties: { ...base.properties, ...own.properties } }),
    ...(base.required && { required: [...new Set([...base.required, ...(own.required ?? [])])] }),
  };
}

function literal(text) {
  if (text === 'null') return null;
  if (!/^["']/.test(text)) return Number(text);
  return text.slice(1, -1).replace(/\\(x..|u....|.)/g, (_, escape) => {
    return escape.length > 1
      ? String.fromCharCode(Number.parseInt(escape.slice(1), 16))
      : ({ n: '\n', t: '\t' }[escape] ?? escape);
  });
}
