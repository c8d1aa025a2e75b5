// Tests mutating admission policies against the answers of a real kube-apiserver 1.36.3.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { releaseNamed } from '../../../../api/shared/releases/release.ts';
import { createApiLab } from '../../../../testing/fixtures/api-lab.ts';
import { answerOf, DEFINE_BOATS, type MutationCase, requestsOf } from '../../../../testing/fixtures/mutation-cases.ts';

/** `differs`: Kubernetes fails with a message about its Go types or with a panic, so only the failure is compared. */
type Recorded = MutationCase & { readonly answer: string; readonly differs?: true };

const cases = parse(readFileSync(`${import.meta.dirname}/testdata/mutations.yaml`, 'utf8')) as Readonly<
  Record<string, Recorded>
>;
const lab = createApiLab({ release: releaseNamed('1.36') });
lab.ask(DEFINE_BOATS);
lab.run(6000);

test.each(Object.entries(cases))('%s', (name, recorded) => {
  const { setup, writes } = requestsOf(name, recorded);
  const answer = answerOf(
    recorded,
    [...setup, ...writes].map((request) => lab.ask(request)),
  );
  if (recorded.differs) expect(answer).toMatch(/^[45]\d\d /);
  else expect(answer).toBe(recorded.answer);
});
