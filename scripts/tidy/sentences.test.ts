// Our sentences quote the user's names, paths and logs, and we reword them. So code only shows them, and decides from
// typed facts.
import path from 'node:path';
import { isObjectBindingPattern, type Node } from 'typescript/ast';
import { createFileSystemLayer } from 'typescript/fs';
import { API, type Project } from 'typescript/sync';
import { expect, test } from 'vitest';
import { root, typescriptSources } from './sources.ts';
import { type Search, TextFlow } from './text-flow.ts';

/**
 * A field holds sentences if it has one of these names, and its declaration `FILE TYPE.FIELD` matches none of
 * `EXCEPTIONS`.
 */
const TEXTS = [
  'text',
  'because',
  'next',
  'state',
  'quietState',
  'why',
  'advice',
  'what',
  'repair',
  'proof',
  'summary',
  'symptom',
  'headline',
  'ownState',
  'forFiles',
  'reason',
  'limit',
  'verdict',
  'did',
  'saw',
  'decided',
  'wrote',
  'note',
  'caveat',
  'arrow',
];
const LISTS = ['steps', 'assumed', 'assumptions', 'faults', 'leftOut', 'sentence'];
/** The declarations whose texts code may look into, each with its reason. */
const EXCEPTIONS = [
  // The words of Kubernetes, of other programs, and of libraries.
  /\/lab-cluster\/(api|unix|components|clients)\/|\/node_modules\//,
  // Here `text` is a file, a word or a command of the user, the prose of a lesson, or a line that is being laid out.
  /\/(extension|webview|lab-cluster\/(base|cli|host|pictures))\/(?!text\/(repair-harm|further-assumptions)|sim\/(decision|span-texts)).*\.text$/,
  /\/manifests\/(?!application\/model-types).*\.text$/,
  /\/features\/(change\/(touched\/(entries|templates|owners)|report|effects\/pods\/restricted)|cluster-commands|computer|course|hand-in|manual|review).*\.text$/,
  /\/(cluster\/(cluster-types|observe\/observe-gaps|traffic\/traffic-types)|planted)\.ts \w+\.text$/,
  // Here `reason` and `state` are codes or messages of Kubernetes, or names such as `immutable-field`.
  /\/(extension|features\/change|explain\/(boxes|judge\/wording)|pictures|cluster\/time|manifests\/validation)\/.*\.reason$/,
  / (WarningEvent|EventRow|LoopRow|PodRow)\.reason$| (NodeRow|BookmarkEntry)\.state$| Refusal\.why$/,
  // Paths, ids and places, and help that users can search.
  /\/(template-outline|read-path)\.ts \w+\.steps$| PreviewManifests\.leftOut$|\/(commands\/tree|faults\/fault|course-types)\.ts \w+\.summary$/,
  // These are only compared with each other, to fold equal ones or to notice a change.
  / (Idleness\.did|ObjectTexts\.state|(ManifestOutline|Trouble)\.note)$|\/judged-picture\.ts \w+\.state$|\/unread-files\.ts \w+\.why$/,
  // Screens shorten these, or mark their names and commands.
  / (VersionRow\.why|PodTile\.note|(Problem|RequestCause)\.sentence|Explanation\.saw)$/,
  /\/(review-types|webview\/store\/caption)\.ts |\/view-model\/picture-types\.ts (__type\.(text|next)|Reason\.text)$/,
  // It is searched for the value of a Secret, and dropped if it may have one.
  /\/layout\/lines\.ts Repair\.sentence$/,
];
/** These print and parse the words of real programs, and cannot import the types of our answers. */
const NOT_READERS = /^lab-cluster\/(api|unix|components|clients)\//;

/** These escape, link, mask, inflect or fold any text, and decide nothing. Their results count as sentences again. */
const FORMATTERS = [
  'lab-cluster/base/sim/decision.ts readsAlike',
  'lab-cluster/pictures/flow-lines.ts piecesOf',
  'lab-cluster/pictures/sequence/texts.ts sentenceText',
  'lab-cluster/cluster/faults/report/steps.ts withoutStop',
  'lab-cluster/explain/view-model/run-output.ts withoutCounts',
  'extension/editor/field-hover.ts plainMarkdown',
  'extension/editor/file-notes.ts shortened',
  'webview/store/facts.ts withoutDefault',
  'lab-cluster/pictures/legend/short-names.ts withShortNames',
  'webview/frame/evidence.ts phrase',
  'webview/explanation/inspector-parts.ts marked',
  'webview/home/review/prose.ts phrase',
  'webview/lesson/milestone/rejection-card.ts withCode',
  'webview/store/steps.ts plainText',
  'webview/store/steps.ts markedText',

  'extension/notifications.ts notificationText',
  'lab-cluster/base/text/manual-reference.ts referencesIn',
  'lab-cluster/base/text/manual-reference.ts splitAtReferences',
  'lab-cluster/manifests/application/diagram/future.ts inFuture',
  'lab-cluster/explain/request-flow/wording.ts shortNames',
  'lab-cluster/explain/request-flow/wording.ts brief',
  'lab-cluster/explain/request-flow/wording.ts wordCount',
  'lab-cluster/explain/request-flow/wording.ts shapeOf',
  'lab-cluster/explain/judge/words.ts asClause',
  'lab-cluster/explain/judge/words.ts lowerFirst',
  'lab-cluster/explain/judge/hidden-secrets.ts withoutValuesOf',
  'lab-cluster/explain/judge/report-filter.ts withoutSecrets',
  'lab-cluster/base/text/quoted-input.ts withoutUnreadValues',
  'lab-cluster/base/text/phrases.ts upperFirst',
  'lab-cluster/features/change/run/file-effects.ts asOneSentence',
  'lab-cluster/explain/boxes/workload/workload-box.ts asSentence',
  'lab-cluster/features/change/watch/words.ts shortened',
  'lab-cluster/features/change/report/markdown-text.ts markdownText',
  'lab-cluster/features/change/report/screen.ts piece',
  'webview/store/format.ts begun',
  'webview/store/verdicts.ts withoutMarks',
  'lab-cluster/explain/view-model/named-object.ts namedObject',
];

