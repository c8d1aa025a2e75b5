// Tests what a lesson keeps of the learner's interactions, and which input an undo goes back to.
import { describe, expect, test } from 'vitest';
import type { Input, LoggedInput } from '../../cluster/cluster-types.ts';
import { type Interaction, lengthOf, withInteraction } from './interactions.ts';
import { lastCommand } from './losses/commands.ts';

const output = (text: string, eventCount = 1): Interaction => ({ type: 'output', text, eventCount });
const request = (body: string): Interaction => ({
  type: 'request',
  verb: 'get',
  resource: 'pods',
  name: '',
  code: 200,
  body,
  eventCount: 1,
});
const answer = (command: string, text: string): Interaction => ({
  type: 'answer',
  program: 'kubectl',
  command,
  isError: false,
  text,
  eventCount: 1,
});
const PACKET: Interaction = { type: 'packet', outcome: 'answered', verdict: 'fine', eventCount: 1 };
const kept = (...interactions: readonly Interaction[]): readonly Interaction[] =>
  interactions.reduce(withInteraction, []);
const KIB = 1024;

describe('the interactions of a task', () => {
  test('join text that continues the last interaction, with plain line ends', () => {
    expect(
      kept(
        output('a\r\n'),
        output('b'),
        output('c', 2),
        answer('x', '1'),
        answer('x', '2'),
        answer('y', '3'),
        PACKET,
        PACKET,
      ),
    ).toEqual([output('a\nb'), output('c', 2), answer('x', '12'), answer('y', '3'), PACKET, PACKET]);
  });

  test('keep the end of a long text and the start of a long body', () => {
    expect(kept(output(`a${'b'.repeat(64 * KIB)}`), request(`${'c'.repeat(4 * KIB)}d`))).toEqual([
      output('b'.repeat(64 * KIB)),
      request('c'.repeat(4 * KIB)),
    ]);
  });

  test.each([
    [64 * KIB - 1, [1, 2, 64 * KIB - 1, 3]],
    [64 * KIB, [2, 64 * KIB, 3]],
  ])('drop the oldest output only beyond 64 KiB (%i more), and never an answer for it', (length, lengths) => {
    expect(kept(output('a'), answer('x', 'b'), output('c'.repeat(length), 2), output('new', 3)).map(lengthOf)).toEqual(
      lengths,
    );
  });

  test('keep an old request without its body', () => {
    const interactions = kept(PACKET, ...Array.from({ length: 18 }, () => request('a'.repeat(4 * KIB))));
    expect(interactions.map(lengthOf)).toEqual([0, 0, ...Array<number>(17).fill(4 * KIB)]);
  });

  test('forget all but the last 2,000 earlier ones', () => {
    const interactions = withInteraction([output('oldest'), ...Array<Interaction>(2000).fill(PACKET)], PACKET);
    expect([interactions.length, interactions[0]]).toEqual([2001, PACKET]);
  });
});

describe('the command that may have deleted an object', () => {
  const api = (method: string, path = '/pods', query = {}): Input =>
    ({ type: 'api', request: { method, path, query } }) as Input;
  const connect = (path: string): Input => ({ type: 'connect', session: 1, request: { method: 'POST', path } });
  const logged = (input: Input, atUs = 0, eventCount = 5): LoggedInput => ({ input, atUs, eventCount });

  test.each([
    [api('DELETE'), true],
    [api('GET'), false],
    [api('POST', '/pods', { dryRun: 'All' }), false],
    [api('POST', '/selfsubjectaccessreviews'), false],
    [api('POST', '/serviceaccounts/a/token'), false],
    [connect('/pods/a/exec'), true],
    [connect('/pods/a/portforward'), false],
    [{ type: 'kill', process: 'etcd-0' } as Input, true],
    [{ type: 'close', stream: 1 } as Input, false],
  ])('can be %j: %s', (input, isChange) => {
    expect(lastCommand([logged(input)], 5) !== undefined).toBe(isChange);
  });

  test('is the first of the requests that follow each other within 300 ms, and none before the task', () => {
    const inputs = [0, 300_001, 600_001, 900_001].map((atUs) => logged(api('POST'), atUs));
    expect([lastCommand(inputs, 0), lastCommand(inputs, 6)]).toEqual([inputs[1], undefined]);
  });
});
