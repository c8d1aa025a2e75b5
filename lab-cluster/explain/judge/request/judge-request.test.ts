// Tests how the edit that broke an object changes the cause of a failed request.
import { expect, test } from 'vitest';
import { safe } from '../../../base/text/repair-harm.ts';
import { sentenceText } from '../../../pictures/sequence/texts.ts';
import { loggedRequest } from '../../../testing/fixtures/logged-request.ts';
import type { Why } from '../why-types.ts';
import { failureAt, withBreakingEdit } from './judge-request.ts';
import { redirectLoop } from './redirects.ts';

const failure = failureAt(loggedRequest({}), redirectLoop(['/']));
const answerWith = (since: object | undefined): Why => ({ since, repair: safe('Undo the edit') }) as Why;

test('without a breaking edit, the cause stays as it is', () => {
  expect(withBreakingEdit(failure, answerWith(undefined))).toBe(failure);
});

test.each([
  ['the field that the cause suspects', false, failure.cause.advice?.text, undefined],
  ['another field', true, 'Undo the edit', { object: 'services/default/web', path: ['spec', 'selector'] }],
])('an edit of %s joins the sentence, and decides the advice', (_, isOtherSide, advice, place) => {
  const since = {
    isOtherSide,
    object: 'services/default/web',
    place: { path: ['spec', 'selector'] },
    sentence: 'It worked until the edit.',
  };
  const { cause } = withBreakingEdit(failure, answerWith(since));
  expect(sentenceText(cause.sentence)).toBe('The redirects never end: /. It worked until the edit.');
  expect([cause.advice?.text, cause.fix?.place]).toEqual([advice, place]);
});
