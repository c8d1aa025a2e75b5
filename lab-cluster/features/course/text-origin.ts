// Decides where a text in the learner's terminal has come from, and whether that is as good as in the lesson's own
// solution.
import type { Interaction } from './interactions.ts';
import { isMatch, matchesOf } from './pattern.ts';

/**
 * `cluster`: a client of the cluster printed the text. `repeated`: it did, but the learner had sent all of its words to
 * the cluster. `learner`: the text is only in the terminal, or the learner told the client to print it.
 */
interface Origin {
  readonly from: 'cluster' | 'repeated' | 'learner';
  /** The last request before the text: `read secrets`, `etcdctl`. Empty if there was none. */
  readonly request: string;
}

type AnswerInteraction = Extract<Interaction, { readonly type: 'answer' }>;

/** With these, the caller decides what the program prints. */
const TEMPLATE = /jsonpath|template|custom-columns/;
const REMOTE_COMMAND = /(?:^| )(?:exec|run|debug|attach)\s/;
/** A filter or a comparison names the text that it looks for, and prints none of its own. */
const FILTER = /\b(?:e?grep|awk)\b(?:'[^'{]*'|"[^"{]*"|[^|;&\n'"])*|\s[!=]?=\s+(?:'[^']*'|"[^"]*"|\S+)\s+\]/g;
/** An address or a version is one word. */
const WORD = /[\p{L}\d]+(?:\.\d+)*/gu;

export function isShown(pattern: string, interactions: readonly Interaction[]): boolean {
  return isMatch(pattern, shownIn(interactions));
}

/**
 * Whether a text that the terminal has shown counts. `solved` returns the interactions of the lesson's own solution,
 * which takes long.
 */
export function isEarned(
  pattern: string,
  interactions: readonly Interaction[],
  solved: () => readonly Interaction[],
): boolean {
  const own = originsOf(pattern, interactions);
  if (own.some(({ from }) => from === 'cluster')) return true;
  const reference = solved();
  if (!isShown(pattern, reference)) return true;
  const wanted = originsOf(pattern, reference);
  const requests = new Set(['', ...requestsOf(interactions)]);
  if (wanted.some(({ request }) => resourceOf(request) !== '') && isRearranged(pattern, interactions, reference))
    return true;
  return wanted.some(({ from, request }) => {
    // The solution makes the text itself, for example with a script or with `base64 -d`.
    if (from === 'learner') return requests.has(request);
    const isSame = own.some((each) => each.from === 'repeated' && each.request === request);
    return isSame && (from === 'repeated' || request.startsWith('read '));
  });
}

/**
 * Whether the text has the words of kubectl's answers about the solution's kinds, in any layout: that of jq, awk or a
 * variable.
 */
function isRearranged(
  pattern: string,
  interactions: readonly Interaction[],
  reference: readonly Interaction[],
): boolean {
  const answers = answersAbout(new Set(requestsOf(reference).map(resourceOf)), interactions);
  const known = new Set(answers.flatMap(({ text, command }) => wordsOf(`${text} ${command}`)));
  const reported = new Set(
    answers.flatMap((answer) => {
      const typed = new Set(wordsOf(dictated(answer)));
      return wordsOf(answer.text).filter((word) => !typed.has(word));
    }),
  );
  const backed = shownIn(interactions).replaceAll(WORD, (word) => (known.has(word) ? word : ''));
  return matchesOf(pattern, backed).some(({ text }) =>
    wordsOf(text).some((word) => reported.has(word) || isStartOf(word, reported)),
  );
}

/**
 * One command can read several kinds: `describe` ends with the events. `api-resources` reads none, and follows the
 * command before.
 */
function answersAbout(
  resources: ReadonlySet<string>,
  interactions: readonly Interaction[],
): readonly AnswerInteraction[] {
  const requests = requestsOf(interactions);
  let [command, isNew, isAbout] = ['', false, false];
  return interactions.filter((interaction, index): interaction is AnswerInteraction => {
    if (interaction.type === 'request')
      [isNew, isAbout] = [false, (isAbout && !isNew) || resources.has(interaction.resource)];
    if (interaction.type !== 'answer') return false;
    // Each command begins with an empty answer.
    if (interaction.command !== command && interaction.text === '') isNew = true;
    ({ command } = interaction);
    return isAbout && resourceOf(requests[index] ?? '') !== '';
  });
}

