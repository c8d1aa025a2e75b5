// Tests that confirming a need changes nothing else in the config.
import { expect, test } from 'vitest';
import { withConfirmedNeeds } from './confirmed-needs.ts';

const NEED = 'Secret/shop/db';

test.each([
  ['no config', '', 'needs:\n  Secret/shop/db: true\n'],
  ['only a comment', '# Ours', '# Ours\nneeds:\n  Secret/shop/db: true\n'],
  [
    'other fields',
    "# Ours\nprefer:   [ 'prod' ]  # not dev\n",
    "# Ours\nprefer:   [ 'prod' ]  # not dev\nneeds:\n  Secret/shop/db: true\n",
  ],
  ['empty needs', 'needs:\nprefer: [prod]\n', 'needs:\n  Secret/shop/db: true\nprefer: [prod]\n'],
  [
    'other needs',
    'needs:\n    Service/pay: true # By the bank\n\nprefer: [prod]\n',
    'needs:\n    Service/pay: true # By the bank\n    Secret/shop/db: true\n\nprefer: [prod]\n',
  ],
  ['needs in braces', 'needs: {Service/pay: true}\n', 'needs: {Service/pay: true, Secret/shop/db: true}\n'],
  [
    'Windows line ends',
    'needs:\r\n  Service/pay: true\r\n',
    'needs:\r\n  Service/pay: true\r\n  Secret/shop/db: true\r\n',
  ],
  ['the opposite answer', 'needs:\n  Secret/shop/db: false # Not yet\n', 'needs:\n  Secret/shop/db: true # Not yet\n'],
  ['data for the need', 'needs:\n  Secret/shop/db: {user: shop}\n', 'needs:\n  Secret/shop/db: {user: shop}\n'],
])('confirms a need in a config with %s', (_, before, after) => {
  expect(withConfirmedNeeds(before, [NEED])).toEqual({ ok: true, text: after });
});

test('confirms several needs at once, and each only once', () => {
  const text = 'needs:\n  Secret/shop/db: true\n  Service/shop/pay: true\n';
  expect(withConfirmedNeeds('', [NEED, 'Service/shop/pay', NEED])).toEqual({ ok: true, text });
});

test.each(['needs: [', '- a list\n', 'needs: [Secret/db]\n', 'null\n'])('refuses to edit the config %j', (text) => {
  expect(withConfirmedNeeds(text, [NEED])).toEqual({
    ok: false,
    problem: expect.stringContaining('add "Secret/shop/db: true"'),
  });
});
