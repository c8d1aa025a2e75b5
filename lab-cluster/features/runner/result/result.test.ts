// Tests which result each entry of the ledger gives, and which findings count as new.
import { expect, it } from 'vitest';
import { type Finding, type LedgerEntry, newFindings } from './ledger.ts';
import { EXIT_CODES, resultOf } from './result.ts';

function finding(id: string, line = 1): Finding {
  const objects = [{ kind: 'Deployment', name: id }];
  return { id, name: 'broken', text: 'It fails.', advice: '', places: [{ file: 'app.yaml', line }], objects };
}

function entry(type: LedgerEntry['type'], id = 'web'): LedgerEntry {
  return { ...finding(id), type };
}

it.each([
  ['disagreement', 'Open questions', 2],
  ['predicted-failure', 'Open questions', 2],
  ['stand-in', 'Open questions', 2],
  ['made-up-value', 'Open questions', 2],
  ['unclear-failure', 'Open questions', 2],
  ['pending', 'Open questions', 2],
  ['code-not-run', 'The wiring holds', 0],
  ['kinder-disk', 'The wiring holds', 0],
  ['unparsed-option', 'The wiring holds', 0],
  ['undescribed-tag', 'The wiring holds', 0],
  ['not-simulated', 'The wiring holds', 0],
  ['need', 'It runs', 0],
] as const)('a ledger with the entry %s gives "%s" and exit code %i', (type, title, code) => {
  const result = resultOf({ failures: [], ledger: [entry(type)] });
  expect(result.title).toBe(title);
  expect(EXIT_CODES[result.outcome]).toBe(code);
});

it('says "It runs" if the ledger is empty', () => {
  expect(resultOf({ failures: [], ledger: [] })).toEqual({ outcome: 'passed', title: 'It runs', caveat: '' });
});

it('says "Broken" after a failure, even if questions are open', () => {
  const result = resultOf({ failures: [finding('web')], ledger: [entry('stand-in')] });
  expect(result).toMatchObject({ outcome: 'failed', title: 'Broken' });
  expect(EXIT_CODES[result.outcome]).toBe(1);
});

it("names each workload whose code wasn't run once", () => {
  const ledger = [
    entry('code-not-run', 'web'),
    entry('code-not-run', 'web'),
    entry('code-not-run', 'api'),
    entry('unparsed-option', 'db'),
  ];
  expect(resultOf({ failures: [], ledger }).caveat).toBe(
    "kubelab didn't run the code of Deployment web and Deployment api.",
  );
});

it('does not count a finding as new because its line has moved', () => {
  const before = { failures: [finding('web', 3)], ledger: [entry('stand-in', 'db')] };
  const after = { failures: [finding('web', 9)], ledger: [entry('stand-in', 'db'), entry('stand-in', 'cache')] };
  expect(newFindings(before, after)).toEqual({ failures: [], ledger: [entry('stand-in', 'cache')] });
});
