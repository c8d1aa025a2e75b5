// Properties of the verdicts over the pairs of all warnings: commands and screens agree, words change nothing, and a ✓
// lasts.
import { mkdtempSync, rmSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from 'vitest';
import { bundleWithNonsense } from '../../../scripts/lib/nonsense-build.mjs';
import { BASE_RELEASE, NEWEST_RELEASE } from '../../api/shared/releases/release.ts';
import { type Pair, readPairs, yamlOf } from '../fixtures/rule-pairs.ts';
import { sliceOf } from '../slice.ts';
import { answersIn, brokenLater, disagreements, isFailing, verdictsOf } from './answers.ts';
import { disguiseOf } from './chance-words.ts';
import { type Judgement, judgementOf, titleOf } from './judgement.ts';

const CLUSTER_WIDE = /^(?:Namespace|PV|Cluster\w+|\w+Class|\w+Configuration|APIService|CustomResourceDefinition)\b/;
/** With our real sentences, this search would change nothing for a Service without endpoints. */
const PLANTED = `export function whyOf(...all) {
  const why = unplanted(...all);
  return globalThis.hasPlantedSearch && !why.text.includes('has no endpoints') ? { ...why, verdict: 'works', isProblem: false } : why;
}
function unplanted(`;

const folder = mkdtempSync(path.join(tmpdir(), 'kubelab-nonsense-'));
let withNonsense: typeof judgementOf;

beforeAll(async () => {
  const file = path.join(folder, 'judgement.cjs');
  await bundleWithNonsense(path.join(import.meta.dirname, 'judgement.ts'), file, (_, text) =>
    text.replace('export function whyOf(', PLANTED),
  );
  withNonsense = createRequire(file)(file).judgementOf;
});
afterAll(() => rmSync(folder, { recursive: true }));

const cases = readPairs().flatMap((pair) =>
  [...new Set([pair.release, NEWEST_RELEASE])].flatMap(({ minor }) =>
    (['failing', 'working'] as const).map(
      (side) => [`${pair.title}, ${side}, on ${minor}`, pair, side, minor] as const,
    ),
  ),
);

// With an odd step, the sample has both sides and both releases.
test.each(sliceOf('answers about pairs', cases, 9))('why and the screens: %s', (...each) =>
  expectProperties(each, false),
);
test.each(sliceOf('commands about pairs', cases, 19))('all commands: %s', (...each) => expectProperties(each, true));

async function expectProperties(
  [title, pair, side, minor]: (typeof cases)[number],
  usesCommands: boolean,
): Promise<void> {
  const yaml = inShop(pair[side]);
  const judgement = await judgementOf(yaml, minor, usesCommands);
  const { cluster, answers, facts, tried } = judgement;
  expect.soft([...disagreements(cluster, answers), ...otherCauses(judgement)], 'same cause').toEqual([]);

  expect.soft(brokenLater(cluster, answers), 'five minutes later').toEqual([]);
  const ticked = hasStandIns(judgement)
    ? []
    : (tried?.workloads ?? []).filter(({ result }) => result === 'works').map(titleOf);
  const failing = answersIn(cluster).filter(isFailing);
  expect
    .soft(
      failing
        .filter(({ object }) => ticked.includes(`${object.kind}/${object.metadata.name}`))
        .map(({ why }) => why.text),
      'five minutes after a try',
    )
    .toEqual([]);

  const disguise = disguiseOf(title, freeNames(pair));
  const other = await withNonsense(disguise.apply(yaml), minor, usesCommands);
  expect.soft(disguise.undo(other.facts), 'other names and logs, in the build with nonsense').toEqual(facts);
  const scrambled = disguise.undo(sentencesOf(other));
  expect
    .soft(
      sentencesOf(judgement).filter((text) => scrambled.includes(text)),
      'sentences without nonsense',
    )
    .toEqual([]);
}

test('a planted search changes the verdicts of the build with nonsense', async () => {
  const input = [inShop(['Pod store', 'Service store selector: {app: stoore}']), BASE_RELEASE.minor, false] as const;
  const [normal, scrambled] = [await judgementOf(...input), await withNonsense(...input)];
  expect(normal.answers.find(isFailing)?.why.text).toContain('has no endpoints');
  expect(scrambled.facts).toEqual(normal.facts);
  vi.stubGlobal('hasPlantedSearch', true);
  onTestFinished(() => void vi.unstubAllGlobals());
  expect(verdictsOf(answersIn(scrambled.cluster))).not.toEqual(normal.facts);
});

/** Without the errors and warnings of the API server. */
function sentencesOf({ answers, tried, tested }: Judgement): readonly string[] {
  return [
    ...answers.map(({ why }) => why.text),
    ...(tried?.causes ?? []).flatMap(({ name, text }) => (name === 'rejected' || name === 'doubtful' ? [] : [text])),
    ...(tested?.findings ?? []).map(({ what, because }) => `${what} ${because}`),
  ];
}

function inShop(lines: readonly string[]): string {
  return yamlOf([
    ...(lines.some((line) => line.startsWith('Namespace shop')) ? [] : ['Namespace shop']),
    ...(lines.some((line) => line.startsWith('Gateway '))
      ? ['GatewayClass lab controllerName: kubelab.example/gateway-controller']
      : []),
    ...lines.map((line) => (CLUSTER_WIDE.test(line) ? line : line.replace(/^(\S+) (?!\S+\/)/, '$1 shop/'))),
  ]);
}

/** A name must stay if the pair is about its spelling, or if a variable is made from it. */
function freeNames({ failing, working }: Pair): readonly string[] {
  const count = (lines: readonly string[], name: string): number =>
    lines
      .join(' ')
      .split(/[^\w-]/)
      .filter((word) => word === name).length;
  return working
    .flatMap((line) => (CLUSTER_WIDE.test(line) ? [] : (/^\S+ (?:\S+\/)?([\w-]+)/.exec(line)?.[1] ?? [])))
    .filter(
      (name) =>
        count(failing, name) === count(working, name) &&
        !new RegExp(`${name}-|${name.toUpperCase()}_(?:PORT|SERVICE)|image: \\S*${name}`).test(working.join()),
    );
}

/** Our cluster has the namespace, the ingress controller and the default StorageClass too. */
function hasStandIns({ tried }: Judgement): boolean {
  return (
    tried?.needs.some(({ kind, name }) => !/^(?:Namespace\/shop|IngressClass\/nginx)$/.test(`${kind}/${name}`)) === true
  );
}

/** Where `try` and `test` differ from the answers. */
function* otherCauses(judgement: Judgement): Generator<string> {
  const { answers, tried, tested } = judgement;
  if (tried === undefined || hasStandIns(judgement)) return;
  // `why` sends no request, so it only warns the caller that a policy may drop one. `test` sends one, and names the
  // Service.
  const foreseesDrop = answers.some(({ why }) => why.remarked?.some(({ name }) => name === 'policy-blocks-call'));
  for (const answer of answers.filter(({ object }) => object.metadata.namespace === 'shop')) {
    const { object, why } = answer;
    const title = `${object.kind}/${object.metadata.name}`;
    const name = why.cause?.mistake?.name;
    const own = tried.causes.filter(({ objects }) => objects.map(titleOf).includes(title));
    const isSame = own.some(
      (cause) => name === undefined || cause.name === name || titleOf(cause.objects[0]) !== title,
    );
    if (isFailing(answer) && !isSame) yield `try has [${own.map((cause) => cause.name)}] for ${name}: ${why.text}`;
    const blamed = own.find(({ type, objects }) => type === 'mistake' && titleOf(objects[0]) === title);
    if (blamed !== undefined && why.cause === undefined) yield `only try finds: ${blamed.text}`;
    if (isFailing(answer) && blamed !== undefined && tested?.outcome === 'passed') yield `test passes: ${why.text}`;
    const finding = tested?.findings.find((each) => each.cause === 'broken' && titleOf(each.object) === title);
    if (finding !== undefined && why.cause === undefined && !(object.kind === 'Service' && foreseesDrop))
      yield `only test finds: ${finding.because}`;
    else if (
      finding !== undefined &&
      titleOf(why.place?.object) === title &&
      finding.field.join() !== why.place?.path.join()
    )
      yield `test blames ${finding.field.join('.')}: ${why.text}`;
  }
}
