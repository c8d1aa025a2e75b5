// Tests the summary and the background notes of objects without a problem. A case asks about the first object of its
// line. The answers are model-labelled.
import path from 'node:path';
import { test } from 'vitest';
import { expectCaseFile } from '../../../testing/fixtures/case-file.ts';
import { readObjectLine } from '../../../testing/fixtures/object-line.ts';
import { type NamedFacts, variantFacts } from '../../../testing/fixtures/variant-facts.ts';
import { backgroundOf } from '../background.ts';
import { wordsOf } from '../diagnosis.ts';
import { summaryOf } from './summary-of.ts';

function summaryFacts(line: string): NamedFacts {
  const { first, source } = readObjectLine(line);
  const { state, facts = [], next, isWaiting } = summaryOf(first, source);
  return { it: `${state}${isWaiting ? ' [waiting]' : ''}`, facts: facts.filter(Boolean).join(' | '), next: next?.text };
}

function backgroundFacts(line: string): NamedFacts {
  const { first, source } = readObjectLine(line);
  const notes = backgroundOf(first, source).map((note) => wordsOf(note).because);
  return { notes: notes.join(' | ') || 'none' };
}

test('says what each object holds, who uses it, and which of its settings often surprise', () =>
  expectCaseFile(path.join(import.meta.dirname, 'testdata/objects.txt'), (line) => variantFacts(line, summaryFacts)));

test('says what else controls each object, and what has happened to it', () =>
  expectCaseFile(path.join(import.meta.dirname, 'testdata/background.txt'), (line) =>
    variantFacts(line, backgroundFacts),
  ));
