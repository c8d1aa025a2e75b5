// `requested`, `printed` and `sent`: the learner has done something during the task.
import { findKind } from '../../api/registry.ts';
import { defineCheck } from '../check.ts';
import { unknownKind } from '../selection.ts';
import { isMatch, readPattern } from '../pattern.ts';

const VERBS = ['get', 'list', 'watch', 'create', 'update', 'patch', 'delete', 'read', 'any'] as const;
const READS = new Set(['get', 'list', 'watch']);

export const requested = defineCheck({
  key: 'requested',
  read(reader) {
    const [word = '', ...subresource] = (reader.requiredText('resource') ?? 'pods').split('/');
    const kind = findKind(word);
    if (kind === undefined) reader.addProblem('resource', unknownKind(word));
    const resource = [kind?.plural, ...subresource].join('/');
    return { verb: reader.choice('requested', VERBS), resource, name: reader.text('name'), code: reader.number('code', 100, 599) };
  },
  test({ verb, resource, name, code }, { deeds }) {
    const holds = deeds.some(
      (deed) =>
        deed.type === 'request' &&
        (verb === 'any' || (verb === 'read' ? READS.has(deed.verb) : deed.verb === verb)) &&
        deed.resource === resource &&
        (name ?? deed.name) === deed.name &&
        (code === undefined ? deed.code < 400 : deed.code === code),
    );
    return { holds, text: holds ? `You sent such a request for ${resource}.` : 'The API server has not seen this request yet.' };
  },
});

export const printed = defineCheck({
  key: 'printed',
  read: (reader) => readPattern(reader, 'printed') ?? '',
  test(pattern, { deeds }) {
    const holds = isMatch(pattern, deeds.map((deed) => (deed.type === 'output' ? deed.text : '')).join(''));
    return { holds, text: holds ? 'The terminal has shown it.' : 'The terminal has not shown it yet.' };
  },
});

export const sent = defineCheck({
  key: 'sent',
  read: (reader) => reader.choice('sent', ['answered', 'refused', 'dropped', 'unroutable', 'any']),
  test(outcome, { deeds }) {
    const packets = deeds.filter((deed) => deed.type === 'packet');
    const found = packets.findLast((packet) => outcome === 'any' || packet.outcome === outcome);
    return { holds: found !== undefined, text: (found ?? packets.at(-1))?.verdict ?? 'You have not sent a request yet.' };
  },
});
