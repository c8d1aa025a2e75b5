// Tests the cause of a failed request for small sets of objects. A case has the record of the request, then `@`, then
// the objects. The answers are model-labelled.
import { readdirSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import type { CitedField, RequestCause } from '../../../pictures/request/cause-types.ts';
import { sentenceText } from '../../../pictures/sequence/texts.ts';
import { expectCaseFile } from '../../../testing/fixtures/case-file.ts';
import { fromYaml } from '../../../testing/fixtures/from-yaml.ts';
import { loggedRequest, type ShortRequest } from '../../../testing/fixtures/logged-request.ts';
import { readObjectLine } from '../../../testing/fixtures/object-line.ts';
import { type NamedFacts, variantFacts } from '../../../testing/fixtures/variant-facts.ts';
import { judgeRequest } from './judge-request.ts';
import { requestCauseOf } from './reason.ts';
import { isOfRedirect, redirectLoop, redirectToClosedPort } from './redirects.ts';

const FOLDER = path.join(import.meta.dirname, 'testdata/rules');

function fieldText({ title, name, value, place }: CitedField): string {
  return `${title}, ${name}: ${value}${place ? ` at ${place.path.join('.')}` : ''}`;
}

function causeFacts({ label, detail, sentence, fields, advice, fix, alternative, object }: RequestCause): NamedFacts {
  return {
    cross: `${label}: ${detail}`,
    sentence: sentenceText(sentence),
    fields: fields?.map(fieldText).join(' | '),
    advice: advice && `${advice.harm === 'none' ? '' : `[${advice.harm}] `}${advice.text}`,
    edit: fix && `${fix.label} at ${fix.place.path.join('.')} of ${fix.place.object}`,
    offer: alternative && `${alternative.label} ${JSON.stringify(alternative.order)}`,
    about: object,
  };
}

function factsOf(line: string): NamedFacts {
  const [record = '', objects = ''] = line.split(' @ ');
  const failure = judgeRequest(loggedRequest(fromYaml<ShortRequest>(record)), readObjectLine(objects).source);
  if (failure === undefined) return { cause: 'none' };
  const { cause, station, because = [] } = failure;
  const clause = sentenceText(because);
  return {
    cause: `${cause.type} at the ${station}, blames ${cause.blames}`,
    ...causeFacts(cause),
    summary: sentenceText(cause.sentence).includes(clause.slice(1)) ? undefined : clause,
  };
}

test.each(readdirSync(FOLDER))('gives the cause, its fields and the advice for each request in %s', (name) =>
  expectCaseFile(path.join(FOLDER, name), (line) => variantFacts(line, factsOf)),
);

test.each([
  [redirectLoop(['/a', '/b', '/a']), 'The redirects never end: /a → /b → /a.'],
  [redirectLoop(['/a', '/b', '/a', '/b']), 'The redirects never end: /a → /b → /a → ….'],
  [
    redirectToClosedPort('/a', '443', 'HTTPRoute'),
    'Visitors are redirected to /a, but the Gateway has no listener on port 443.',
  ],
  [
    redirectToClosedPort('/a', '443', 'Ingress'),
    'Visitors are redirected to /a, but nothing at that address serves port 443.',
  ],
])('a redirect that leads nowhere blames the application, case %#', (reason, sentence) => {
  const cause = requestCauseOf(reason);
  expect([sentenceText(cause.sentence), cause.blames, isOfRedirect(cause)]).toEqual([sentence, 'application', true]);
});
