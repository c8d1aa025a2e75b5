// Tests the defaults, errors, warnings and columns of kinds with the cases in testdata/. The answers are
// model-labelled, not recorded from a real server. `npm run unit -- api/tests/cases -u` writes them anew: read the
// difference before you commit it.
//
//   given v1 Pod EDITS     the object for the following cases. An unknown kind is a custom one
//   # Title                begins a group, and undoes `release`, `at`, `with` and `define`
//   release 1.36 GATES     the release, with switches such as `ImageVolume=false`. The default is 1.34
//   at PATH                edits begin at this path, and answers print it as ~
//   with EDITS             changes the object
//   define EDITS           changes the version in the definition of a custom kind
//   create EDITS           prints the errors of a new object, or `ok` and its warnings
//   defaults EDITS         prints what the server changes in a new object
//   update EDITS           the same for an update of the object. `status`, `resize` and the like go through that
//                          subresource
//   row EDITS              prints the columns, an hour after the creation. `fields` prints what field selectors see
//
// EDITS is the inside of a YAML map from paths to values: `spec.ports.0.name: web, /metadata.labels: null`. A path with
// a slash begins at the root, and null removes. `<a|b>` makes two cases, `a*64` repeats a letter, and `((3 a#))` is
// `a0, a1, a2`.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { answerCases } from '../../testing/fixtures/object-cases.ts';

const folder = join(import.meta.dirname, 'testdata');

test.each(readdirSync(folder).filter((name) => name.endsWith('.txt')))(
  'the cases of %s get their answers',
  async (name) => {
    const file = join(folder, name);
    await expect(answerCases(readFileSync(file, 'utf8'))).toMatchFileSnapshot(file);
  },
);