/** A pattern may end in the middle of an address. */
function isStartOf(word: string, words: ReadonlySet<string>): boolean {
  return word.includes('.') && [...words].some((each) => each.startsWith(`${word}.`));
}

function wordsOf(text: string): readonly string[] {
  return text.match(WORD) ?? [];
}

/** Empty if the request did not go to the API server. */
function resourceOf(request: string): string {
  return /^(?:read|write) (.*)/.exec(request)?.[1] ?? '';
}

function shownIn(interactions: readonly Interaction[]): string {
  return interactions.map((interaction) => (interaction.type === 'output' ? interaction.text : '')).join('');
}

function originsOf(pattern: string, interactions: readonly Interaction[]): readonly Origin[] {
  const requests = requestsOf(interactions);
  const calls = new Map<string, { readonly answer: AnswerInteraction; readonly index: number; text: string }>();
  for (const [index, answer] of interactions.entries()) {
    if (answer.type !== 'answer' || answer.text === '') continue;
    const key = `${answer.program} ${answer.isError} ${answer.command}`;
    calls.set(key, { answer, index, text: (calls.get(key)?.text ?? '') + answer.text });
  }
  // A pattern can ask for the answers to several commands.
  const ends: number[] = [];
  let all = '';
  for (const { text } of calls.values()) ends.push((all += text.endsWith('\n') ? text : `${text}\n`).length);
  const [list, sent] = [[...calls.values()], interactions.map(sentText)];
  const found = matchesOf(pattern, all).flatMap(({ start, text }): Origin[] => {
    const { answer, index = 0 } = list[ends.findIndex((end) => start < end)] ?? {};
    const words = text.match(/[\p{L}\d]+/gu) ?? [];
    const isIn = (typed: string): boolean => words.length > 0 && words.every((word) => typed.includes(word));
    if (answer === undefined || isIn(dictated(answer))) return [];
    return [{ from: sent.slice(0, index + 1).some(isIn) ? 'repeated' : 'cluster', request: requests[index] ?? '' }];
  });
  if (found.length > 0) return found;
  const before = interactions.slice(0, firstShown(pattern, interactions) + 1);
  // curl prints a progress meter in a script, but not in a terminal. So the request before it counts too.
  const withoutCurl = before.filter((each) => each.type !== 'answer' || each.program !== 'curl');
  return [before, withoutCurl].map((each) => ({ from: 'learner', request: requestsOf(each).at(-1) ?? '' }));
}

/** For each interaction, the last request up to it. */
function requestsOf(interactions: readonly Interaction[]): readonly string[] {
  let last = '';
  return interactions.map((interaction) => {
    if (interaction.type === 'request')
      last = `${['get', 'list', 'watch'].includes(interaction.verb) ? 'read' : 'write'} ${interaction.resource}`;
    if (interaction.type === 'answer' && interaction.program !== 'kubectl') last = interaction.program;
    else if (interaction.type === 'answer' && REMOTE_COMMAND.test(interaction.command)) last = 'exec';
    return last;
  });
}

/** The index of the interaction with which the terminal has the text. */
function firstShown(pattern: string, interactions: readonly Interaction[]): number {
  const texts = interactions.map((interaction) => (interaction.type === 'output' ? interaction.text : ''));
  const [{ start = 0, text = '' } = {}] = matchesOf(pattern, texts.join(''));
  let length = 0;
  return texts.findIndex((each) => (length += each.length) >= start + text.length);
}

/** The part of a command that can come back as its output. Error messages quote any argument. */
function dictated({ program, command, isError }: AnswerInteraction): string {
  const isRemote =
    program === 'kubectl' ? REMOTE_COMMAND.test(command) : !['kubelab', 'etcdctl', 'etcdutl'].includes(program);
  return isError || isRemote || TEMPLATE.test(command) ? command.replaceAll(FILTER, '') : '';
}

function sentText(interaction: Interaction): string {
  return interaction.type === 'answer'
    ? interaction.command.replaceAll(FILTER, '')
    : interaction.type === 'request'
      ? (interaction.body ?? '')
      : '';
}
