// Gives the arguments of a call to the parameters of a Python function.
import { NotSimulated, raise } from './errors.ts';
import { Dict, LIBRARY_FOLDER, type Named, type PyFunction, Tuple, type Value } from './values.ts';

export function bindArguments(
  { syntax, standards, qualifiedName, file }: PyFunction,
  names: Map<string, Value>,
  given: readonly Value[],
  named: Named,
): void {
  const { parameters } = syntax;
  const positional = parameters.filter(({ stars, isNamedOnly }) => stars === 0 && !isNamedOnly);
  const rest = parameters.find(({ stars }) => stars === 1);
  const others = parameters.find(({ stars }) => stars === 2);
  positional.slice(0, given.length).forEach(({ name }, index) => names.set(name, given[index] ?? null));
  const extra = given.slice(positional.length);
  // The library's functions have only some of their real parameters.
  const isPartial = file.startsWith(LIBRARY_FOLDER);
  if (rest !== undefined) names.set(rest.name, new Tuple(extra));
  else if (extra.length > 0 && isPartial) throw new NotSimulated(`so many arguments of ${qualifiedName}()`);
  else if (extra.length > 0)
    raise('TypeError', tooMany(qualifiedName, positional.length, standards.size, given.length));
  const unknown: [Value, Value][] = [];
  for (const [name, value] of named) {
    if (!parameters.some((parameter) => parameter.name === name && parameter.stars === 0)) {
      if (others === undefined && isPartial) throw new NotSimulated(`the argument ${name} of ${qualifiedName}()`);
      if (others === undefined) raise('TypeError', `${qualifiedName}() got an unexpected keyword argument '${name}'`);
      unknown.push([name, value]);
    } else if (names.has(name)) raise('TypeError', `${qualifiedName}() got multiple values for argument '${name}'`);
    else names.set(name, value);
  }
  if (others !== undefined) names.set(others.name, new Dict(unknown));
  const missing: string[] = [];
  for (const { name } of parameters) {
    if (names.has(name)) continue;
    const standard = standards.get(name);
    if (standard === undefined) missing.push(`'${name}'`);
    else names.set(name, standard);
  }
  if (missing.length === 0) return;
  const list = missing.length < 3 ? missing.join(' and ') : `${missing.slice(0, -1).join(', ')}, and ${missing.at(-1)}`;
  raise(
    'TypeError',
    `${qualifiedName}() missing ${missing.length} required positional argument${missing.length === 1 ? '' : 's'}: ${list}`,
  );
}

function tooMany(name: string, most: number, standards: number, given: number): string {
  const takes = standards === 0 ? String(most) : `from ${most - standards} to ${most}`;
  return `${name}() takes ${takes} positional argument${most === 1 ? '' : 's'} but ${given} ${given === 1 ? 'was' : 'were'} given`;
}