const PLANTED = 'lab-cluster/planted.ts';
const PLANTED_HEAD = `import type { Mistake } from './manifests/application/model-types.ts'; import type { Why } from './explain/judge/why.ts';
import type { Words } from './base/sim/decision.ts'; import type { SpanRow } from './explain/view-model/picture-types.ts';
import type { FlowStep } from './pictures/flow-types.ts'; declare const said: Words, row: SpanRow, told: FlowStep;
declare const answer: Why, mistake: Mistake, line: { text: string };`;
const SEARCHING = [
  "said.did?.startsWith('marked')",
  '/lost/.test(row.saw)',
  "told.note?.includes('lost')",
  "told.sentence.join().includes('lost')",
  "answer.text.includes('lost')",
  '/lost/.test(mistake.repair.text)',
  "const { because: clause } = mistake; const lower = `${clause}.`.toLowerCase(); lower.split(';')",
  "function isLoss({ next }: Pick<Why, 'next'>) { return next === 'Wait'; }",
  "answer.assumed.some((each) => each.startsWith('kubelab'))",
  'for (const step of answer.steps) step.slice(4)',
  "const short = (words: string) => words.replace(/;.*/, ''); short(answer.because)",
  "const all = () => [answer].map((each) => each.text); all().join().endsWith('.')",
];
const SHOWING = [
  "line.text.includes('lost')",
  "answer.verdict === 'broken' && answer.next !== ''",
  'answer.steps.slice(1)',
  "const same = (words: string) => words; same(answer.text); same(line.text).includes('lost')",
  "const { text } = answer; [line.text].filter((text) => text.includes('lost'))",
];

test('no code searches, cuts or compares the sentences of answers, mistakes, decisions and steps, and planted searches are found', () => {
  const planted = [...[...SEARCHING, ...SHOWING].map((code) => `{ ${code} }`), PLANTED_HEAD].join('\n');
  const sources = typescriptSources().filter(({ file, isTest }) => !isTest && !file.endsWith('/testing.ts'));
  const texts = new Map(sources.map(({ file, text }) => [file, text])).set(PLANTED, planted);
  const flow = new TextFlow(texts, FORMATTERS);
  const readers = [...texts].filter(([file]) => !NOT_READERS.test(file));
  const searches = [...TEXTS, ...LISTS].flatMap((field) => {
    const read = new RegExp(`\\.${field}\\b|[{,]\\s+${field}(,| [}=]|: \\w+(,| [}=]))`);
    return readers.flatMap(([file, text]) =>
      read.test(text) ? flow.searchesOf(file, field, LISTS.includes(field) ? 1 : 0) : [],
    );
  });
  const found = ofSentences(searches, planted);
  const places = new Map(
    found.map(({ place, read }) => [place, `${place} (${read.field} in ${path.basename(read.file)})`]),
  );
  const lines = [...places.values()].sort();
  expect.soft(lines.filter((line) => !line.startsWith(PLANTED))).toEqual([]);
  expect(
    [...SEARCHING, ...SHOWING].filter((_, index) => lines.some((line) => line.startsWith(`${PLANTED}:${index + 1}:`))),
  ).toEqual(SEARCHING);
});

/** Asks the compiler which type declares each field. */
function ofSentences(searches: readonly Search[], planted: string): readonly Search[] {
  const config = path.join(root, 'tsconfig.sentences.json');
  const files = [...new Set(searches.map(({ read }) => read.file))];
  const fileSystem = createFileSystemLayer([
    [config, JSON.stringify({ extends: './tsconfig.base.json', files })],
    [path.join(root, PLANTED), planted],
  ]);
  const compiler = new API({ cwd: root });
  try {
    const projects = compiler.createSnapshot({ openProjects: [config], fileSystem }).getProjects();
    const reads = new Set(
      [...new Set(searches.map(({ read }) => read))].filter((read) => projects.some((each) => isSentence(each, read))),
    );
    return searches.filter(({ read }) => reads.has(read));
  } finally {
    compiler.close();
  }
}

function isSentence({ checker, program }: Project, { file, offset, field, isUnpacked }: Search['read']): boolean {
  const innermost = (node: Node): Node | undefined =>
    node.pos <= offset && offset < node.end ? (node.forEachChild(innermost) ?? node) : undefined;
  const pattern = isUnpacked ? program.getSourceFile(path.join(root, file))?.forEachChild(innermost) : undefined;
  const owner = pattern && isObjectBindingPattern(pattern) ? checker.getTypeAtLocation(pattern) : undefined;
  const symbol = owner
    ? checker.getPropertyOfType(owner, field)
    : checker.getSymbolAtPosition(path.join(root, file), offset);
  const declarations = symbol?.declarations.map((each) => `${each.path} ${symbol.getParent()?.name}.${field}`) ?? [];
  const type = declarations.some((each) => !EXCEPTIONS.some((other) => other.test(each)))
    ? symbol && checker.getTypeOfSymbol(symbol)
    : undefined;
  return type !== undefined && /^((readonly )?string|Phrase)\b/.test(checker.typeToString(type));
}
