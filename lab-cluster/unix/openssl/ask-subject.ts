// Takes the subject of a request from a configuration, and asks the user for its parts unless the configuration says
// `prompt = no`.
import type { Task } from '../../base/sim/sim.ts';
import type { Bytes as Der } from '../../base/x509/der.ts';
import type { Bytes } from '../program.ts';
import { type Call, fail, notSimulated } from './command.ts';
import type { Configuration, Section } from './configuration.ts';
import { attributeOf, isAttributeName, nameOf } from './names.ts';

const FAILURE = 'Error making certificate request';
const MAX_LINE_BYTES = 1024;
const INTRODUCTION = `Enter the parts of the name for the certificate request. Enter keeps the value in brackets, and '.' leaves a part out.
-----
`;

export function* askSubject(call: Call, configuration: Configuration): Task<Der> {
  const settings = configuration.get('req');
  const section = configuration.get(settings?.get('distinguished_name') ?? '');
  if (section === undefined) return fail(`unable to find 'distinguished_name' in config\n${FAILURE}`);
  const asks = settings?.get('prompt') !== 'no';
  if (asks) yield* call.process.complain(INTRODUCTION);
  const attributes: Der[] = [];
  for (const [key, text] of section) {
    // `0.O` and `1.O` give a name two organisations.
    const name = key.replace(/^[^.]*\./, '');
    if (asks && !isAttributeName(name)) continue;
    const value = asks ? yield* ask(call, section, key) : text;
    if (value !== '') attributes.push(attributeOf(call, name, value) ?? fail(FAILURE));
  }
  if (attributes.length === 0) fail(`Error: No objects specified in config file\n${FAILURE}`);
  const extra = asks && !call.has('x509') ? configuration.get(settings?.get('attributes') ?? '') : undefined;
  if (extra !== undefined) yield* askExtra(call, extra);
  return nameOf(attributes.map((attribute) => [attribute]));
}

function* askExtra(call: Call, section: Section): Task<void> {
  yield* call.process.complain("\nThe request can have 'extra' attributes. Leave them empty.\n");
  for (const key of section.keys())
    if (!key.includes('_') && (yield* ask(call, section, key)) !== '') notSimulated("'extra' attributes");
}

function* ask(call: Call, section: Section, key: Bytes): Task<Bytes> {
  const usual = section.get(`${key}_default`) ?? '';
  if (call.has('batch')) return usual;
  yield* call.process.complain(`${section.get(key)} [${usual}]:`);
  let line = '';
  while (!line.endsWith('\n')) {
    const byte = yield* call.process.read(1);
    if (byte === '' || line.length > MAX_LINE_BYTES) fail(FAILURE);
    line += byte;
  }
  const answer = line.replace(/\r?\n$/, '');
  return answer === '.' ? '' : answer || usual;
}
