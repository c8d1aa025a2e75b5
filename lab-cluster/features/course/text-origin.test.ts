// Tests which texts in the terminal count as answers of the cluster, on lists of interactions.
import { expect, test } from 'vitest';
import type { Interaction } from './interactions.ts';
import { isEarned } from './text-origin.ts';

const shown = (text: string): Interaction => ({ type: 'output', text, eventCount: 1 });

/**
 * `request`: verb, resource and perhaps a body. The output goes to the terminal, unless `more` says what the terminal
 * shows.
 */
function command(
  line: string,
  request: string,
  text: string,
  more: { readonly isError?: true; readonly shows?: string } = {},
): Interaction[] {
  const [program = '', ...words] = line.split(' ');
  const [verb = '', resource = '', body = ''] = request.split(' ');
  const answer = { type: 'answer', program, command: `${words.join(' ')}\n`, isError: false, eventCount: 1 } as const;
  const sent: Interaction[] =
    request === '' ? [] : [{ type: 'request', verb, resource, name: '', code: 200, body, eventCount: 1 }];
  return [
    { ...answer, text: '' },
    ...sent,
    { ...answer, isError: more.isError ?? false, text },
    shown(more.shows ?? text),
  ];
}

const GET = command('kubectl get pods', 'list pods', 'web Running\n');
const SEND = command('kubectl apply -f a', 'create configmaps Running', 'created\n');
const SECRET = command('kubectl get secret a', 'get secrets', 'UnVubmluZw==', { shows: 'Running' });
const EXEC = command('kubectl exec web -- cat state', 'get pods/exec', 'Running\n');
const DOCKER = command('docker run web', '', '');
const METER = command('curl localhost', '', '% Total', { isError: true });

test.each<[string, boolean, Interaction[], Interaction[]]>([
  ['an answer of the cluster', true, GET, GET],
  [
    "a container's page, without the solution's progress meter",
    true,
    [...DOCKER, shown('Running')],
    [...DOCKER, ...METER, shown('Running')],
  ],
  ["an echo of a container's page", false, [shown('Running')], [...DOCKER, ...METER, shown('Running')]],
  ['an echo', false, [shown('Running')], GET],
  ['an echo, if the solution does not show the text', true, [shown('Running')], SEND],
  [
    'an echo after an answer that has the text',
    true,
    [...command('kubectl get pods', 'list pods', 'Running', { shows: '' }), shown('Running')],
    GET,
  ],
  ['a template that has the text', false, command('kubectl get pods -o jsonpath=Running', 'list pods', 'Running'), GET],
  [
    'an error that quotes an argument',
    false,
    command('kubectl get pod Running', 'get pods', 'no Running', { isError: true }),
    GET,
  ],
  ['an echo in a container', false, command('kubectl exec web -- echo Running', 'get pods/exec', 'Running'), EXEC],
  ['an echo on a node', false, command('ssh node-1 echo Running', '', 'Running'), GET],
  ['a filter on a node', true, command('ssh node-1 crictl ps | grep Running', '', 'Running'), GET],
  [
    'a text that the learner has stored in another kind',
    false,
    [...SEND, ...command('kubectl get cm', 'list configmaps', 'Running')],
    GET,
  ],
  ['a text that the learner has sent, read from the kind of the solution', true, [...SEND, ...GET], GET],
  ['a sent text in a container, if that of the solution is not sent', false, [...SEND, ...EXEC], EXEC],
  ['a sent text in a container, if the solution sends it too', true, [...SEND, ...EXEC], [...SEND, ...EXEC]],
  ['a decoded text after the same request as in the solution', true, SECRET, SECRET],
  ['a decoded text without that request', false, [...SEND, shown('Running')], SECRET],
  ['an echo, if the solution has no request either', true, [shown('Running')], [shown('Running')]],
])('%s counts: %s', (_, counts, interactions, solution) => {
  expect(isEarned('Running', interactions, () => solution)).toBe(counts);
});

test.each([
  ['pods', 'web: 10.1.2.3', true],
  ['pods', 'db: 10.1.2.3', false],
  ['services', 'web: 10.1.2.3', false],
])('the words of an answer about %s count in the layout "%s": %s', (resource, shows, counts) => {
  const solution = command('kubectl get pods', 'list pods', 'web: 10.1.2.3');
  const interactions = command('kubectl get -o json', `list ${resource}`, '{"ip":"10.1.2.3","name":"web"}', { shows });
  expect(isEarned('\\w+: 10\\.1\\.', interactions, () => solution)).toBe(counts);
});

test('does not run the solution for an answer of the cluster', () => {
  const solved = (): never => {
    throw new Error('the solution ran');
  };
  expect(isEarned('web Running\\ncreated', [...GET, ...SEND], solved)).toBe(true);
});
