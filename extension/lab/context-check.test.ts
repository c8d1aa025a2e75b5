// Tests with the output that terminals deliver: text between control sequences.
import { expect, test } from 'vitest';
import { checkContext } from './context-check.ts';

test.each([
  ['\u001b]633;C\u0007kubelab\r\n\u001b]633;D;0\u0007', { found: 'lab' }],
  ['\u001b[?2004l\rkubelab\r\n', { found: 'lab' }],
  ['production\r\n', { found: 'other', text: 'production' }],
  ['error: current-context is not set\r\n', { found: 'other', text: 'error: current-context is not set' }],
  ['bash: kubectl: command not found\r\n', { found: 'missing' }],
  [
    '\u001b]0;C:\\Program Files\\PowerShell\\7\\pwsh.exe\u0007\u001b[?25lkubelab\u001b[5;1H\u001b[?25hPS C:\\>',
    { found: 'lab' },
  ],
  [
    'kubectl : Die Benennung "kubectl" wurde nicht erkannt.\r\n    + FullyQualifiedErrorId : CommandNotFoundException\r\n',
    { found: 'missing' },
  ],
  ['kubectl: Die Benennung "kubectl" wird nicht erkannt.\r\nVersuchen Sie es erneut.\r\n', { found: 'missing' }],
  [
    "'kubectl' is not recognized as an internal or external command,\r\noperable program or batch file.\r\n",
    { found: 'missing' },
  ],
  ['', { found: 'unknown' }],
])('%j gives %j', (output, check) => {
  expect(checkContext(output, 'kubelab')).toEqual(check);
});
