// Tests the limits of the rules with the cases in testdata/. A case is a list of short manifests with ` | ` between
// them. <<a=>b=>c>> makes several variants of a case, whose answers are numbered. A shorter list of choices repeats its
// last one.
import path from 'node:path';
import { test } from 'vitest';
import { expectCaseFile } from '../../testing/fixtures/case-file.ts';
import { reportOf } from '../../testing/fixtures/model-report.ts';
import { variantsOf } from '../../testing/fixtures/short-manifests.ts';

test.each([
  ['scripts', 'mistakes'],
  ['containers', 'mistakes'],
  ['storage', 'mistakes'],
  ['capacity', 'mistakes'],
  ['access', 'mistakes'],
  ['network', 'mistakes'],
  ['needs', 'links'],
  ['services', 'links'],
  ['assumptions', 'assumptions'],
  ['diagrams', 'diagram'],
] as const)('answers the cases about %s', (name, subject) =>
  expectCaseFile(path.join(import.meta.dirname, 'testdata', `${name}.txt`), (input) => {
    const answers = variantsOf(input).map((variant) =>
      reportOf(
        variant.split(' | ').map((line) => line.trim()),
        subject,
      ),
    );
    const texts = answers.map((lines) => (lines.length === 0 ? ['nothing'] : lines));
    const numbersOf = (line: string): string =>
      texts.flatMap((lines, index) => (lines.includes(line) ? index + 1 : [])).join(',');
    return texts.length === 1 ? texts.flat() : [...new Set(texts.flat())].map((line) => `${numbersOf(line)}: ${line}`);
  }),
);
