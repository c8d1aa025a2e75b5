// Finds directives that are valid alone, but conflict with others or lack them. The messages are nginx's.
import type { Bytes } from '../../../program.ts';
import { ConfigurationError, type Directive, reject } from '../configuration.ts';
import { locationPattern, Scope } from '../scope.ts';

/** `before`: the earlier directives of the same block. */
export function checkInBlock(directive: Directive, before: readonly Directive[], parent: Directive | undefined): void {
  const {
    name,
    values: [first = ''],
  } = directive;
  const isRepeated = (): boolean => before.some((each) => each.name === name && each.values[0] === first);
  const rival = name === 'root' ? 'alias' : name === 'alias' ? 'root' : undefined;
  if (rival && before.some((each) => each.name === rival))
    reject(directive, `"${name}" directive is duplicate, "${rival}" directive was specified earlier`);
  if (name === 'upstream' && isRepeated()) reject(directive, `duplicate upstream "${first}"`);
  if (name === 'log_format' && (first === 'combined' || isRepeated()))
    reject(directive, `duplicate "log_format" name "${first}"`);
  if (name === 'listen' && before.some((each) => each.name === name && socketOf(each) === socketOf(directive)))
    reject(directive, `a duplicate listen ${socketOf(directive)}`);
  if (name === 'location' && parent?.name === 'location') checkNested(directive, parent);
  if (
    name === 'proxy_pass' &&
    /^\w+:\/\/(?!unix:)[^$/]*\/[^$]*$/.test(first) &&
    (parent?.name !== 'location' || /^[~@]/.test(parent.values[0] ?? ''))
  )
    reject(
      directive,
      '"proxy_pass" cannot have URI part in location given by regular expression, or inside named location, or inside "if" statement, or inside "limit_except" block',
    );
}

/** `all`: the directives of all blocks. */
export function checkServers(all: readonly Directive[], http: readonly Directive[]): void {
  const everything = new Scope(all);
  const defaults = everything
    .own('listen')
    .filter(({ values }) => values.includes('default_server') || values.includes('default'));
  const second = firstRepeated(defaults, socketOf);
  if (second) reject(second, `a duplicate default server for ${socketOf(second)}`);
  for (const directive of http) {
    if (directive.name === 'upstream' && directive.block?.length === 0)
      reject(directive, 'no servers are inside upstream');
    if (directive.name === 'server') checkLocations(directive);
  }
  const words = all.flatMap(({ values }) => values);
  const hasZone = (zone: Bytes): boolean => words.some((word) => word.includes(`zone=${zone}:`));
  for (const directive of all) {
    const { name, values } = directive;
    const zone =
      name === 'limit_req' ? values.find((value) => value.startsWith('zone='))?.slice('zone='.length) : values[0];
    if (
      !/^(?:limit_req|limit_conn|proxy_cache)$/.test(name) ||
      zone === undefined ||
      /^off$|\$/.test(zone) ||
      hasZone(zone)
    )
      continue;
    if (name === 'proxy_cache') reject(directive, `"proxy_cache" zone "${zone}" is unknown`);
    throw new ConfigurationError(`zero size shared memory zone "${zone}"`);
  }
}

function checkNested(directive: Directive, parent: Directive): void {
  const [{ modifier, pattern }, outer] = [locationPattern(directive), locationPattern(parent)];
  const kind = outer.modifier === '=' ? 'exact' : parent.values[0]?.startsWith('@') ? 'named' : undefined;
  if (kind) reject(directive, `location "${pattern}" cannot be inside the ${kind} location "${outer.pattern}"`);
  if (directive.values[0]?.startsWith('@'))
    reject(directive, `named location "${pattern}" can be on the server level only`);
  if (!modifier.startsWith('~') && !pattern.startsWith(outer.pattern))
    reject(directive, `location "${pattern}" is outside location "${outer.pattern}"`);
}

/** nginx allows the same regular expression or name twice. */
function checkLocations({ block = [] }: Directive): void {
  const locations = block.filter(({ name, values }) => name === 'location' && !/^[~@]/.test(values[0] ?? ''));
  locations.forEach(checkLocations);
  const second = firstRepeated(
    locations,
    (each) => `${locationPattern(each).modifier === '='} ${locationPattern(each).pattern}`,
  );
  if (second) reject(second, `duplicate location "${locationPattern(second).pattern}"`);
}

function firstRepeated(
  directives: readonly Directive[],
  keyOf: (directive: Directive) => Bytes,
): Directive | undefined {
  const keys = directives.map(keyOf);
  return directives.find((directive, index) => keys.indexOf(keyOf(directive)) < index);
}

function socketOf({ values: [address = '', ...rest] }: Directive): Bytes {
  return address.replace(/^(?:\*:)?(?=\d+$)/, '0.0.0.0:') + (rest.includes('quic') ? ' quic' : '');
}
