// `requested`, `printed` and `sent`: the learner has done something during the task.
import { defineCheck } from '../check.ts';
import { verdictOf } from '../misses/shown.ts';
import type { Interaction } from '../interactions.ts';
import { namedKind, unknownKind } from '../selection.ts';
import { readPattern } from '../pattern.ts';
import { isShown } from '../text-origin.ts';

const VERBS = ['get', 'list', 'watch', 'create', 'update', 'patch', 'delete', 'read', 'any'] as const;
const READS = new Set(['get', 'list', 'watch']);
/**
 * Goals are tested after every write, and a search through all output takes long. Each new interaction makes a new
 * list.
 */
const verdicts = new WeakMap<readonly Interaction[], Map<string, { readonly isShown: boolean; isEarned?: boolean }>>();

export const requested = defineCheck({
  key: 'requested',
  read(reader) {
    const [word = '', ...subresource] = (reader.requiredText('resource') ?? 'pods').split('/');
    const kind = namedKind(word);
    if (kind === undefined) reader.addProblem('resource', unknownKind(word));
    const resource = [kind?.plural, ...subresource].join('/');
    return {
      verb: reader.choice('requested', VERBS),
      resource,
      name: reader.text('name'),
      code: reader.number('code', 100, 599),
    };
  },
  test({ verb, resource, name, code }, { interactions }, words) {
    const requests = interactions.filter((interaction) => interaction.type === 'request');
    const tries = requests.filter(
      (interaction) =>
        (verb === 'any' || (verb === 'read' ? READS.has(interaction.verb) : interaction.verb === verb)) &&
        interaction.resource === resource &&
        (name ?? interaction.name) === interaction.name,
    );
    const holds = tries.some((interaction) =>
      code === undefined ? interaction.code < 400 : interaction.code === code,
    );
    if (holds) return verdictOf(true, `You sent such a request for ${resource}.`, 'no such request');
    const request = `request ${verb === 'any' ? 'for' : `to ${verb}`} ${resource}${name === undefined ? '' : ` ${name}`}`;
    const wanted = words.wanted ?? (code === undefined ? `a successful ${request}` : `status ${code} for a ${request}`);
    return verdictOf(false, failureText(tries.at(-1)), wanted);
  },
});

function failureText(
  last: { readonly resource: string; readonly name: string; readonly code: number } | undefined,
): string {
  if (last === undefined) return 'You have not sent this request yet.';
  if (last.code < 400) return 'Your last request succeeded, but this goal needs a different response.';
  if (last.code !== 404 || last.name === '') return `Your last request failed with status ${last.code}.`;
  const advice = last.resource.startsWith('pods')
    ? ' The cluster view shortens names; kubectl get pods shows the full ones.'
    : '';
  return `Your last request failed, because ${last.name} was not found.${advice}`;
}

export const printed = defineCheck({
  key: 'printed',
  read: (reader) => readPattern(reader, 'printed') ?? '',
  test(pattern, { interactions, isEarned }, words) {
    const known = verdicts.get(interactions) ?? new Map<string, { readonly isShown: boolean; isEarned?: boolean }>();
    const found = known.get(pattern) ?? { isShown: isShown(pattern, interactions) };
    verdicts.set(interactions, known.set(pattern, found));
    // The text itself is often the answer that the learner must find, so a miss has only the author's words.
    const wanted = words.wanted ?? 'the output that the task asks for';
    if (!found.isShown)
      return verdictOf(false, `The terminal has not shown ${words.wanted ?? 'it'} yet.`, wanted, {
        actual: 'not in your terminal yet',
      });
    if (isEarned === undefined || (found.isEarned ??= isEarned(pattern)))
      return { holds: true, text: 'The terminal has shown it.' };
    return verdictOf(false, 'The terminal has shown the text, but it did not come from the cluster.', wanted);
  },
});

export const sent = defineCheck({
  key: 'sent',
  read: (reader) => reader.choice('sent', ['answered', 'refused', 'dropped', 'unroutable', 'any']),
  test(outcome, { interactions }) {
    const packets = interactions.filter((interaction) => interaction.type === 'packet');
    const found = packets.findLast((packet) => outcome === 'any' || packet.outcome === outcome);
    const wanted = `${found === undefined ? 'a' : 'no'} request${outcome === 'any' ? '' : ` that is ${outcome}`}`;
    return verdictOf(
      found !== undefined,
      (found ?? packets.at(-1))?.verdict ?? 'You have not sent a request yet.',
      wanted,
    );
  },
});
